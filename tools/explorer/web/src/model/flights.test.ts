import {expect, it} from 'vitest';
import {runOf} from '../core/in_node';
import {flyingAt} from './flights';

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
