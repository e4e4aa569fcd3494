// The pages, by the word after "#/" in the address; "" is the first that somebody sees.
import type {Component} from 'svelte';
import type {Library} from '../model/library';
import ComparePage from './ComparePage.svelte';
import EditorPage from './EditorPage.svelte';
import HomePage from './HomePage.svelte';
import LessonPage from './LessonPage.svelte';
import LivePage from './LivePage.svelte';
import ReadPage from './ReadPage.svelte';
import RunPage from './RunPage.svelte';

export interface PageProps {
  about: URLSearchParams; // what the address says behind the page's name
  library: Library;
}

export const kPages: {[name: string]: Component<PageProps>} = {
  '': HomePage,
  play: RunPage,
  lesson: LessonPage,
  compare: ComparePage,
  read: ReadPage,
  run: RunPage,
  live: LivePage,
  edit: EditorPage,
};
