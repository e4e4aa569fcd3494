// How far the reader came in each lesson; it stays in their browser.
import {readAddress} from './address';
import {type Attempts, type LessonState, readLessonState, writeLessonState} from './lesson_attempts';
import {currentFileOf, stateOfLink} from './lesson_versions';
import type {Library} from './library';

const kPlace = 'ordain-lessons';
export interface Progress {
  part: number; // where they were last
  done: boolean; // whether they have reached the end, with an answer to each question
  address?: string; // that restores their answers
}

export function progress(): {[file: string]: Progress} {
  try {
    return JSON.parse(localStorage.getItem(kPlace) ?? '{}') ?? {};
  } catch {
    return {};
  }
}
function remember(file: string, now: Progress): void {
  try {
    localStorage.setItem(kPlace, JSON.stringify({...progress(), [file]: now}));
  } catch { /* a page from disk may not keep anything */ }
}

const savedAddress = (key: string) => readAddress(progress()[key]?.address ?? '').about;
const savedState = (key: string) => readLessonState(savedAddress(key));
// An earlier version counts as the lesson only for a reader whose saved answers belong to it.
const keyOf = (file: string) => (savedState(currentFileOf(file)).file === file ? currentFileOf(file) : file);

// Makes the lesson's saved address name the version to which its answers belong. The functions below rely on that.
export async function migrateProgress(file: string, library: Library): Promise<void> {
  const key = currentFileOf(file), state = await stateOfLink(savedAddress(key), library);
  if (state.file !== savedState(key).file) remember(key, {...progress()[key], address: writeLessonState(state)});
}
export function savedAttempts(file: string): Attempts {
  const saved = savedState(keyOf(file));
  return saved.file === file ? saved.attempts : {};
}
// A link without answers, such as one on a slide, must not erase the reader's earlier ones, in any version.
export function rememberWork({file, part = 0, attempts}: LessonState, done: boolean): void {
  const key = keyOf(file), saved = savedState(key);
  if (saved.file !== file && Object.keys(saved.attempts).length && !Object.keys(attempts).length) return;
  remember(key, {part, done, address: writeLessonState({file, part, attempts: {...savedAttempts(file), ...attempts}})});
}
