// What the nodes of a run reported of themselves, with their crashes and restarts: transactions, ballots,
// shards and tasks are drawn from it alone. Asked for by windows, so that a long run shows its beginning.
import {kKinds, type TraceEvent} from '../../core/protocol';
import type {Run} from '../../model/run';
import {kFactKinds} from '../../model/source';
import {Asked, oncePerRun} from './asked';

const kFirstWindow = 20_000, kMost = 200_000; // events of the trace; facts, beyond which no picture helps

// Only for pictures over time, which draw the whole run. Any other view uses `factsUntil`.
export const factsOf = (run: Run): TraceEvent[] => run.source.facts ?? loadedFacts(run);

const kPrefixes = new WeakMap<TraceEvent[], TraceEvent[][]>(); // the latest two of each list

// Returns the facts up to and including a step. The list keeps its identity while it has the same facts.
export function factsUntil(run: Run, step: number): TraceEvent[] {
  const all = factsOf(run);
  let count = 0;
  for (let high = all.length; count < high;) {
    const middle = (count + high) >> 1;
    if (all[middle].step <= step) count = middle + 1;
    else high = middle;
  }
  const latest = kPrefixes.get(all) ?? [], prefix = latest.find(({length}) => length === count) ?? all.slice(0, count);
  if (!latest.includes(prefix)) kPrefixes.set(all, [prefix, ...latest.slice(0, 1)]);
  return prefix;
}

const loadedFacts = oncePerRun<TraceEvent[]>(({source, columns}) => new Asked<TraceEvent[]>([], async more => {
  const end = columns.time.length;
  let facts: TraceEvent[] = [];
  for (let first = 0, size = kFirstWindow; first < end && facts.length < kMost; first += size, size *= 2) {
    facts = [...facts, ...await source.events(first, Math.min(end, first + size) - 1, kFactKinds)];
    more(facts);
  }
}));

const kWrites = new Set([kKinds.indexOf('write'), kKinds.indexOf('durable')]);

// Whether what this event says was on the node's disk before: its step then wrote, or was told that a
// write is done.
export function isForced({columns}: Pick<Run, 'columns'>, event: number): boolean {
  const {step, node, kind} = columns;
  for (let i = event - 1; i >= 0 && step[i] === step[event]; --i)
    if (node[i] === node[event] && kWrites.has(kind[i])) return true;
  return false;
}
