// A picture as a frame offers it.
import type {Picture} from '../model/explorer.svelte';

export interface NamedPicture {
  name: string; // in the chooser, and in a link's `view`
  kind: 'cluster' | 'state' | 'messages' | 'timeline' | 'clients' | 'trace';
  view: Picture;
  title?: string; // replaces the name in the chooser
}
