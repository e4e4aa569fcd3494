// The logic of the lesson page: addresses, what an open question hides, and the forms of "Fix it".
import {readdirSync, readFileSync} from 'node:fs';
import {expect, it} from 'vitest';
import type {Json, Lesson, LessonPart} from '../core/protocol';
import {ScenarioSchema} from '../pages/editor/schema';
import {readAddress} from './address';
import {limitOf, readLessonState, startOf, writeLessonState} from './lesson_attempts';
import {amountOf, fieldsOf, isAllowed, isReversed, rangeOf, valueIn, withValue} from './lesson_fields';

const scenarios = new URL('../../../../../scenarios/', import.meta.url);
const schema = new ScenarioSchema(JSON.parse(readFileSync(new URL('scenario.schema.json', scenarios), 'utf8')));
const fields = (protocol: string, pointer: string, now?: Json) =>
  fieldsOf([{pointer, now: JSON.stringify(now) ?? ''}], path => schema.at(path, protocol));

it('an address restores every answer and change, and ignores what it cannot read', () => {
  const attempts = {3: {settings: [], answer: 2}, 6: {settings: ['/faults/-={"at":"1s & more#"}', '/mutants=[]'], answer: 1}};
  const state = {file: 'my course/a.md', part: 6, attempts, step: 0, presenting: true};
  expect(readLessonState(readAddress(writeLessonState(state)).about)).toEqual(state);
  expect(readLessonState(new URLSearchParams('file=a.md&part=x&step=-1&answer0=1&answer2=1e9&set=1')))
    .toEqual({file: 'a.md', attempts: {1: {settings: []}}, presenting: false});
});

it('a run waits at its next open prediction, and before one that is decided in the same step', () => {
  const part = (run: number, begin: number, end?: number) => ({
    run, begin: {step: begin, time_ns: begin}, end: {step: end ?? begin}, question: end ? {kind: 'predict'} : undefined,
  }) as LessonPart;
  const lesson = {parts: [part(0, 1), part(0, 5, 9), part(0, 12, 12), part(1, 3, 8)]} as Lesson;
  expect(limitOf(lesson, 0, () => true)?.step).toBe(5);
  expect(limitOf(lesson, 0, i => i > 1)?.step).toBe(11);
  expect(limitOf(lesson, 0, i => i > 2)).toBeUndefined();
  expect(startOf(lesson.parts[3]).step).toBe(3);
});

it.each<[string, string, Json | undefined, object]>([
  ['raft', '/config/election_timeout', '150ms', {kind: 'range', unit: 'ms', single: true}],
  ['raft', '/config/election_timeout', undefined, {kind: 'range', unit: 'ms'}],
  ['raft', '/config/heartbeat', '1.5s', {kind: 'number', unit: 'ms'}],
  ['raft', '/config/max_batch', undefined, {kind: 'number', unit: '', min: 1, max: 10000}],
  ['raft', '/config/no_op', undefined, {kind: 'switch'}],
  ['raft', '/mutants', ['rf.fig8'], {kind: 'list', options: ['rf.fig8']}],
  ['raft', '/network/loss', '20%', {kind: 'number', unit: '%'}],
  ['raft', '/network/delay', {uniform: ['1ms', '9ms']}, {kind: 'range', uniform: true}],
  ['raft', '/network/delay', '5ms', {kind: 'range', uniform: true, single: true}],
  ['raft', '/nodes', 4, {kind: 'number', unit: ''}],
  ['raft', '/faults', [{at: '1s', crash: 'n1'}], {kind: 'list'}],
  ['raft', '/faults/0/crash', 'n1', {kind: 'text'}],
  ['raft', '/faults/0/at', '1s', {kind: 'number', unit: 'ms'}],
  ['three_phase_commit', '/config/termination', undefined, {kind: 'menu', options: ['all', 'quorum']}],
  ['placement', '/config/weights', [50, 100], {kind: 'words', numbers: true}],
  ['placement', '/config/methods', ['ring'], {kind: 'list', options: expect.arrayContaining(['jump'])}],
  ['custom', '/config/lease', ['1s', '2s'], {kind: 'range', unit: 'ms', single: false}],
  ['custom', '/config/copies', 3, {kind: 'number', unit: ''}],
])('%s %s gets a field for its type', (protocol, pointer, now, control) => {
  expect(fields(protocol, pointer, now).map(field => field.control)).toMatchObject([control]);
});

it('an object gets a field for each member, and injected faults get none', () => {
  expect(fields('raft', '/config/snapshot').map(field => field.pointer)).toEqual(['/config/snapshot/every', '/config/snapshot/chunk']);
  expect(fields('raft', '/config', {heartbeat: '9ms'})[0]).toMatchObject({name: 'heartbeat', initial: '9ms'});
  expect(fields('raft', '/faults/-')).toEqual([]);
  expect(['/config/a=1', '/configure=1'].map(setting => isAllowed(setting, [{pointer: '/config', now: ''}]))).toEqual([true, false]);
});

it('a field writes a setting only while it differs from the scenario', () => {
  const [field] = fields('raft', '/config/election_timeout', '0.15s'), control = field.control as Parameters<typeof rangeOf>[1];
  const settings = withValue(['/other=1'], field, rangeOf([150, 300], control));
  expect(settings).toEqual(['/other=1', '/config/election_timeout=["150ms","300ms"]']);
  expect(valueIn(settings, field)).toEqual(['150ms', '300ms']);
  expect(withValue(settings, field, rangeOf([150, 150], control))).toEqual(['/other=1']);
  expect(isReversed(field, ['1s', '20ms'])).toBe(true);
  expect([amountOf('1/4', '%'), amountOf(0.5, '%'), amountOf('250us', 'ms'), amountOf('soon', 'ms')]).toEqual([25, 50, 0.25, undefined]);
  expect(amountOf('-5ms', 'ms')).toBe(-5); // the form refuses it, and must not show another number
});

it('no position of an option is correct in half of the predictions', () => {
  const folder = new URL('lessons/', scenarios), positions: string[] = [];
  for (const name of readdirSync(folder).filter(file => /^[a-z]/.test(file))) {
    const text = readFileSync(new URL(name, folder), 'utf8'), answers = [...text.matchAll(/\{"option": (\d)\}/g)];
    for (const [i, [, block]] of [...text.matchAll(/```json predict\n([^]*?)```/g)].entries()) {
      const option = Number(answers[i][1]);
      positions.push(option === 1 ? 'first' : option === JSON.parse(block).options.length ? 'last' : 'middle');
    }
  }
  for (const position of ['first', 'middle', 'last'])
    expect(positions.filter(one => one === position).length, position).toBeLessThan(positions.length / 2);
});
