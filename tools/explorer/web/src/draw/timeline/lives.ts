// Each node's life: a line, a dashed bar while it is undecided, a full one while it leads, dots while it
// is down; bands where the network is cut.
import type {Span} from '../../model/lanes';
import {toneName} from '../palette';
import type {Pen} from '../pen';
import type {Layout, Scene} from './scene';

export function drawLives(pen: Pen, scene: Scene, at: Layout): void {
  for (const name of scene.rows)
    for (const span of scene.lanes.get(name) ?? []) {
      const x0 = at.x(span.start), x1 = at.x(span.end);
      if (x1 >= at.left && x0 <= at.right) drawSpan(pen, scene, at, span, at.y(name)!, x0, x1);
    }
}

function drawSpan(pen: Pen, scene: Scene, at: Layout, span: Span, y: number, x0: number, x1: number): void {
  const {palette, near} = scene, alpha = near ? 0.22 : 1, {look} = span;
  const half = Math.min(8, at.row * 0.4);
  if (!look) {
    pen.lines([x0 + 8, y, x1 - 5, y], {stroke: palette['line-2'], width: 1.5, dash: [1.5, 5], alpha});
    return;
  }
  const tone = palette[toneName(look.tone)], width = Math.max(3, x1 - x0);
  if (look.shape === 'line')
    return pen.lines([x0, y, x1, y], {stroke: tone, width: 2, alpha: alpha * 0.55});
  if (look.shape === 'dashed')
    return pen.box(x0 + 1, y - half + 1, Math.max(3, width - 2), 2 * half - 2, 4,
      {stroke: tone, width: 1.6, dash: [4, 3], alpha});
  pen.box(x0, y - half, width, 2 * half, 4, {fill: tone, alpha});
  const begin = Math.max(x0, at.left), type = {size: 11.5, weight: 600}, room = x1 - begin - 16;
  const text = [look.label, look.short].find(t => t && pen.measure(t, type) < room);
  if (text && !near && half > 6) pen.text(text, begin + 8, y + 0.5, type, {fill: palette['on-tone']});
}

// Crashes, restarts and cuts, from the story; they stay sharp at every zoom.
export function drawFaults(pen: Pen, scene: Scene, at: Layout): void {
  const {palette} = scene;
  for (const moment of scene.run.story) {
    const y = moment.node === undefined ? undefined : at.y(moment.node), x = at.x(moment.time_ns);
    if (y === undefined || moment.step === 0 || x < at.left - 5 || x > at.right + 5) continue;
    if (moment.kind === 'crash')
      pen.lines([x - 4, y - 4, x + 4, y + 4, x + 4, y - 4, x - 4, y + 4], {stroke: palette.fault, width: 2.4});
    if (moment.kind === 'start')
      pen.dot(x, y, 4.5, {fill: palette.bg, stroke: palette['ink-2'], width: 1.8});
  }
}
