// A lesson's challenge, as the playground needs it. A solution is a list of actions, which the
// lesson grades like any other answer.
import type {Json} from '../core/protocol';
import type {Core} from '../core/questions';
import {loadTexts} from './lesson.svelte';
import {type LessonState, writeLessonState} from './lesson_attempts';
import type {Library} from './library';
import {migrateProgress, rememberWork} from './progress';

interface Solution {
  events: Json[]; // that follow the opening
  time: number; // ns
}
export interface Challenge {
  title: string;
  goal: string; // Markdown
  hint: string;
  why: string; // shown once it is solved
  system: string; // the protocol's name
  scenario: string; // the text of the opening story
  violates: string;
  save(solution: Solution): void; // among the reader's own answers
  back(solution?: Solution): string; // the link to the lesson, which shows that solution or else the reader's own answers
}

let lastLeft: LessonState | undefined;
export function leaveLesson(state: LessonState): void {
  lastLeft = state;
}

export async function loadChallenge(library: Library, file: string, core: Core): Promise<Challenge> {
  const {parts, runs, links} = await core.ask({do: 'lesson', ...await loadTexts(library, file, core)});
  const part = parts.findIndex(({question}) => question?.kind === 'challenge');
  if (part < 0) throw new Error(`${file} has no challenge.`);
  const {title, text: goal, run, question} = parts[part], {scenario} = runs[run], {violates = '', hint = '', why = ''} = question!;
  await migrateProgress(file, library);
  const stateOf = (solution?: Solution): LessonState => {
    const settings = solution && [...solution.events.map(event => `/events/-=${JSON.stringify(event)}`), `/duration=${Math.ceil(solution.time)}ns`];
    const link = links.indexOf(part);
    return {file, part: link, presenting: lastLeft?.file === file && lastLeft.presenting, attempts: settings ? {[link]: {settings, answer: 1}} : {}};
  };
  return {
    title, goal, hint, why, system: JSON.parse(scenario).protocol, scenario, violates,
    save: solution => rememberWork(stateOf(solution)), back: solution => writeLessonState(stateOf(solution)),
  };
}
