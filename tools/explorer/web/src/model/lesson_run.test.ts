// A teacher's lesson may use a playground's file as an ordinary run.
import {expect, it} from 'vitest';
import {coreInNode, textOf} from '../core/in_node';
import {familyOf} from '../views';
import {Explorer} from './explorer.svelte';
import {Reading} from './lesson.svelte';
import type {Library} from './library';

const block = (kind: string, value: object) => `\`\`\`json ${kind}\n${JSON.stringify(value)}\n\`\`\``;
const kLesson = [
  '# Elections', 'A leader is replaced.', block('lesson', {aim: 'Replace it.', minutes: 5}), '## Break it', 'Crash n5.',
  block('run', {scenario: 'raft.json', expect: {verdict: 'pass'}}), block('at', {fact: 'elected'}),
  block('break', {when: {event: 'crash', node: 'n5'}, may: ['/faults/-'], most: 1, why: 'It is down.'}),
  '# Answers', '## Break it', block('answer', {set: ['/faults/-={"at": "200ms", "crash": "n5"}']}), 'Crash it.',
].join('\n\n');

it('opens a part on a playground at its step, and grades the reader’s fault', async () => {
  const library = {text: async (file: string) => (file.endsWith('.md') ? kLesson : textOf('playgrounds/raft'))} as Library;
  const explorer = new Explorer(await coreInNode(), familyOf), reading = await Reading.open({file: 'a.md', part: 0, attempts: {}}, library, explorer);
  expect(explorer.focus.step).toBe(reading.current.begin.step);
  await explorer.editor.act({crash: 'n5'});
  reading.adopt(explorer.experiment.plan!);
  await reading.check();
  expect(reading.results[0]).toMatchObject({grade: {right: true}});
});
