// Finds the version of a lesson to which a link's step, changes and answers refer. The folder until_0_13
// has the lessons of 0.13 whose runs or questions changed afterwards.
import {engineOf} from './address';
import {type LessonState, readLessonState} from './lesson_attempts';
import type {Library} from './library';
import {kUnmarked} from './links';

// The oldest release comes first, because a link needs the first version that is not older than itself.
const kKept: [release: string, names: string[]][] = [
  ['0.11', ['figure_8', 'lineage', 'message']],
  ['0.13', ['commit', 'election', 'hashing', 'lineage', 'multi_paxos', 'paxos', 'sharding', 'stragglers']],
];

export const currentFileOf = (file: string) => file.replace(/^until_0_\d+\//, 'lessons/');

// Returns `file` itself if the library has no earlier version, as in a teacher's copy of a release's folder.
export async function fileOfLink(file: string, about: URLSearchParams, library: Library): Promise<string> {
  const engine = engineOf(about) ?? kUnmarked;
  const [release] = kKept.find(([last, names]) =>
    engine.localeCompare(last, 'en', {numeric: true}) <= 0 && names.some(name => file === `lessons/${name}.md`)) ?? [];
  if (!release) return file;
  const kept = file.replace('lessons', `until_${release.replace('.', '_')}`);
  return library.text(kept).then(() => kept, () => file);
}

// A part's number alone names a subject, which the current lesson has too.
export async function stateOfLink(about: URLSearchParams, library: Library): Promise<LessonState> {
  const state = readLessonState(about), hasWork = state.step !== undefined || Object.keys(state.attempts).length > 0;
  return hasWork ? {...state, file: await fileOfLink(state.file, about, library)} : state;
}
