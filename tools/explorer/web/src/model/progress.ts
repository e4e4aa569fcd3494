// The reader's own work in each lesson; it stays in their browser.
import {readAddress} from './address';
import {type Attempts, type LessonState, readLessonState, writeLessonState} from './lesson_attempts';
import {currentFileOf, stateOfLink} from './lesson_versions';
import type {Library} from './library';

const kPlace = 'ordain-lessons';
export interface Progress {
  part: number; // where they were last
  done: boolean; // whether they have reached the end, with an answer to each question
  address?: string; // that restores their answers
  position?: [part: number, parts: number]; // as the lesson counts them on the screen
  left?: number[]; // the parts that keep it from being done
}
let unstored: {[file: string]: Progress} | undefined; // a page from disk may have no storage

export function progress(): {[file: string]: Progress} {
  try {
    return unstored ?? JSON.parse(localStorage.getItem(kPlace) ?? '{}') ?? {};
  } catch {
    return {};
  }
}
function remember(file: string, now: Progress): void {
  const all = {...progress(), [file]: now};
  try {
    localStorage.setItem(kPlace, JSON.stringify(all));
    unstored = undefined;
  } catch {
    unstored = all;
  }
}

const savedAddress = (key: string) => readAddress(progress()[key]?.address ?? '').about;
const savedState = (key: string) => readLessonState(savedAddress(key));
// An earlier version counts as the lesson only for a reader whose saved answers belong to it.
const keyOf = (file: string) => (savedState(currentFileOf(file)).file === file ? currentFileOf(file) : file);
const textOf = (attempts: Attempts) => writeLessonState({file: '', attempts});
const isBlank = (attempts: Attempts) => textOf(attempts) === textOf({});

// Makes the lesson's saved address name the version to which its answers belong. The functions below rely on that.
export async function migrateProgress(file: string, library: Library): Promise<void> {
  const key = currentFileOf(file), state = await stateOfLink(savedAddress(key), library);
  if (state.file !== savedState(key).file) remember(key, {...progress()[key], address: writeLessonState(state)});
}

// Returns the link's place with the reader's own answers, or nothing if the link has someone else's. A link
// without a part continues where the reader was. `isOwn` says that the reader's own visit has written the link.
export function ownState(link: LessonState, isOwn: boolean): LessonState | undefined {
  const key = keyOf(link.file), saved = savedState(key), isSaved = saved.file === link.file;
  if (isBlank(link.attempts) && link.part === undefined && link.step === undefined)
    return {...link, file: saved.file || link.file, part: progress()[key]?.part, attempts: saved.attempts};
  const attempts = isSaved ? saved.attempts : {};
  if (isOwn && !isSaved) return link;
  return isOwn || isBlank(link.attempts) || textOf(link.attempts) === textOf(attempts) ? {...link, attempts} : undefined;
}

// Saves the attempts that have changed. The others stay as they are, since another tab may have newer ones.
// Without `left`, these attempts are correct and nothing is known of the other parts.
export function rememberWork({file, part = 0, attempts: changed}: LessonState, left?: number[], position?: Progress['position']): void {
  const key = keyOf(file), saved = savedState(key), before = saved.file === file ? progress()[key] : undefined;
  if (!before && !isBlank(saved.attempts)) { // they belong to an earlier version
    if (isBlank(changed)) return;
    remember(saved.file, progress()[key]);
  }
  const leftBefore = before?.done ? [] : before?.left;
  const now = left?.filter(one => one in changed || (leftBefore?.includes(one) ?? true)) ?? leftBefore?.filter(one => !(one in changed));
  const attempts = {...before && saved.attempts, ...changed};
  remember(key, {part, done: now?.length === 0, left: now, position: position ?? before?.position, address: writeLessonState({file, part, attempts})});
}
