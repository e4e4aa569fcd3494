// Links, changes, partitions and the list of scenarios, without a browser.
import {expect, it} from 'vitest';
import {coreInNode, runOf, textOf} from '../core/in_node';
import type {Violation} from '../core/protocol';
import {label} from '../draw/timeline/axis';
import {familyOf} from '../views';
import {broken} from '../views/program';
import {logOf} from '../views/raft/log';
import {readAddress, readPlace, writePlace} from './address';
import {change, mutants, needed, request} from './changes';
import {loadCuts} from './cuts';
import {Experiment} from './experiment.svelte';
import {Focus} from './focus.svelte';
import {entryOf} from './library';
import {search} from './scenario_list';

it('writes every part of a place into its link, and reads older links', () => {
  const place = {
    scenario: 'raft/a b.json', seed: '7', step: 12, time: 345, message: 6, node: 'n2', view: 'Events', tab: 'state', group: 'shard1',
    changes: [mutants(['rf.fig8']), change('/continuation/events/-={"at":"1s","get":"x"}'), needed('/config/no_op=false')],
  };
  expect(readPlace(readAddress(writePlace(place)).about)).toEqual(place);
  expect(readPlace(readAddress('#/run?scenario=x.json&set=/nodes%3D3&step=4&time=x').about))
    .toEqual({scenario: 'x.json', step: 4, changes: [{setting: '/nodes=3', text: 'nodes: 3'}]});
});

it('keeps the run open after a refused change', async () => {
  const experiment = new Experiment(await coreInNode()), scenario = textOf('ping/happy');
  await experiment.open({scenario, changes: []});
  const refused = experiment.open({scenario, changes: [change('/nodes=many')]}), meanwhile = experiment.run!.source.at(3);
  await expect(refused).rejects.toThrow('/nodes');
  expect((await meanwhile).step).toBe(3);
});

it('draws a message and its duplicate until their arrivals, also if the run grows step by step', async () => {
  const core = await coreInNode(), experiment = new Experiment(core);
  await experiment.open({...await core.ask({do: 'playground', protocol: 'ping'}), changes: []});
  const [{event: sent, entries}] = experiment.now.messages;
  await experiment.act(entries.duplicate!, 1e6, []);
  for (let ms = 2; ms < 50; ++ms) await experiment.advance({do: 'advance', until_ns: ms * 1e6});
  const {source, flights, opened} = experiment.run!, events = await source.events(0, opened.events - 1);
  const arrivals = events.filter(({kind, pair}) => kind === 'deliver' && pair === sent).map(({time_ns}) => time_ns);
  expect([sent, events.find(({kind}) => kind === 'duplicate')!.event].map(message => flights.endOf(message))).toEqual(arrivals);
});

it('asks a run that is being entered for no step of the run before', async () => {
  const long = await runOf('raft/happy_path', ['/duration=1s']), short = await runOf('ping/happy'), focus = new Focus();
  expect(long.lastStep).toBeGreaterThan(short.opened.steps);
  await focus.enter(long, 0);
  await Promise.all([focus.enter(short, 0), focus.toTime(long.end), focus.show(long.lastStep, long.end)]);
  expect([focus.run === short, focus.step]).toEqual([true, short.lastStep]);
});

it('leads with the sentences of an isolation anomaly, and not with its name', () => {
  const reason = 'G-single-process violates strict-serializable: T1 -rw-> T0 -process-> T1: T1 read 0 = []; and more';
  const {text, why} = broken({property: 'isolation', reason, about: 'the history satisfies it'} as Violation);
  expect(text).toBe('T1 read 0 = []; and more');
  expect(why).toContain('strict-serializable does not allow these results (G-single-process)');
});

it('ends a partition’s band when the liveness phase heals the network', async () => {
  const run = await runOf('raft/leader_crash', ['/duration=1s', '/faults/-={"at":"500ms","partition":{"isolate":"n1"}}']);
  expect(run.end).toBeGreaterThan(1e9);
  expect(await loadCuts(run)).toEqual([{start: 5e8, end: 1e9, apart: [['n1']]}]);
});

it('gives each client request a new value, which Raft commits', async () => {
  const first = request('n1', 6e8, []), second = request('n2', 7e8, [first]);
  const run = await runOf('raft/happy_path', ['/duration=1s', first.setting, second.setting]);
  const {operations} = await run.source.history();
  expect(second.text).toBe('Request to n2: write 1002 at 0.700 s');
  expect(operations.filter(o => Number(o.value) > 1000 && o.function === 'put').map(o => [o.value, o.outcome]))
    .toEqual([[1001, 'ok'], [1002, 'ok']]);
});

it('counts a new candidate’s own vote, and tells compacted entries from missing ones', () => {
  const note = (votes: string[]) => {
    const state = {role: 'candidate', current_term: 1, self: 'n1', votes, configuration: {voters: ['n1', 'n2', 'n3', 'n4', 'n5']}};
    const node = {node: 'n1', up: true, paused: false, timers: [], state};
    return familyOf('raft').node(node, {step: 1, event: 1, time_ns: 1, nodes: [node], cuts: [], reach: {sides: [], isolated: []}, truth: []}).note;
  };
  expect([[], ['n1'], ['n1', 'n2'], ['n2', 'n3']].map(note)).toEqual(['1 vote, needs 3', '1 vote, needs 3', '2 votes, needs 3', 'syncs its own vote']);
  const {compacted, entries} = logOf({state: {log: [{left_out: 5}, {term: 2}], snapshot: {last_index: 10}}});
  expect([compacted, [...entries.keys()]]).toEqual([10, [16]]);
});

it('finds scenarios by the terms of the field', () => {
  const files = ['two_phase_commit/happy_path', 'three_phase_commit/partition', 'ring_store/happy_path', 'rdd/crash', 'raft/leader_crash'];
  const entries = files.map(file => entryOf(file, textOf(file)));
  const found = ['2PC', 'split-brain', 'consistent hashing', 'spark', 'leader crash raft'].map(query => search(entries, query).map(e => e.file));
  expect(found).toEqual(files.map(file => [file]));
});

it('labels the axis in one unit', () => {
  expect([0, 5e5, 2360e6, 2400e6, 10e9].map(label)).toEqual(['0 s', '0.0005 s', '2.36 s', '2.4 s', '10 s']);
});
