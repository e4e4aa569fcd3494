import {expect, it} from 'vitest';
import type {Family} from './family';
import type {Run} from './run';
import {leading} from './story';

const moment = (step: number, kind: string, text: string) => ({step, kind, text, time_ns: step, weight: 3});
const run = {
  lastStep: 8,
  opened: {violations: []},
  timeOf: (step: number) => step,
  story: [
    moment(5, 'phase', 'liveness phase'),
    moment(5, 'crash', 'n4 is stopped'),
    moment(9, 'verdict', 'the run ends'),
  ],
} as unknown as Run;

it('names the liveness phase beside the nodes that it stops', () => {
  expect(leading(run, {} as Family, 5, false)).toMatchObject({text: 'n4 is stopped', why: 'Liveness phase'});
});

it('repeats a recording’s description at its verdict', () => {
  const recorded = {...run, opened: {violations: [], recording: {}, about: 'It exceeds a limit'}} as unknown as Run;
  expect(leading(recorded, {} as Family, 8, true).why).toBe('It exceeds a limit');
});

it('ends on the verdict, also where a view has its own sentence', () => {
  expect(leading(run, {} as Family, 8, true).text).toBe('The run ends');
  const family = {says: () => ({text: 'n5 joins', why: 'Few keys move'})} as unknown as Family;
  expect(leading(run, family, 8, true).why).toBe('Few keys move. The run ends');
});

it('names the first violation of the latest step that has any', () => {
  const violations = [6, 7, 7].map((step, i) => ({step, property: `rule_${i}`, reason: '', about: ''}));
  const failed = {...run, opened: {violations}} as unknown as Run;
  expect(leading(failed, {} as Family, 7, false).violated).toBe('Violated: Rule 1');
});
