import type {At, TraceEvent} from '../../core/protocol';
import type {Run} from '../../model/run';
import {Asked, oncePerRun} from '../picture/asked';
import {factsOf} from '../picture/facts';
import {type Shards, shardsOf} from './shards';

const startOf = oncePerRun<At | null>(({source}) => new Asked<At | null>(null, async more => more(await source.at(0))));

const kOfFacts = new WeakMap<TraceEvent[], {start: At | null; shards: Shards}>();
export function shardsIn(run: Run): Shards {
  const events = factsOf(run), start = startOf(run), known = kOfFacts.get(events);
  if (known?.start === start) return known.shards;
  const shards = shardsOf(events, start, run.end, Object.keys(run.opened.key_names ?? {}).map(Number));
  kOfFacts.set(events, {start, shards});
  return shards;
}
