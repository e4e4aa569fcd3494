// The message diagram with logical clocks. Each event is a box with its clock: filled in the past of
// the selected event, outlined in its future, and round and dashed if the two are concurrent.
import {seconds} from '../../model/changes';
import {type LogicalEvent, type Relation, relation} from '../../model/logical/clocks';
import type {Palette} from '../../ui/theme.svelte';
import type {Pen, Style, Type} from '../pen';
import {type Grid, kAxis} from './logical_grid';

export interface LogicalScene {
  grid: Grid;
  palette: Palette;
  step: number; // the current one
  selected?: LogicalEvent;
}

const kInks = {selected: 'ink', past: 't1', future: 't3', concurrent: 'ink-2'} as const;
const relationIn = ({selected}: LogicalScene, event: LogicalEvent): Relation => (selected ? relation(event, selected) : 'future');
const smallType = ({font}: Grid): Type => ({size: font * 0.8, align: 'center'});

export function drawLogicalTime(pen: Pen, scene: LogicalScene): void {
  const {grid, palette} = scene, {diagram} = grid, events = grid.events();
  for (const node of diagram.rows) {
    const y = grid.y(node);
    pen.text(diagram.run.name(node), 2, y, {size: grid.font, weight: 620}, {fill: palette.ink});
    pen.lines([grid.left, y, grid.width, y], {stroke: palette['line-2'], width: 1.5});
  }
  pen.within(grid.left, 0, grid.width - grid.left, grid.height, () => {
    drawTimes(pen, scene);
    const receives = new Set(events.flatMap(event => (event.send ? [event] : (event.receives ?? []))));
    for (const receive of receives) if (diagram.shows(receive)) drawMessage(pen, scene, receive.send!, receive);
    for (const event of events) drawUndelivered(pen, scene, event);
    for (const event of events) drawCaption(pen, scene, event);
    for (const event of events) drawEvent(pen, scene, event);
  });
}

// A time stands above its first column. The bar below the times ends at the current step.
function drawTimes(pen: Pen, {grid, palette, step}: LogicalScene): void {
  const {diagram} = grid, type = smallType(grid), end = Math.min(diagram.columns, grid.first + grid.span);
  for (let column = Math.ceil(grid.first), shown = ''; column < end; ++column) {
    const text = seconds(diagram.clocks.times[column]);
    if (text !== shown) pen.text(text, grid.x(column), kAxis / 2 - 1, type, {fill: palette['ink-2']});
    shown = text;
  }
  const now = Math.min(grid.width, grid.x(diagram.columnsUntil(step) - 0.5));
  if (now > grid.left) pen.lines([grid.left, kAxis - 1, now, kAxis - 1], {stroke: palette.arc, width: 2});
}

// Messages leave and enter a box at its corners, so that they stay clear of the boxes in its row.
function corner(grid: Grid, event: LogicalEvent, side: 1 | -1, towards: number): [number, number] {
  const y = grid.y(event.node), way = Math.sign(grid.y(towards) - y);
  return [grid.x(event.column) + side * (grid.halfWidth(event) + 1), y + way * grid.halfHeight * 0.7];
}

// A message is emphasised if it is on a path to or from the selected event.
function drawMessage(pen: Pen, scene: LogicalScene, send: LogicalEvent, receive: LogicalEvent): void {
  const {grid, palette} = scene;
  const leadsTo = ['past', 'selected'].includes(relationIn(scene, receive));
  const leadsFrom = ['future', 'selected'].includes(relationIn(scene, send));
  const ink = palette[leadsTo ? kInks.past : leadsFrom ? kInks.future : 'ink-3'];
  const [x0, y0] = corner(grid, send, 1, receive.node), [x1, y1] = corner(grid, receive, -1, send.node);
  drawArrow(pen, [x0, y0, x1, y1], grid.font * 0.6, {stroke: ink, width: leadsTo || leadsFrom ? 2 : 1.2});
}

function drawArrow(pen: Pen, [x0, y0, x1, y1]: number[], head: number, style: Style): void {
  const angle = Math.atan2(y0 - y1, x0 - x1);
  const barb = (turn: number) => [x1 + head * Math.cos(angle + turn), y1 + head * Math.sin(angle + turn)];
  pen.lines([x0, y0, x1, y1], style);
  pen.strip([...barb(-0.4), x1, y1, ...barb(0.4)], {fill: style.stroke});
}

// A lost message ends in a cross before its receiver's row. One in flight ends after the last column.
function drawUndelivered(pen: Pen, {grid, palette}: LogicalScene, send: LogicalEvent): void {
  const {diagram} = grid, {flights, columns: {pair, peer, step}} = diagram.run;
  for (const message of send.messages ?? []) {
    if (!diagram.rows.includes(peer[message])) continue;
    if (send.receives!.some(receive => pair[receive.number] === message && diagram.shows(receive))) continue;
    const [x0, y0] = corner(grid, send, 1, peer[message]);
    const row = grid.y(peer[message]), y = row - Math.sign(row - y0) * grid.halfHeight;
    if (flights.isLost(message) && step[pair[message]] <= diagram.lastStep) {
      const x = x0 + grid.font;
      pen.lines([x0, y0, x, y], {stroke: palette.fault, alpha: 0.6});
      pen.lines([x - 3, y - 3, x + 3, y + 3, x + 3, y - 3, x - 3, y + 3], {stroke: palette.fault, width: 2});
    } else {
      const x = Math.min(grid.x(diagram.columns - 0.1), 2 * grid.width);
      drawArrow(pen, [x0, y0, x, y], grid.font * 0.6, {stroke: palette['ink-3'], width: 1.2, dash: [2, 4]});
    }
  }
}

function drawCaption(pen: Pen, {grid, palette}: LogicalScene, event: LogicalEvent): void {
  const {diagram} = grid, type = smallType(grid);
  const crowded = [event.previous, diagram.next(event)]
    .some(other => other && Math.abs(other.column - event.column) === 1 && diagram.caption(other));
  const room = grid.pitch * (crowded || event.column === 0 ? 1 : 2) - 4;
  let text = diagram.caption(event);
  while (text.length > 2 && pen.measure(text, type) > room) text = `${text.slice(0, -2)}…`;
  if (!text) return;
  const x = grid.x(event.column), y = grid.y(event.node) - grid.halfHeight - type.size * 0.75, width = pen.measure(text, type);
  pen.box(x - width / 2, y - type.size / 2, width, type.size, 2, {fill: palette.bg, alpha: 0.75});
  pen.text(text, x, y, type, {fill: event.kind === 'crash' ? palette.fault : palette['ink-2']});
}

function drawEvent(pen: Pen, scene: LogicalScene, event: LogicalEvent): void {
  const {grid, palette} = scene, is = relationIn(scene, event), ink = palette[kInks[is]];
  const x = grid.x(event.column), y = grid.y(event.node), filled = is === 'past' || is === 'selected';
  const box = (margin: number, round: number, style: Style) => {
    const dx = grid.halfWidth(event) + margin, dy = grid.halfHeight + margin;
    pen.box(x - dx, y - dy, 2 * dx, 2 * dy, round, style);
  };
  if (is === 'selected') box(3, 6, {stroke: ink, width: 2});
  if (filled) box(0, 3, {fill: ink});
  else if (is === 'future') box(0, 3, {fill: palette.bg, stroke: ink, width: 2.5});
  else box(0, grid.halfHeight, {fill: palette.bg, stroke: ink, width: 1.4, dash: [3, 4]});
  pen.text(grid.diagram.label(event), x, y + 1, {size: grid.font, weight: 560, align: 'center'}, {fill: filled ? palette.bg : palette.ink});
}
