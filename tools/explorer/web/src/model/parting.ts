// Two runs beside each other: where they part, and one axis for both.
import {type Axis, quietAxis} from './axis';
import type {Run} from './run';

// The first event that is another one, in ns; nothing where both runs are the same.
export function partingOf(a: Run, b: Run): number | undefined {
  const {columns: one} = a, {columns: other} = b, both = Math.min(one.time.length, other.time.length);
  const typeOf = ({opened, columns}: Run, i: number) => opened.words[columns.what[i]];
  for (let i = 0; i < both; ++i) {
    const same = one.time[i] === other.time[i] && one.kind[i] === other.kind[i]
      && one.node[i] === other.node[i] && one.peer[i] === other.peer[i] && typeOf(a, i) === typeOf(b, i);
    if (!same) return Math.min(one.time[i], other.time[i]);
  }
  return one.time.length === other.time.length ? undefined : Math.min(a.end, b.end, one.time[both] ?? other.time[both]);
}

export function sharedAxis(a: Run, b: Run): Axis {
  const spans = [...a.flights.spans(), ...b.flights.spans()].sort(([x], [y]) => x - y);
  return quietAxis(spans, Math.max(a.end, b.end), Math.max(a.flights.delay, b.flights.delay));
}
