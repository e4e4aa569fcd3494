// When the network was cut, and which sides it had. Each cut and each healing is one look at the run right
// after it.
import {type At, type Cut, kKinds} from '../core/protocol';
import type {Run} from './run';

export interface CutSpan {
  start: number; // ns
  end: number;
  apart: string[][]; // the sides without a majority
}

const kChanges = new Set((['partition', 'heal', 'hold', 'release', 'phase'] as const).map(kind => kKinds.indexOf(kind)));
const kMost = 300; // that a time line can show

// `known` keeps the states by their steps, for when the run has grown.
export async function loadCuts(run: Run, known: {[step: number]: At} = {}): Promise<CutSpan[]> {
  const {kind, step} = run.columns, out: CutSpan[] = [];
  const steps = run.start > 0 ? [0] : []; // a recording may begin during a partition
  for (let i = 0; i < kind.length && steps.length <= kMost; ++i)
    if (kChanges.has(kind[i]) && steps.at(-1) !== step[i]) steps.push(step[i]);
  for (const [i, s] of steps.slice(0, kMost).entries()) {
    const at = (known[s] ??= await run.source.at(s)), start = at.time_ns, sides = sidesAt(run, at);
    const apart = sides.filter(side => !hasMajority(run, side, sides));
    const end = i + 1 < steps.length ? run.timeOf(steps[i + 1]) : run.end;
    if (apart.length && end > start) out.push({start, end, apart});
  }
  return out;
}

// Counts only the servers of the side's own groups.
function hasMajority({opened}: Run, side: string[], sides: string[][]): boolean {
  const groupOf = new Map(opened.nodes.map(({name, group}) => [name, group])), groups = new Set(side.map(name => groupOf.get(name)));
  return 2 * side.length > sides.flat().filter(name => groups.has(groupOf.get(name))).length;
}

// Returns the sides without the servers that the liveness phase has stopped, which it also isolates.
export function sidesAt(run: Run, {reach, step}: At): string[][] {
  const sides = reach.sides.map(side => side.filter(name => run.whyDown(name, step) !== 'stopped')).filter(side => side.length);
  return sides.length > 1 ? sides : [];
}

// Whether messages from `a` cannot reach `b`.
export function isBlocked(cuts: Cut[], a: string, b: string): boolean {
  return cuts.some(({sides, links}) =>
    sides.some(side => side.includes(a) && !side.includes(b)) && sides.some(side => side.includes(b))
    || links.some(([from, to]) => from === a && to === b));
}
