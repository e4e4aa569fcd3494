// What the message diagram shows. The explorer and the failure's page each build a chart from their
// own data; folding.js, axes.js and layout.js then turn it into shapes, and svg.js into markup.
/**
 * @typedef {{event: number, time: number}} Moment  A line of the trace, and its time in nanoseconds.
 * @typedef {'t0' | 't1' | 't2' | 't3' | 't4' | 't5' | 't6' | 'ink' | 'ink-2' | 'ink-3' | 'line' | 'line-2' |
 *           'fault' | 'bg'} Color  The name of a CSS token.
 *
 * @typedef {object} Point  One step of a node, or one event if the chart has logical clocks.
 * @property {number} event
 * @property {number} time
 * @property {number} row  -1 if the node has no row, or the step belongs to no node
 * @property {Arrow[]} sent
 * @property {Arrow} [received]
 * @property {Point} [cause]  the step that sent its message or began its disk write
 * @property {string} signature  equal for two steps exactly if one repeats the other
 * @property {boolean} [notable]  it is never folded
 * @property {boolean} [apart]  it shares no column with the step before it in its row
 * @property {boolean} [folded]
 * @property {number} [column]
 * @property {'crash' | 'restart' | 'fault' | 'request' | 'fact'} [mark]
 * @property {string} [text]  written beside the mark
 * @property {string} [title]  the tooltip
 * @property {{text: string, color: Color}[]} [pins]  its numbers or letters in a list of steps
 * @property {{text: string, relation: 'selected' | 'past' | 'future' | 'concurrent'}} [clock]
 *
 * @typedef {object} Arrow  A message.
 * @property {number} event  its sending
 * @property {string} name
 * @property {Point} from
 * @property {number} row  the receiver's
 * @property {Point} [to]
 * @property {Moment} [lost]
 * @property {boolean} [folded]
 * @property {string} [title]
 *
 * @typedef {object} Span  A period of a row, such as a role, a fault or an operation.
 * @property {number} row
 * @property {Moment} from  an `event` of Infinity stands for the end of that instant
 * @property {Moment} to
 * @property {'line' | 'bar' | 'dashed' | 'down' | 'band'} shape
 * @property {Color} color
 * @property {string} [text]
 * @property {string} [short]  replaces a text that does not fit
 * @property {string} [title]
 * @property {string} [kind]  its CSS class
 * @property {boolean} [urgent]  its text is placed before the names of messages
 *
 * @typedef {{at: Moment, text: string, color: Color}} Rule  A vertical line.
 * @typedef {{rows: string[], points: Point[], spans: Span[], rules: Rule[]}} Chart  Points are in trace order.
 */

/** @type {(at: Moment, row: number, signature?: string) => Point} */
export const pointAt = ({event, time}, row, signature = '') => ({event, time, row, signature, sent: []});

/** @type {(from: Point, event: number, name: string, row: number) => Arrow} */
export function send(from, event, name, row) {
  const arrow = {event, name, from, row};
  from.sent.push(arrow);
  from.signature += ` >${name}`;
  return arrow;
}

/** @type {(point: Point, arrow: Arrow) => void} */
export function receive(point, arrow) {
  arrow.to = point;
  point.received = arrow;
  point.cause = arrow.from;
}

// A node's messages to itself link its steps, but are not drawn.
/** @type {(arrow: Arrow) => boolean} */
export const isDrawn = ({from, row}) => row >= 0 && from.row >= 0 && row !== from.row;

// Counts by bisection. Requires that the items that pass the test come first.
/** @type {<T>(items: readonly T[], test: (item: T) => boolean) => number} */
export function countWhile(items, test) {
  let low = 0, high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}
