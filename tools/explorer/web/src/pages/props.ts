// What every page receives.
import type {Library} from '../model/library';

export interface PageProps {
  about: URLSearchParams; // what the address says behind the page's name
  library: Library;
}
