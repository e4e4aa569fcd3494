// The pages, by the word after "#/" in the address; "" is the first that somebody sees.
import type {Component} from 'svelte';
import ComparePage from './ComparePage.svelte';
import EditorPage from './EditorPage.svelte';
import HomePage from './HomePage.svelte';
import LessonPage from './LessonPage.svelte';
import LivePage from './LivePage.svelte';
import type {PageProps} from './props';
import ReadPage from './ReadPage.svelte';
import RunPage from './RunPage.svelte';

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
