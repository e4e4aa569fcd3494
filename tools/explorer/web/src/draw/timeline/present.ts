// What moves with the present moment: its line, names and roles, the pale future, numbered moments.
import {inGroup} from '../../model/changes';
import {badges} from '../../model/counterexample';
import type {Explorer} from '../../model/explorer.svelte';
import {inSentence} from '../../model/story';
import {toneName} from '../palette';
import type {NodeLook} from '../../model/family';
import type {Pen} from '../pen';
import {drawNow} from './axis';
import {kTop, type Layout, type Scene} from './scene';

export function drawPresent(pen: Pen, scene: Scene, at: Layout, explorer: Explorer): void {
  const {palette} = scene, {focus, hidden} = explorer, x = at.x(focus.time);
  if (!scene.near) {
    const from = Math.max(at.left - 1, x);
    if (from < at.right + 15)
      pen.box(from, hidden ? 0 : kTop - 6, at.right + 15 - from, scene.height, 0, {fill: palette.bg, alpha: hidden ? 1 : 0.62});
  }
  for (const node of focus.at!.nodes) {
    const y = at.y(node.node);
    if (y !== undefined) drawName(pen, scene, at, node.node, y, explorer.look(node), node.up, focus.step);
  }
  if (scene.mark !== undefined) {
    const parting = at.x(scene.mark);
    if (parting > at.left && parting < at.right)
      pen.lines([parting, 22, parting, scene.height], {stroke: palette.ink, width: 1.5, dash: [2, 5]});
  }
  drawNow(pen, scene, at, focus.time);
  const here = focus.run!.nodeOf(focus.step), y = here === undefined ? undefined : at.y(here);
  if (y !== undefined && focus.run!.timeOf(focus.step) === focus.time && x >= at.left - 2 && x <= at.right + 2)
    pen.dot(x, y, 5.5, {fill: palette.bg, stroke: palette.ink, width: 2.2});
  drawMoments(pen, scene, at, explorer);
}

function drawName(
  pen: Pen, {palette, run}: Scene, at: Layout, name: string, y: number, look: NodeLook | null, up: boolean,
  step: number,
): void {
  drawGlyph(pen, palette[toneName(look?.tone ?? 0)], palette.fault, y, look, up);
  const size = Math.min(13.5, at.row * 0.8), type = {size, weight: 620};
  const said = inGroup(name), width = pen.measure(said, type);
  pen.text(said, 24, y + 0.5, type, {fill: palette.ink});
  const role = up ? inSentence(look?.role) : run.whyDown(name, step), small = {size: Math.min(12.5, size)};
  const room = at.left - 24 - width - 14;
  if (!at.small && pen.measure(role, small) < room)
    pen.text(role, 24 + width + 7, y + 0.5, small, {fill: up ? palette['ink-2'] : palette.fault});
}

function drawGlyph(pen: Pen, tone: string, fault: string, y: number, look: NodeLook | null, up: boolean): void {
  const x = 9;
  if (!up) return pen.lines([x - 4, y - 4, x + 4, y + 4, x + 4, y - 4, x - 4, y + 4], {stroke: fault, width: 1.8});
  if (look?.shape === 'full') {
    pen.dot(x, y, 4.3, {fill: tone});
    return pen.dot(x, y, 7, {stroke: tone, width: 1.5});
  }
  const dash = look?.shape === 'dashed' ? [2.8, 2.1] : undefined;
  pen.dot(x, y, 6.2, {stroke: tone, width: 1.7, dash});
}

// The few events that matter for a violation, numbered as in the panel.
function drawMoments(pen: Pen, {palette}: Scene, at: Layout, {focus, hidden}: Explorer): void {
  for (const moment of badges(focus.run!, focus.step)) {
    const x = at.x(moment.time_ns), row = moment.node === undefined ? undefined : at.y(moment.node);
    const reached = moment.step <= focus.step;
    if (x < at.left || x > at.right + 2 || (hidden && !reached)) continue;
    const y = (row ?? kTop + at.row / 2) - at.row / 2 + 2, ink = moment.late ? palette.fault : reached ? palette.ink : palette['line-2'];
    pen.dot(x, y, 8.5, {fill: reached ? ink : palette.bg, stroke: reached ? palette.bg : ink, width: 1.5});
    pen.text(moment.label, x, y + 0.5, {size: 11, weight: 700, align: 'center'},
      {fill: reached ? palette.bg : palette['ink-2']});
  }
}
