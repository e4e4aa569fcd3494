// Saves a lesson, its scenarios and the reader's answers as one page that opens from disk.
import type {Reading} from '../../model/lesson.svelte';
import {writeLessonState} from '../../model/lesson_attempts';
import type {Library} from '../../model/library';
import {resolve} from '../../model/shelf';
import {saveInside} from '../../ui/one_page';

export function saveLesson({file, folder, lesson, texts, state}: Reading, library: Library): Promise<void> {
  const target = `../${encodeURI(file)}`.replace(/[()#?]/g, c => `%${c.charCodeAt(0).toString(16)}`);
  const list = `1. [${lesson.title}](${target}): ${lesson.idea.replaceAll('\n', ' ')} ${lesson.minutes} minutes\n`;
  const used = texts.paths.map((path, i) => ({file: resolve(path, folder), text: texts.scenarios[i]}));
  return saveInside(file.slice(folder.length).replace(/\.\w+$/, ''), library, {
    index: library.entries.filter(entry => used.some(one => one.file === entry.file)),
    scenarios: [{file, text: texts.lesson}, {file: 'lessons/README.md', text: list}, ...used],
    start: writeLessonState(state),
  });
}
