// A lesson's challenge, as the playground needs it. The link back to the lesson carries the student's
// actions, which the lesson grades like any other answer.
import type {Json} from '../core/protocol';
import type {Core} from '../core/questions';
import {loadTexts} from './lesson.svelte';
import {type LessonState, writeLessonState} from './lesson_attempts';
import type {Library} from './library';
import {migrateProgress, savedAttempts} from './progress';

export interface Challenge {
  title: string;
  goal: string; // Markdown
  hint: string;
  why: string; // shown once it is solved
  system: string; // the protocol's name
  scenario: string; // the text of the opening story
  violates: string;
  back(solution?: {events: Json[]; time: number}): string; // `events` follow the opening; `time` is in ns
}

let lastLeft: LessonState | undefined; // a page that is opened from disk may have no storage
export function leaveLesson(state: LessonState): void {
  lastLeft = state;
}

export async function loadChallenge(library: Library, file: string, core: Core): Promise<Challenge> {
  const {parts, runs, links} = await core.ask({do: 'lesson', ...await loadTexts(library, file, core)});
  const part = parts.findIndex(({question}) => question?.kind === 'challenge');
  if (part < 0) throw new Error(`${file} has no challenge.`);
  const {title, text: goal, run, question} = parts[part], {scenario} = runs[run], {violates = '', hint = '', why = ''} = question!;
  await migrateProgress(file, library);
  const {attempts, presenting}: LessonState = lastLeft?.file === file ? lastLeft : {file, attempts: savedAttempts(file)};
  const back: Challenge['back'] = solution => {
    const settings = solution && [...solution.events.map(event => `/events/-=${JSON.stringify(event)}`), `/duration=${Math.ceil(solution.time)}ns`];
    const link = links.indexOf(part);
    return writeLessonState({file, part: link, presenting, attempts: settings ? {...attempts, [link]: {settings, answer: 1}} : attempts});
  };
  return {title, goal, hint, why, system: JSON.parse(scenario).protocol, scenario, violates, back};
}
