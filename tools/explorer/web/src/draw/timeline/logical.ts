// The message diagram with logical clocks. Each event is a box with its clock: filled in the past of
// the selected event, outlined in its future, and round and dashed if the two are concurrent.
import {seconds} from '../../model/changes';
import {type LogicalEvent, type Relation, relation} from '../../model/logical/clocks';
import type {Palette} from '../palette';
import type {Pen, Style, Type} from '../pen';
import {type Grid, kAxis} from './logical_grid';

export interface LogicalScene {
  grid: Grid;
  palette: Palette;
  step: number; // the current one
  selected?: LogicalEvent;
}

const kLookBack = 40; // columns, for messages that are still in flight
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
    for (const event of grid.events(kLookBack)) drawUndelivered(pen, scene, event);
    for (const event of events) drawCaption(pen, scene, event);
    for (const event of events) drawEvent(pen, scene, event);
  });
}

// A time stands where its column begins. The bar below the times ends at the current step.
function drawTimes(pen: Pen, {grid, palette, step}: LogicalScene): void {
  const {diagram} = grid, type = smallType(grid), end = Math.min(diagram.columns, grid.first + grid.span);
  for (let column = Math.ceil(grid.first), shown = ''; column < end; ++column) {
    const text = seconds(diagram.clocks.times[column]);
    if (text !== shown) pen.text(text, grid.x(column - 0.5), kAxis / 2 - 3, {...type, align: 'left'}, {fill: palette['ink-2']});
    shown = text;
  }
  const now = Math.min(grid.width, grid.x(diagram.columnsUntil(step) - 0.5));
  if (now > grid.left) pen.lines([grid.left, kAxis - 5, now, kAxis - 5], {stroke: palette.arc, width: 2});
}

// Messages leave and enter a box at its corners, so that they stay clear of the boxes in its row.
function corner(grid: Grid, event: LogicalEvent, side: 1 | -1, towards: number): [number, number] {
  const y = grid.y(event.node), way = Math.sign(grid.y(towards) - y);
  return [grid.x(event.column) + side * (grid.halfWidth(event) + (side < 0 ? 4 : 1)), y + way * grid.halfHeight * 0.7];
}

// A message is emphasised if it is on a path to or from the selected event.
function drawMessage(pen: Pen, scene: LogicalScene, send: LogicalEvent, receive: LogicalEvent): void {
  const {grid, palette} = scene;
  const leadsTo = ['past', 'selected'].includes(relationIn(scene, receive));
  const leadsFrom = ['future', 'selected'].includes(relationIn(scene, send));
  const ink = palette[leadsTo ? kInks.past : leadsFrom ? kInks.future : 'ink-3'];
  const [x0, y0] = corner(grid, send, 1, receive.node), [x1, y1] = corner(grid, receive, -1, send.node);
  drawArrow(pen, grid, [x0, y0, x1, y1], {stroke: ink, width: leadsTo || leadsFrom ? 2 : 1.2});
}

// A shallow arrow bends at both ends, so that it runs between the rows.
function drawArrow(pen: Pen, {font}: Grid, [x0, y0, x1, y1]: number[], style: Style): void {
  const dx = font, dy = Math.sign(y1 - y0) * font * 0.6, shallow = x1 - x0 > 3 * Math.max(dx, Math.abs(y1 - y0));
  const points = [x0, y0, ...(shallow ? [x0 + dx, y0 + dy, x1 - dx, y1 - dy] : [])];
  const angle = Math.atan2(points.at(-1)! - y1, points.at(-2)! - x1), head = font * 0.65;
  const barb = (turn: number) => [x1 + head * Math.cos(angle + turn), y1 + head * Math.sin(angle + turn)];
  pen.strip([...points, x1, y1], style);
  pen.strip([...barb(-0.4), x1, y1, ...barb(0.4)], {fill: style.stroke});
}

// A lost message ends in a cross on its receiver's row. One in flight ends after the last column.
function drawUndelivered(pen: Pen, {grid, palette}: LogicalScene, send: LogicalEvent): void {
  const {diagram} = grid, {flights, columns: {pair, peer, step}} = diagram.run;
  for (const message of send.messages ?? []) {
    if (!diagram.rows.includes(peer[message])) continue;
    if (send.receives!.some(receive => pair[receive.number] === message && diagram.shows(receive))) continue;
    const [x0, y0] = corner(grid, send, 1, peer[message]);
    const y = grid.y(peer[message]);
    if (flights.isLost(message) && step[pair[message]] <= diagram.lastStep) {
      const x = grid.x(send.column + 0.5);
      pen.lines([x0, y0, x, y], {stroke: palette.fault, alpha: 0.6});
      pen.lines([x - 3, y - 3, x + 3, y + 3, x + 3, y - 3, x - 3, y + 3], {stroke: palette.fault, width: 2});
    } else {
      const x = Math.min(grid.x(diagram.columns - 0.1), 2 * grid.width);
      drawArrow(pen, grid, [x0, y0, x, y - Math.sign(y - y0) * grid.halfHeight], {stroke: palette['ink-3'], width: 1.2, dash: [2, 4]});
    }
  }
}

// A caption may reach into a neighbouring column that has none.
function drawCaption(pen: Pen, {grid, palette}: LogicalScene, event: LogicalEvent): void {
  const {diagram} = grid, {column} = event, type = smallType(grid);
  const reach = (other?: LogicalEvent) => (other && Math.abs(other.column - column) === 1 && diagram.caption(other) ? 0.47 : 0.97);
  const left = grid.x(Math.max(-0.5, column - reach(event.previous))), right = grid.x(column + reach(diagram.next(event)));
  let text = diagram.caption(event);
  if (!text) return;
  while (text.length > 2 && pen.measure(text, type) > right - left) text = `${text.slice(0, -2)}…`;
  const width = pen.measure(text, type), y = grid.y(event.node) - grid.halfHeight - type.size * 0.75;
  const x = Math.max(left + width / 2, Math.min(right - width / 2, grid.x(column)));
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
