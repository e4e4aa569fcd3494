// The strip of the clock's slider, which shows the whole run.
import type {Axis} from '../model/axis';
import type {Lanes} from '../model/lanes';
import type {Run} from '../model/run';
import {type Palette, toneName} from './palette';
import type {Pen} from './pen';

export interface Strip {
  run: Run;
  axis: Axis;
  lanes: Lanes;
  rows: string[];
  time: number;
  until: number; // ns; what comes later is not drawn
  width: number;
  height: number;
  palette: Palette;
  edge: number;
}

const kFaults = new Set(['crash', 'partition', 'pause']);
const kMostTicks = 400;

export function drawStrip(pen: Pen, strip: Strip): void {
  const {axis, width, height, palette, edge, time, until} = strip, middle = height / 2;
  const at = (place: number) => edge + (place / axis.length) * (width - 2 * edge);
  const x = (t: number) => at(axis.place(t));
  pen.box(edge - 4, middle - 3, width - 2 * edge + 8, 6, 3, {fill: palette.line});
  for (const name of strip.rows)
    for (const {look, start, end} of strip.lanes.get(name) ?? [])
      if (look?.shape === 'bar' && start <= until) {
        const from = x(start), to = x(Math.min(end, until));
        pen.box(from, middle - 3, Math.max(2, to - from), 6, 0, {fill: palette[toneName(look.tone)]});
      }
  drawTicks(pen, strip, x, until);
  pen.dot(x(time), middle, 8, {fill: palette.ink, stroke: palette.bg, width: 2.5});
}

// A tick for each turn of the story, faults in red; where they would be a fence, faults alone.
function drawTicks(pen: Pen, {run, height, palette}: Strip, x: (t: number) => number, until: number): void {
  const turns = run.story.filter(m => m.weight > 2 && m.step > 0 && m.time_ns <= until);
  const shown = turns.length > kMostTicks ? turns.filter(m => kFaults.has(m.kind)) : turns;
  const red: number[] = [], plain: number[] = [];
  for (const moment of shown) {
    const at = x(moment.time_ns);
    (kFaults.has(moment.kind) ? red : plain).push(at, height / 2 + 7, at, height / 2 + 11);
  }
  pen.lines(plain, {stroke: palette['ink-3'], width: 1.5});
  pen.lines(red, {stroke: palette.fault, width: 1.5});
}
