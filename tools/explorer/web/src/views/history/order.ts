// One object's operations as the clients saw them, and the order that the checker found: where in its
// time each takes effect, and the value that follows.
import type {History, Operation} from '../../core/protocol';
import {Axis} from '../../model/axis';

export interface Placed {
  operation: Operation;
  client: string;
  row: string; // "c1", or "c1 2" for what it asks while it still waits for that
  start: number; // ns
  end: number; // of the run, where no answer came
  writes: boolean;
  tone: number; // of the value that it wrote or saw
  says: string[]; // "put 3", and shorter
  point?: number; // ns; absent: it fits nowhere, or nobody looked
  number?: number; // in the order, from 1
}
export interface Held {
  value: string; // that the object has
  tone: number;
  start: number;
  end: number;
}

const kReads = new Set(['get', 'read', 'dequeue', 'pop']);
const kRegister = new Set(['get', 'read', 'put', 'write', 'cas', 'erase', 'add']);
const kNothing = 'none';

// The busiest first.
export function keysOf({operations}: History): string[] {
  const times = new Map<string, number>();
  for (const {key} of operations) times.set(key, (times.get(key) ?? 0) + 1);
  return [...times].sort((a, b) => b[1] - a[1]).map(([key]) => key);
}

// The history as the clients know it after so many events: a pending operation has no result yet, and
// a place only if a completed one comes after it.
export function knownAt(history: History, events: number): History {
  const ended = (o: Operation) => o.end_event !== undefined && o.end_event < events;
  const lastPlace = (key: string) => history.operations.reduce((last, o) => (o.key === key && ended(o) ? Math.max(last, o.place ?? -1) : last), -1);
  const operations = history.operations.filter(o => o.begin_event < events).map((o): Operation => (ended(o) ? o : {
    ...o, outcome: 'indeterminate', end_ns: undefined, end_event: undefined, value: kReads.has(o.function) ? null : o.value,
    place: !kReads.has(o.function) && (o.place ?? Infinity) < lastPlace(o.key) ? o.place : undefined,
  }));
  const pending = history.verdict === 'not_linearizable' && !history.operations.some(o => o.number === history.failing && ended(o));
  return pending ? {operations, verdict: 'linearizable'} : {...history, operations};
}

export function orderOf(history: History, key: string, end: number): {operations: Placed[]; values: Held[]} {
  const own = history.operations.filter(o => o.key === key), tones = new Map([[kNothing, 0]]);
  const toneOf = (value: string) => tones.get(value) ?? tones.set(value, tones.size).get(value)!;
  const operations = own.map((operation): Placed => ({
    operation, client: operation.client, row: operation.client, start: operation.begin_ns,
    end: operation.outcome === 'indeterminate' ? end : (operation.end_ns ?? end),
    writes: !kReads.has(operation.function), tone: toneOf(touched(operation)), says: says(operation),
  }));
  const order = operations.filter(o => o.operation.place !== undefined)
    .sort((a, b) => a.operation.place! - b.operation.place!);
  placePoints(order);
  giveRows(operations);
  return {operations, values: own.every(o => kRegister.has(o.function)) ? valuesOf(order, toneOf, end) : []};
}

function giveRows(operations: Placed[]): void {
  const busy = new Map<string, number>(); // until when each row is
  for (const placed of [...operations].sort((a, b) => a.start - b.start)) {
    for (let n = 1; (busy.get(placed.row) ?? -1) > placed.start; ) placed.row = `${placed.client} ${++n}`;
    busy.set(placed.row, placed.end);
  }
}

// In the middle of what the others leave to each: later than who comes before, earlier than who comes after.
function placePoints(order: Placed[]): void {
  const latest = new Float64Array(order.length);
  for (let i = order.length - 1, next = Infinity; i >= 0; --i) latest[i] = next = Math.min(next, order[i].end);
  let before = 0;
  for (const [i, placed] of order.entries()) {
    before = Math.max(before, placed.start);
    // One that was never answered takes effect soon after it was asked for.
    const until = placed.operation.outcome === 'indeterminate' ? Math.min(latest[i], before * 1.0001 + 1e6) : latest[i];
    placed.point = (before + Math.max(before, until)) / 2;
    placed.number = i + 1;
    before = placed.point;
  }
}

function valuesOf(order: Placed[], toneOf: (value: string) => number, end: number): Held[] {
  const out: Held[] = [{value: kNothing, tone: 0, start: 0, end}];
  for (const {operation, point} of order) {
    const value = operation.outcome === 'failed' ? undefined : after(operation, out.at(-1)!.value), now = out.at(-1)!;
    if (value === undefined || value === now.value) continue;
    now.end = point!;
    out.push({value, tone: toneOf(value), start: point!, end});
  }
  return out;
}

function touched(operation: Operation): string {
  return after(operation, kNothing) ?? kNothing;
}
// What the object holds once the operation has taken effect.
function after({function: what, value, text}: Operation, before: string): string | undefined {
  if (what === 'cas') return /-> (-?\d+\b|\w.*)/.exec(text)?.[1];
  if (what === 'erase') return kNothing;
  if (what === 'add') return String(Number(before === kNothing ? 0 : before) + Number(value));
  return value === null ? kNothing : String(value);
}
function says({function: what, text, outcome, value}: Operation): string[] {
  if (what === 'cas') return [/(-?\w+ -> -?\w+)/.exec(text)?.[1].replace('->', '\u2192') ?? text, what];
  if (what === 'txn') return [what];
  const short = kReads.has(what) && outcome !== 'ok' ? '?' : String(value ?? kNothing);
  return [`${what} ${short}`, short];
}

// The operations shown at a moment: some that began before it and some after. They change seldom, so that
// playing does not make the picture slide.
const kBlock = 8;
export function around(operations: Placed[], time: number, failing?: Placed): Placed[] {
  const sorted = [...operations].sort((a, b) => a.start - b.start);
  const begun = failing ? sorted.indexOf(failing) : sorted.findLastIndex(o => o.start <= time);
  const block = Math.max(0, Math.floor(begun / kBlock)), first = failing ? begun - kBlock - 3 : (block - 1) * kBlock;
  return sorted.slice(Math.max(0, first), Math.max(2 * kBlock, first + 2 * kBlock));
}

// A time axis on which whatever happens to these operations has room: a stretch between two such moments
// is never shown longer than three times as wide as another.
export function axisFor(operations: Placed[], end: number, now?: number): {axis: Axis; from: number; to: number} {
  const known = operations.flatMap(o => [o.start, o.operation.end_ns ?? o.point ?? o.start, o.point ?? o.start]);
  if (now !== undefined) known.push(now);
  const times = [...new Set(known)].sort((a, b) => a - b), widths = times.slice(1).map((time, i) => time - times[i]);
  const usual = [...widths].sort((a, b) => a - b)[widths.length >> 1] || 1, places = [0];
  for (const width of widths) places.push(places.at(-1)! + Math.max(1, Math.min(3, width / usual)));
  const last = times.at(-1)!, length = places.at(-1)! || 1, margin = length * 0.04;
  // Straight on, before and after.
  const knots = [times[0] - usual, ...times, Math.max(last + usual, end * 2)];
  const axis = new Axis(Float64Array.from(knots), Float64Array.from([-1, ...places, length + 1 + (knots.at(-1)! - last) / usual]), []);
  return {axis, from: -margin, to: length + margin};
}
