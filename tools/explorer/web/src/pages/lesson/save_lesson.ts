// Saves a lesson, its scenarios, its images and the reader's answers as one page that opens from disk.
import {marked} from 'marked';
import type {Reading} from '../../model/lesson.svelte';
import {writeLessonState} from '../../model/lesson_attempts';
import type {Inside, Library} from '../../model/library';
import {isRelative, resolve} from '../../model/shelf';
import {saveInside} from '../../ui/one_page';

export async function saveLesson({file, folder, lesson, texts, state}: Reading, library: Library): Promise<void> {
  const target = `../${encodeURI(file)}`.replace(/[()#?]/g, c => `%${c.charCodeAt(0).toString(16)}`);
  const list = `1. [${lesson.title}](${target}): ${lesson.idea.replaceAll('\n', ' ')} ${lesson.minutes} minutes\n`;
  const used = texts.paths.map((path, i) => ({file: resolve(path, folder), text: texts.scenarios[i]}));
  const images: Inside['scenarios'] = [];
  await Promise.all(marked.walkTokens(marked.lexer(texts.lesson), async token => {
    if (token.type !== 'image' || !isRelative(token.href as string)) return;
    const image = resolve(token.href as string, folder), text = await library.image(image);
    if (text) images.push({file: image, text});
  }));
  return saveInside(file.slice(folder.length).replace(/\.\w+$/, ''), library, {
    index: library.entries.filter(entry => used.some(one => one.file === entry.file)),
    scenarios: [{file, text: texts.lesson}, {file: 'lessons/README.md', text: list}, ...used, ...images],
    start: writeLessonState(state),
  });
}
