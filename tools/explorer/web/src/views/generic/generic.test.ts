import {expect, it} from 'vitest';
import type {Json, NodeAt} from '../../core/protocol';
import {runOf} from '../../core/in_node';
import {Run} from '../../model/run';
import {genericFor} from '.';
import {badgesOf} from './badges';
import {fieldsOf, rankFields, short} from './fields';
import {differ} from '../../model/family';

const labels = (...names: string[]) => names.map(name => badgesOf(names).get(name));

it('labels similar message types by where they differ', () => {
  expect(labels('Ping', 'Pong')).toEqual(['Pi', 'Po']);
  expect(labels('Prepare', 'PrepareOk', 'Promise')).toEqual(['Pre', 'PO', 'Pro']);
  expect(labels('StartView', 'StartViewChange', 'do_view_change')).toEqual(['SV', 'SVC', 'DVC']);
});

it('gives any set of message types distinct labels of up to three characters, in any order', () => {
  const names = [
    'A', 'a', '_', 'Pong', 'PrepareOk', 'PrepareOK', 'prepare_ok', 'Phase1a', 'Phase1b', 'Größe', '準備', 'Wrapped<Get>',
    'Wrapped<Got>', ...Array.from({length: 60}, (_, i) => `Message${i}`),
  ];
  const badges = badgesOf(names), all = [...badges.values()];
  expect(new Set(all.map(label => label.toLowerCase())).size).toBe(names.length);
  expect(all.filter(label => !label || label.length > 3)).toEqual([]);
  expect(badgesOf([...names].reverse())).toEqual(badges);
});

const at = (node: string, state: Json): NodeAt => ({node, state, up: true, paused: false, timers: []});
const replica = (self: string, n: number) => at(self, {
  self, replicas: 3, deadline: 5e9 + n, log: Array(n).fill({op: 1}), clients: n ? {c1: {request: n}} : {},
  durable: {view: n, recovering: n > 0}, status: n ? 'normal' : 'view_change',
});

it('ranks changing scalars first, then containers, flags, times and constants', () => {
  const paths = rankFields([replica('n1', 0), replica('n2', 0), replica('n1', 7), replica('n2', 6)]);
  expect(fieldsOf(replica('n1', 7).state, paths).map(({name, text}) => `${name}: ${text}`)).toEqual([
    'durable view: 7', 'status: normal', 'log: 7 items', 'clients: 1 item', 'durable recovering: true',
    'deadline: 5000000007', 'replicas: 3', 'self: n1',
  ]);
});

it('keeps the order of the fields when a run grows, and puts a new one last', async () => {
  const {source, columns, story} = await runOf('ping/happy'), start = await source.at(0);
  async function keysOf(stateAt: (step: number) => Json): Promise<string[]> {
    const grown = {...source, opened: {...source.opened, name: 'growing'}, at: async (step: number) => ({...start, nodes: [at('n1', stateAt(step))]})};
    const family = genericFor(new Run(grown, columns, story)), keys = () => family.stateFields!(at('n1', stateAt(1))).map(({key}) => key);
    keys();
    await new Promise(sampled => setTimeout(sampled));
    return keys();
  }
  expect(await keysOf(step => ({a: 0, b: step, c: null}))).toEqual(['b', 'a', 'c']);
  expect(await keysOf(step => ({d: step, a: step, b: step, c: {e: step}}))).toEqual(['b', 'a', 'c.e', 'd']);
});

it('notices a change inside a container of the same size', () => {
  const clients = (n: number) => fieldsOf(replica('n1', n).state, [['clients']])[0];
  expect([differ(clients(1), clients(2)), differ(clients(1), clients(1))]).toEqual([true, false]);
});

it('shows a small container whole', () => {
  const state = {store: [['x', 1]], log: [{term: 1, key: 'x', value: 0}, {term: 2, key: 'y', value: 5}], long: Array(200).fill(1)};
  expect(fieldsOf(state, [['store'], ['log'], ['long']]).map(({text, whole}) => [text, whole])).toEqual([
    ['{x: 1}', '{x: 1}'], ['2 items', '[{term: 1, key: x}, {term: 2, key: y, value: 5}]'], ['200 items', '200 items'],
  ]);
});

it('shortens any value', () => {
  expect([[], [1, 2], [{left_out: 900}, 1], 'x'.repeat(99), '', null].map(value => short(value)))
    .toEqual(['empty', '[1, 2]', '901 items', `${'x'.repeat(23)}…`, '""', 'none']);
  expect(fieldsOf(7, rankFields([at('n1', 7)]))).toMatchObject([{name: 'state', text: '7'}]);
});

it('shows the fields of a struct that omits an empty one', () => {
  const paths = rankFields([at('n1', {store: {values: []}}), at('n1', {store: {values: [[0, 1]], sessions: [1]}})]);
  expect(paths).toEqual([['store', 'values'], ['store', 'sessions']]);
});
