import {expect, it} from 'vitest';
import {loadRun} from '../model/run';
import {simulate} from '../model/source';
import {kNever, type Moment, type Opened} from './protocol';
import {type Recorded, RecordedCore} from './recorded_core';

// Steps 101 to 300 of a run, with one event each. The first receives a message from before them.
const kSteps = Array.from({length: 200}, (_, i) => 101 + i);
const moment = (step: number): Moment => ({event: 899 + step, step, time_ns: step * 1e6, kind: 'fact', text: 'n1 counts', weight: 2});
const recorded: Recorded = {
  first_step: 100, first_event: 1000, start_ns: 100e6, omitted: 0,
  events: kSteps.map(step => ({...moment(step), kind: 'deliver', node: 'n1', type: 'Add', pair: 898 + step})),
  states: [
    [100, 0, ['{"node":"n1","up":true,"state":{"count":100}}']],
    ...kSteps.map((step): Recorded['states'][0] => [step, 0, [[0, 2], `"state":{"count":${step}}}`]]),
  ],
  cuts: [[100, [], {sides: [], isolated: []}], [150, [{holds: false, sides: [['n1']], links: []}], {sides: [['n1']], isolated: ['n1']}]],
  truth: [[100, ['[]']], [164, ['[{"is":"blocked"}]']]],
  opened: {
    seed: '1', steps: 300, end_ns: 300e6, nodes: [{name: 'n1', role: 'server'}], words: ['Add'],
    violations: [{...moment(300), moments: [moment(7), moment(300)]}],
  } as never as Opened,
  story: {moments: [moment(200)]},
  history: {operations: [], verdict: 'not_judged'},
  catalogue: {version: '', protocols: [], mutants: [], properties: []},
};
const open = async () => loadRun(await simulate(new RecordedCore(recorded), {scenario: ''}));

it('numbers the end of a long run from its first recorded step', async () => {
  const {lastStep, opened, columns, honest, quiet, story} = await open();
  expect([lastStep, story[0].step, opened.violations[0].step, opened.violations[0].event]).toEqual([200, 100, 200, 199]);
  expect(opened.violations[0].moments[0]).toMatchObject({step: 0, text: 'n1 counts (before the recording begins)'});
  expect([...columns.pair.slice(0, 2)]).toEqual([kNever, 0]);
  expect([honest.time(0), quiet.time(0)]).toEqual([100e6, 100e6]);
});

it('restores states in any order', async () => {
  const {source} = await open();
  for (const step of [200, 0, 63, 62, 64, 130, 127, 127, 1, 199]) {
    const {nodes, cuts, reach, truth} = await source.at(step);
    expect([nodes[0].state, cuts.length]).toEqual([{count: 100 + step}, Number(step >= 50)]);
    expect([reach.isolated.length, truth.length]).toEqual([Number(step >= 50), Number(step >= 64)]);
  }
  expect(await source.changes(3, 4, ['count'])).toEqual({start: {n1: {count: 103}}, changes: [{step: 4, node: 'n1', fields: {count: 104}}]});
});

it('refuses another seed or setting', async () => {
  for (const other of [{seed: '2'}, {settings: ['/nodes=5']}])
    await expect(simulate(new RecordedCore(recorded), {scenario: '', ...other})).rejects.toThrow('cannot be changed');
});
