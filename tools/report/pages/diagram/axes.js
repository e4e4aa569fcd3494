// The diagram's horizontal axis: evenly spaced columns of events, or a scale of time.
import {countWhile, isDrawn} from './chart.js';
/**
 * @typedef {import('./chart.js').Arrow} Arrow
 * @typedef {import('./chart.js').Moment} Moment
 * @typedef {import('./chart.js').Point} Point
 * @typedef {Moment & {column: number, arrows: Arrow[]}} Fold  A column that stands for folded messages.
 * @typedef {{first: number, pitch: number}} Viewport  The column at the left edge, and a column's width.
 *
 * @typedef {object} Axis
 * @property {Point[]} points  those that have a place
 * @property {Fold[]} folds
 * @property {(at: Moment & {column?: number}, row?: number) => number} x  from the left edge, in pixels
 * @property {{x: number, time: number, until?: number}[]} ticks  `until` is the time of a column's last step
 * @property {number} [pitch]  absent on a scale of time
 */

const FEWEST_FOLDED = 6;  // messages that get a column
const WIDEST = 7.5, USUAL = 4.2, NARROWEST = 0.55;  // columns, in font sizes

/** @type {(point: Point) => boolean} */
const isVisible = point => !!(point.mark ?? point.pins ?? point.clock ?? point.apart) ||
  [...point.sent, point.received].some(arrow => arrow && isDrawn(arrow));

// Gives each step that is not folded a column: after its causes, and not before any step of an earlier
// time. Steps of a row share a column if no message separates them. Later steps move no earlier one.
export class Columns {
  /** @type {Point[]} */
  points = [];
  /** @type {Fold[]} */
  folds = [];
  /** @type {number[]} the time at which each column begins */
  times = [];
  /** @type {number[]} the time of each column's last step */
  lastTimes = [];
  /** @type {(Moment & {row?: number, column: number, count: number})[]} points and folds, with the columns so far */
  #places = [];
  /** @type {Map<number, Point>} */
  #latest = new Map();
  #floor = 0;

  /**
   * @param {Point[]} points
   * @param {boolean} [hasFolds]  whether folded messages get columns
   */
  constructor(points, hasFolds = true) {
    /** @type {Arrow[]} */
    let folded = [];
    for (const point of points) {
      point.column = undefined;
      if (!point.folded && isVisible(point)) {
        if (folded.length > 0 && point.time > (this.#places.at(-1)?.time ?? -1)) folded = this.#addFold(folded);
        this.#add(point);
      }
      for (const arrow of point.sent) if (hasFolds && arrow.folded && isDrawn(arrow)) folded.push(arrow);
    }
    this.#addFold(folded);
  }

  get count() {
    return this.times.length;
  }

  // Returns the column of the row's step at that moment, or else the boundary after the columns so far.
  /** @type {(at: Moment, row?: number) => number} */
  columnAt({event, time}, row) {
    const places = this.#places;
    const passed = countWhile(places, place => place.time < time || (place.time === time && place.event <= event));
    for (let i = passed - 1; row !== undefined && places[i]?.time === time; --i) {
      if (places[i].row === row) return places[i].column;
    }
    return (places[passed - 1]?.count ?? 0) - 0.5;
  }

  /** @param {Point} point */
  #add(point) {
    const previous = this.#latest.get(point.row), sender = point.received?.from;
    // A step that is marked or starts an exchange joins no column of an earlier time. Others may join the last.
    const opens = !!(point.mark ?? point.pins ?? !point.cause) && !point.clock;
    if (point.time > this.times.at(-1)) this.#floor = Math.max(this.#floor, this.count - (opens ? 0 : 1));
    const joins = previous && !point.apart && !(point.mark && previous.mark && point.mark !== 'fact') &&
      (previous.time === point.time || (point.cause && !point.received && !point.mark));
    point.column = Math.max(this.#floor, (previous?.column ?? -1) + (joins ? 0 : 1),
                            sender && sender.row !== point.row ? (sender.column ?? -1) + 1 : 0);
    // A fault without a row concerns all rows, so it has a column of its own.
    if (point.row < 0) this.#floor = (point.column = this.count) + 1;
    this.#latest.set(point.row, point);
    this.points.push(point);
    this.#place(point, point.column, point.row);
  }

  /** @type {(arrows: Arrow[]) => Arrow[]} */
  #addFold(arrows) {
    if (arrows.length < FEWEST_FOLDED) return [];
    const last = this.#places.at(-1), first = arrows.find(({from}) => !last || from.event > last.event);
    if (!first) return [];
    const fold = {event: first.event, time: first.from.time, column: this.count, arrows};
    this.folds.push(fold);
    this.#place(fold, fold.column);
    this.#floor = this.count;
    return [];
  }

  /** @type {(at: Moment, column: number, row?: number) => void} */
  #place({event, time}, column, row) {
    this.times[column] ??= time;
    this.lastTimes[column] = time;
    this.#places.push({event, time, row, column, count: this.count});
  }
}

// Chooses the columns in sight. They reach from `since`, such as the user's latest action, to `now`,
// if they can still be told apart, and otherwise end a little after `now`.
/** @type {(wanted: {count: number, since: number, now: number, room: number, font: number, least?: number}) => Viewport} */
export function viewportFor({count, since, now, room, font, least = 0}) {
  const total = count + 0.5, usual = Math.max(USUAL * font, least);
  const end = Math.min(total, now + 1 + (count > now + 1 ? room / usual / 4 : 0.5));
  const needed = room / (end - Math.min(since, now) + 0.4);
  const fitted = needed >= Math.max(NARROWEST * font, least) ? Math.min(usual, needed) : usual;
  const pitch = Math.max(fitted, Math.min(Math.max(WIDEST * font, least), room / total));
  return {first: Math.max(0, end - room / pitch), pitch};
}

/** @type {(columns: Columns, viewport: Viewport, room: number) => Axis} */
export function eventAxis(columns, {first, pitch}, room) {
  /** @type {(column: number) => number} */
  const x = column => (column - first + 0.5) * pitch;
  const begin = Math.max(0, Math.floor(first));
  const ticks = columns.times.slice(begin, first + room / pitch + 1)
    .map((time, i) => ({x: x(begin + i), time, until: columns.lastTimes[begin + i]}));
  return {points: columns.points, folds: columns.folds, pitch, ticks, x: (at, row) => x(at.column ?? columns.columnAt(at, row))};
}

// `x` and `timeAt` convert between times and pixels. They need not be linear.
/** @type {(points: Point[], x: (time: number) => number, timeAt: (x: number) => number, room: number) => Axis} */
export function timeAxis(points, x, timeAt, room) {
  const SPACING = 40, ticks = [];
  for (let at = 0; at < room; at += SPACING) {
    const unit = 10 ** Math.max(6, Math.ceil(Math.log10(timeAt(at + SPACING) - timeAt(at) || 1)));
    const time = Math.ceil(timeAt(at) / unit) * unit;
    ticks.push({x: x(time), time});
  }
  return {points: points.filter(isVisible), folds: [], ticks, x: at => x(at.time)};
}
