import {expect, it} from 'vitest';
import {runOf} from '../core/in_node';
import {clockPoints} from '../draw/diagram/clocks';
import {stepsBetween} from '../draw/diagram/steps';
import {flyingAt} from './flights';
import {Diagram} from './logical/diagram';

it('calls a message lost only once it has been dropped, and then shows it for a while', async () => {
  const run = await runOf('raft/swarm', ['/seed=7']), drops = await run.source.events(0, run.opened.events - 1, ['drop']);
  const lostAt = (time: number) =>
    flyingAt(run, {time, step: run.stepAt(time)}, []).filter(({lost}) => lost).map(({message}) => message);
  const late = drops.filter(({pair, time_ns}) => run.columns.time[pair!] < time_ns - 1).slice(0, 20);
  expect(late.length).toBeGreaterThan(0);
  for (const {pair, time_ns} of late) {
    expect(lostAt(time_ns - 1)).not.toContain(pair);
    expect(lostAt(time_ns + 1)).toContain(pair);
  }
});

it('calls the original lost if it is dropped before its duplicate arrives', async () => {
  const run = await runOf('three_phase_commit/swarm'), {flights} = run;
  const events = await run.source.events(0, run.opened.events - 1, ['duplicate', 'drop', 'deliver']);
  const rescued = events.filter(({kind}) => kind === 'duplicate')
    .map(copy => ({copy, ends: events.filter(({kind, pair}) => kind !== 'duplicate' && pair === copy.pair)}))
    .filter(({ends}) => ends.map(({kind}) => kind).join() === 'drop,deliver');
  expect(rescued.length).toBeGreaterThan(0);
  for (const {copy, ends} of rescued) {
    expect([copy.pair!, copy.event].map(message => [flights.isLost(message), flights.endOf(message)]))
      .toEqual([[true, ends[0].time_ns], [false, ends[1].time_ns]]);
    const steps = stepsBetween(run, run.opened.nodes.map(({name}) => name), copy.pair!, ends[1].event);
    for (const points of [steps, clockPoints(new Diagram(run, 'vector'), copy.event)]) {
      const original = points.flatMap(({sent}) => sent).find(({event}) => event === copy.pair);
      expect.soft(original?.lost?.event).toBe(ends[0].event);
    }
  }
});
