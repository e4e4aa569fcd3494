// The sizes of a diagram, and what its parts share while they are drawn.
import {cut} from '../markup.js';
/**
 * @typedef {import('./chart.js').Arrow} Arrow
 * @typedef {import('./chart.js').Moment} Moment
 * @typedef {import('./sheet.js').Measure} Measure
 * @typedef {{width: number, height: number, left: number, room: number, top: number, row: number,
 *            font: number, small: number, measure: Measure}} Frame
 * @typedef {{color?: import('./chart.js').Color, weight?: 'strong' | 'faint', title?: string}} ArrowLook
 *
 * @typedef {object} Scene
 * @property {import('./chart.js').Chart} chart
 * @property {Frame} frame
 * @property {import('./axes.js').Axis} axis
 * @property {Moment} now
 * @property {Moment} known  Later steps are pale, and have no text and no outcome.
 * @property {(arrow: Arrow) => ArrowLook} [lookOf]
 * @property {(ns: number) => string} [timeText]  writes a time as the page's clock does
 *
 * @typedef {Scene & {sheet: import('./sheet.js').Sheet, x: import('./axes.js').Axis['x'],
 *                    y: (row: number) => number, inSight: (left: number, right?: number) => boolean}} Drawing
 */

export const LEAST_ROW = 24;  // pixels
export const LONGEST_NAME = 14;
export const PALE = 0.22;  // the opacity of later steps
const SMALLEST_FONT = 14, LARGEST_FONT = 20;

// `font` is the size of names and marks, and `small` that of messages and times.
/** @type {(rows: string[], width: number, height: number, measure: Measure) => Frame} */
export function frameFor(rows, width, height, measure) {
  const fitting = Math.min(height / (rows.length + 1) / 2.7, width / 35);
  const font = Math.round(Math.max(SMALLEST_FONT, Math.min(LARGEST_FONT, fitting))), top = font * 1.7;
  const left = Math.max(0, ...rows.map(name => measure(cut(name, LONGEST_NAME), font, true))) + 12;
  return {width, height, left, room: Math.max(1, width - left), top, row: (height - top) / Math.max(1, rows.length + 0.1),
          font, small: Math.max(SMALLEST_FONT, font - 2), measure};
}

/** @type {(frame: Frame, row: number) => number} */
export const rowY = (frame, row) => frame.top + frame.row * (row + 0.6);
