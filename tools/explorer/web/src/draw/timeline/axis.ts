// The axis on top: times at true distances; quiet time that was shortened is a zig-zag with its length.
import {seconds} from '../../model/changes';
import type {Pen, Type} from '../pen';
import type {Layout, Scene} from './scene';

const kUnits = [1, 2, 5, 10, 20, 50, 100, 200, 500];
const kLabel: Type = {size: 11.5, align: 'center'};
const kQuiet: Type = {size: 10.5, align: 'center'};
const kMs = 1e6;
const kNoticed = 0.02;

function unitFor(nsPerPixel: number): number {
  for (let scale = kMs / 1000; ; scale *= 1000)
    for (const unit of kUnits) if (unit * scale >= nsPerPixel * 40) return unit * scale;
}
// Always in seconds, like the clock.
export const label = (ns: number) => `${(ns / 1e9).toFixed(6).replace(/\.?0+$/, '')} s`;

interface Tick {
  x: number;
  text: string;
}
function ticks(at: Layout, gaps: GapAt[]): Tick[] {
  const {left, right} = at, out: Tick[] = [];
  for (let x = left + 30, last = -99; x < right - 14; x += 12) {
    const unit = unitFor((at.time(x + 16) - at.time(x - 16)) / 32);
    const tick = Math.round(at.time(x) / unit) * unit, px = at.x(tick);
    const free = px - last >= (at.small ? 70 : 88) && px > left + 14 && px < right - 14;
    if (!free || gaps.some(gap => Math.abs(gap.x - px) < 11)) continue;
    last = px;
    out.push({x: px, text: label(tick)});
  }
  return out;
}

export function drawAxis(pen: Pen, scene: Scene, at: Layout): void {
  const {palette} = scene, gaps = gapsInSight(scene, at), grid: number[] = [];
  for (const {x, text} of ticks(at, gaps)) {
    grid.push(x, 21, x, scene.height - 4);
    pen.text(text, x, 10, kLabel, {fill: palette['ink-3']});
  }
  pen.lines(grid, {stroke: palette.line});
  drawGaps(pen, scene, at, gaps);
}

interface GapAt {
  x: number;
  start: number;
  end: number;
}
// Those that are a part of what is seen that one would notice. A long run has tens of thousands, and this
// is asked for each moment: only those in sight are looked at.
function gapsInSight({axis: {gaps}}: Scene, at: Layout): GapAt[] {
  const from = at.time(at.left), to = at.time(at.right), least = (to - from) * kNoticed, out: GapAt[] = [];
  let low = -1, high = gaps.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (gaps[middle].end <= from) low = middle;
    else high = middle;
  }
  for (let i = high; i < gaps.length && gaps[i].start < to; ++i) {
    const {start, end} = gaps[i], x = end - start > least ? (at.x(start) + at.x(end)) / 2 : at.left;
    if (x > at.left && x < at.right) out.push({x, start, end});
  }
  return out;
}

function drawGaps(pen: Pen, scene: Scene, at: Layout, gaps: GapAt[]): void {
  const {palette} = scene, line = [at.left, 20.5];
  let free = at.left - 20;
  for (const {x, start, end} of gaps) {
    line.push(x - 6, 20.5, x - 3, 17, x, 24, x + 3, 17, x + 6, 20.5);
    const text = `${label(Math.round((end - start) / kMs) * kMs)} idle`;
    const half = pen.measure(text, kQuiet) / 2, middle = Math.max(x, at.left + half + 5);
    if (middle - half < free || middle + half > at.right) continue;
    free = middle + half + 24;
    pen.text(text, middle, 33, kQuiet, {fill: palette['ink-3']});
  }
  pen.strip([...line, at.right, 20.5], {stroke: palette['line-2']});
}

// The flag over the present moment; says where it begins and ends.
export function drawNow(pen: Pen, scene: Scene, at: Layout, time: number): void {
  const {palette} = scene, x = at.x(time), text = seconds(time), type: Type = {size: 11.5, weight: 600};
  if (x < at.left - 2 || x > at.right + 2) return;
  const width = pen.measure(text, type) + 14;
  const begin = Math.max(at.left, Math.min(at.right - width + 4, x - width / 2));
  for (const tick of ticks(at, gapsInSight(scene, at))) { // no label stands half behind it
    const half = pen.measure(tick.text, kLabel) / 2 + 2;
    if (tick.x + half > begin && tick.x - half < begin + width)
      pen.box(tick.x - half, 0, 2 * half, 17, 0, {fill: palette.bg});
  }
  pen.lines([x, 22, x, scene.height - 2], {stroke: palette.ink, width: 1.5});
  pen.box(begin, 1, width, 19, 5, {fill: palette.ink});
  pen.text(text, begin + 7, 11, type, {fill: palette.bg});
}
