import {expect, it} from 'vitest';
import type {NumberedStep} from '../core/protocol';
import {badges, reachedRow, stepRows} from './counterexample';
import type {Run} from './run';

const entry = (event: number, more: Partial<NumberedStep>): NumberedStep =>
  ({event, kind: 'deliver', time_ns: event, node: 'n1', text: '', highlighted: false, changes: [], reports: [], ...more});
// Each step of the run has two events.
const columns = {step: Uint32Array.from({length: 100}, (_, event) => event >> 1)};
const runOf = (opened: object) => ({columns, opened: {violations: [], ...opened}}) as never as Run;
const run = runOf({counterexample: {steps: [
  entry(-3, {number: 1}),
  entry(4, {number: 2}),
  entry(6, {kind: 'partition'}),
  entry(40, {number: 9, follows_gap: true, highlighted: true, sent_in: 2, late: 'sent in step 2, overtaken'}),
  entry(60, {number: 11, follows_gap: true, highlighted: true, sent_in: 9}),
]}});

it('places each step, and links a late message to the step that sent it', () => {
  const rows = stepRows(run);
  expect(rows.map(row => row.step)).toEqual([undefined, 2, 3, 20, 30]);
  expect(rows.map(row => row.sentAt)).toEqual([undefined, undefined, undefined, 2, undefined]);
  expect(rows.flatMap(row => row.gap ?? [])).toEqual(['Steps 3 to 8 are omitted.', 'Step 10 is omitted.']);
  expect([0, 2, 19, 20, 49].map(step => reachedRow(rows, step))).toEqual([-1, 1, 2, 3, 4]);
});

it('numbers the time line like the step list, with the current step on top', () => {
  expect(badges(run, 2).map(({label, late}) => [label, late])).toEqual([['9', true], ['11', false], ['2', false]]);
  expect(badges(run, 20).map(badge => badge.label)).toEqual(['11', '9']);
});

it('numbers the key events of a run that was not shrunk', () => {
  const plain = runOf({violations: [{moments: [{step: 5}, {step: 8}]}]});
  expect(stepRows(plain)).toEqual([]);
  expect(badges(plain, 0).map(({label, step}) => [label, step])).toEqual([['1', 5], ['2', 8]]);
});
