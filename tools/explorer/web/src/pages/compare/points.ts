// Short histories of a register that starts at 0, whose linearization points the reader places.
// Times run from 0 to 100.
export interface Call {
  client: number;
  kind: 'write' | 'read';
  value: number;
  start: number;
  end: number;
}

const call = (client: number, kind: Call['kind'], value: number, start: number, end: number): Call => ({client, kind, value, start, end});
export const kHistories: Call[][] = [
  [call(1, 'write', 1, 4, 56), call(2, 'read', 0, 26, 66), call(3, 'read', 1, 10, 40), call(3, 'read', 1, 72, 96)],
  [call(1, 'write', 1, 4, 34), call(2, 'read', 1, 14, 50), call(3, 'read', 0, 58, 94)],
  [call(1, 'write', 1, 4, 62), call(2, 'write', 2, 30, 74), call(3, 'read', 2, 8, 46), call(3, 'read', 1, 78, 98)],
  [call(1, 'write', 1, 2, 20), call(2, 'write', 2, 24, 96), call(1, 'read', 2, 32, 54), call(3, 'read', 1, 62, 86), call(4, 'read', 1, 14, 44)],
];

// A point lies strictly inside its call. One that an address omits starts in the middle.
export const within = ({start, end}: Call, time: number) =>
  Math.max(start + 1, Math.min(end - 1, Math.round(Number.isFinite(time) ? time : (start + end) / 2)));

// Executes the calls in the order of their points. Returns that order, and the register's value after each.
export function execute(calls: Call[], points: number[]): {call: number; value: number; fits: boolean}[] {
  let value = 0;
  return calls.map((_, i) => i).sort((a, b) => points[a] - points[b]).map(i => {
    if (calls[i].kind === 'write') value = calls[i].value;
    return {call: i, value, fits: calls[i].value === value};
  });
}

// Tries every order that real time allows, and returns points for the first that explains all reads.
export function solve(calls: Call[], points: number[] = [], after = 0, value = 0): number[] | undefined {
  if (calls.every((_, i) => i in points)) return points;
  for (const [i, next] of calls.entries()) {
    const time = Math.max(after + 3, next.start + 3);
    if (i in points || time >= next.end || (next.kind === 'read' && next.value !== value)) continue;
    const found = solve(calls, Object.assign([], points, {[i]: time}), time, next.value);
    if (found) return found;
  }
  return undefined;
}
