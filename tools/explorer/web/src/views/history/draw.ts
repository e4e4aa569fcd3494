// Lanes of clients: a box from call to answer, full where it writes and outlined where it reads, and a
// numbered point where it takes effect. On top the value that follows; it tints the lanes, so that what
// was read wrongly stands out.
import type {Pen, Type} from '../../draw/pen';
import type {Layout, Scene} from '../../draw/timeline/scene';
import {toneName} from '../../draw/palette';
import type {Held, Placed} from './order';

const kHalf = 10, kText: Type = {size: 12, weight: 600}, kNumber: Type = {size: 10.5, weight: 700, align: 'center'};

export interface Drawn {
  operations: Placed[];
  values: Held[];
  object: string; // the row of its values
  failing?: Placed;
}

export function drawHistory(pen: Pen, scene: Scene, at: Layout, drawn: Drawn): void {
  drawValues(pen, scene, at, drawn);
  for (const name of scene.rows.slice(drawn.values.length ? 1 : 0))
    pen.lines([at.left, at.y(name)! + 5, at.right, at.y(name)! + 5], {stroke: scene.palette.line});
  for (const placed of drawn.operations) {
    const next = Math.min(...drawn.operations.filter(o => o.row === placed.row && o.start > placed.start).map(o => at.x(o.start)));
    drawOperation(pen, scene, at, placed, placed === drawn.failing, next);
  }
  drawOrder(pen, scene, at, drawn.operations);
  if (drawn.failing) drawPoint(pen, scene, at, drawn.failing, true);
}

function drawValues(pen: Pen, {palette, rows, height}: Scene, at: Layout, {values, object}: Drawn): void {
  const y = at.y(object);
  for (const {value, tone, start, end} of values) {
    const x0 = Math.max(at.left, at.x(start)), x1 = Math.min(at.right, at.x(end)), color = palette[toneName(tone)];
    if (x1 - x0 < 1 || y === undefined) continue;
    if (tone && rows.length > 1) pen.box(x0, y + 18, x1 - x0, height, 0, {fill: color, alpha: 0.08});
    pen.box(x0, y - 9, x1 - x0 - 2, 20, 4, {fill: color});
    const type: Type = {size: 12.5, weight: 700, align: 'center'};
    if (pen.measure(value, type) + 8 < x1 - x0) pen.text(value, (x0 + x1) / 2 - 1, y + 1.5, type, {fill: palette['on-tone']});
  }
}

export function boxOf(at: Layout, {row, start, end}: Placed): {x: number; y: number; width: number} {
  const x = at.x(start);
  return {x, y: at.y(row)! + 5, width: Math.max(5, Math.min(at.right + 15, at.x(end)) - x)};
}

function drawOperation(pen: Pen, scene: Scene, at: Layout, placed: Placed, failing: boolean, next: number): void {
  const {palette} = scene, {x, y, width} = boxOf(at, placed), tone = palette[toneName(placed.tone)];
  const {outcome} = placed.operation, open = outcome === 'indeterminate';
  if (failing) pen.box(x - 4, y - kHalf - 4, width + 8, 2 * kHalf + 8, 9, {stroke: palette.fault, width: 2.2});
  if (placed.writes && outcome === 'ok') pen.box(x, y - kHalf, width, 2 * kHalf, 6, {fill: tone});
  else {
    pen.box(x + 1, y - kHalf + 1, width - 2, 2 * kHalf - 2, 6, {fill: palette.bg});
    pen.box(x + 1, y - kHalf + 1, width - 2, 2 * kHalf - 2, 6, {fill: tone, alpha: open ? 0.05 : 0.14});
    pen.box(x + 1, y - kHalf + 1, width - 2, 2 * kHalf - 2, 6, {stroke: tone, width: 1.7, dash: open ? [4, 3] : undefined});
  }
  const ink = failing ? palette.fault : outcome === 'failed' ? palette['ink-3'] : palette.ink;
  const end = (text: string) => x + pen.measure(text, kText);
  const text = placed.says.find(t => end(t) + 6 < next && (failing || end(t) < scene.width));
  if (text) pen.text(text, x - Math.max(0, end(text) - scene.width + 2), y - kHalf - 8 - (failing ? 3 : 0), kText, {fill: ink});
}

function drawOrder(pen: Pen, scene: Scene, at: Layout, operations: Placed[]): void {
  const order = operations.filter(o => o.point !== undefined).sort((a, b) => a.number! - b.number!);
  const points = order.flatMap(o => [at.x(o.point!), at.y(o.row)! + 5]);
  pen.strip(points, {stroke: scene.palette.ink, width: 1.8, alpha: 0.8});
  for (const placed of order) drawPoint(pen, scene, at, placed, false);
}

function drawPoint(pen: Pen, {palette}: Scene, at: Layout, placed: Placed, failing: boolean): void {
  const {x: from, width} = boxOf(at, placed), y = at.y(placed.row)! + 5;
  const x = failing ? from + width / 2 : at.x(placed.point!), ink = failing ? palette.fault : palette.ink;
  pen.dot(x, y, 8.5, {fill: failing ? palette.bg : ink, stroke: failing ? ink : palette.bg, width: 1.8});
  pen.text(failing ? '?' : String(placed.number), x, y + 0.5, kNumber, {fill: failing ? ink : palette.bg});
}

export function drawClients(pen: Pen, {palette, rows}: Scene, at: Layout, {object, values}: Drawn): void {
  for (const name of rows) {
    const value = values.length > 0 && name === object;
    if (!name.includes(' ')) pen.text(name, 6, at.y(name)! + (value ? 1.5 : 5.5), {size: 13.5, weight: 620}, {fill: palette.ink});
  }
}
