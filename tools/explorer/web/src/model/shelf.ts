// The lessons and documents beside the scenarios. `lessons/README.md` has the reading order: its
// numbered links are the table of contents.
import type {Library} from './library';
import {writeAddress} from './address';

const kLessons = 'lessons/';
const kEntry = /^\d+\. \[(.+?)\]\(([^)\s]+\.md)\): (.*?)(?: (\d+) minutes?\.?)? *$/gm;

export interface LessonEntry {
  file: string; // "lessons/election.md"
  title: string;
  idea: string;
  minutes: number; // 0 if the list does not say
}

export async function lessonsOf(library: Library): Promise<LessonEntry[]> {
  const index = await library.text(`${kLessons}README.md`).catch(() => '');
  return [...index.matchAll(kEntry)].map(([, title, file, idea, minutes]) =>
    ({file: resolve(file, kLessons), title, idea, minutes: Number(minutes ?? 0)}));
}

// "../raft/x.json", as a lesson's folder sees it, is "raft/x.json" for the library.
export function resolve(path: string, folder: string): string {
  try {
    return decodeURIComponent(new URL(path, `file:///${folder}`).pathname.slice(1));
  } catch {
    return path; // malformed, so no file has it
  }
}

// Whether a link points above the library's folder, where the page cannot follow it.
export const leavesLibrary = (path: string, folder: string) =>
  path.startsWith('../') && !resolve(path, `library/${folder}`).startsWith('library/');

export const isRelative = (path: string) => !/^([^/]*:|\/\/)/.test(path);

// An address of any other scheme could run a script, and leads nowhere.
export function hrefOf(path: string, folder: string): string | undefined {
  if (/^(https?:|mailto:|#)/i.test(path)) return path;
  if (!isRelative(path)) return undefined;
  const file = resolve(path, folder);
  return file.endsWith('.json') ? writeAddress('run', {scenario: file}) : writeAddress('read', {file});
}
