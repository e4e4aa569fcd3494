// What real processes told, as the views ask for it.
import {expect, it} from 'vitest';
import type {At, Opened, Told} from '../core/protocol';
import {Recording} from './recording';

const node = (name: string) => ({name, role: 'server' as const, protocol: 'raft'});
const twin = {name: 'x', protocol: 'raft', nodes: [node('n1'), node('n2')], violations: []} as unknown as Opened;
const start = {nodes: ['n1', 'n2'].map(node => ({node, up: true, paused: false, state: {term: 0}, timers: []})), truth: []} as unknown as At;
const event = (number: number, kind: string, node: string, more = {}) =>
  ({event: number, step: number + 1, time_ns: number * 10, kind, node, text: '', ...more});

const told: Told = {
  time_ns: 50, ok: 0, failed: 0, indeterminate: 0, moments: [], truth: [{is: 'committed_prefix', since_ns: 30, text: ''}],
  cuts: [{step: 2, cuts: [{holds: false, sides: [['n1'], ['n2']], links: []}], reach: {sides: [['n1'], ['n2']], isolated: ['n1', 'n2']}}],
  events: [event(0, 'fact', 'n1', {fact: 'elected'}), event(1, 'fact', 'n2', {fact: 'voted'}), event(2, 'crash', 'n1'), event(3, 'start', 'n1')],
  states: [{step: 1, node: 'n1', state: {term: 1}}],
};

it('knows at each step what the nodes were like', async () => {
  const recording = new Recording(twin, start);
  recording.take(told);
  const source = recording.source();
  const seen = async (step: number) => (await source.at(step)).nodes.map(n => [n.up, (n.state as {term: number}).term]);
  expect(await seen(0)).toEqual([[true, 0], [true, 0]]);
  expect(await seen(2)).toEqual([[true, 1], [true, 0]]);
  expect(await seen(3)).toEqual([[false, 1], [true, 0]]);
  expect(await seen(4)).toEqual([[true, 1], [true, 0]]);
  expect((await source.at(1)).cuts).toEqual([]);
  expect((await source.at(2)).cuts.length).toBe(1);
  expect((await source.at(2)).reach.isolated).toEqual(['n1', 'n2']);
  expect([(await source.at(3)).truth.length, (await source.at(4)).truth.length]).toEqual([0, 1]);
  expect((await source.changes(0, 4, ['term'])).changes).toEqual([
    {step: 2, node: 'n1', up: true, fields: {term: 1}}, {step: 3, node: 'n1', up: false, fields: {term: 1}},
    {step: 4, node: 'n1', up: true, fields: {term: 1}},
  ]);
});

it('has columns that grow, with its own words', async () => {
  const recording = new Recording(twin, start);
  recording.take(told);
  const {opened, columns} = recording.source(), {node, what, time} = await columns(0, opened.events - 1);
  expect([...node]).toEqual([0, 1, 0, 0]);
  expect([...time]).toEqual([0, 10, 20, 30]);
  expect([...what].slice(0, 2).map(w => opened.words[w])).toEqual(['elected', 'voted']);
  expect(opened.end_ns).toBe(50);
});
