// The quiet-time axis: one scale for playing, scrubbing and drawing. Stretches in which no message is
// under way are shortened, so that an election is a picture and not a vertical stroke. A run has
// times (nanoseconds) and places (the same unit, but for what is shortened); with `honest` both agree.

export interface Gap {
  start: number;
  end: number;
}

export class Axis {
  readonly length: number; // the place of the end
  constructor(
    private readonly times: Float64Array, // knots, ascending; straight between them
    private readonly places: Float64Array,
    readonly gaps: Gap[], // shortened so much that the page says so
  ) {
    this.length = places[places.length - 1];
  }

  static honest(end: number, start = 0): Axis {
    const length = Math.max(1, end - start);
    return new Axis(Float64Array.of(start, start + length), Float64Array.of(0, length), []);
  }

  place(time: number): number {
    return between(this.times, this.places, time);
  }
  time(place: number): number {
    return between(this.places, this.times, place);
  }
}

const kShortened = 0.13; // what is left of quiet time beyond about one message's delay

// `flights`: begin and end of each message in the order of their beginnings; `delay`: a usual one.
// No quiet stretch is longer than `most` delays.
export function quietAxis(flights: Iterable<readonly [number, number]>, end: number, delay: number, start = 0, most = Infinity): Axis {
  const times = [start], places = [0], gaps: Gap[] = [];
  const longest = delay * 1.1;
  let time = start, place = 0;
  const knot = (to: number, length: number) => {
    time = to;
    place += length;
    times.push(time);
    places.push(place);
  };
  const quiet = (until: number) => {
    const gap = until - time;
    if (gap <= 0) return;
    const shown = gap <= longest ? gap : Math.min(most * delay, longest + (gap - longest) * kShortened);
    if (gap - shown > 2.5 * delay) gaps.push({start: time, end: until});
    knot(until, shown);
  };
  for (const [from, to] of flights) {
    quiet(Math.min(from, end));
    const until = Math.min(to, end);
    if (until > time) knot(until, until - time);
  }
  quiet(end);
  if (times.length === 1) knot(start + 1, 1);
  return new Axis(Float64Array.from(times), Float64Array.from(places), gaps);
}

function between(from: Float64Array, to: Float64Array, x: number): number {
  let low = 0, high = from.length - 1;
  if (x <= from[0]) return to[0];
  if (x >= from[high]) return to[high];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (from[middle] <= x) low = middle;
    else high = middle;
  }
  const width = from[high] - from[low];
  return to[low] + (width > 0 ? ((to[high] - to[low]) * (x - from[low])) / width : 0);
}
