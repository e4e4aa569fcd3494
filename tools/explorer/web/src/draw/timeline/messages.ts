// Messages as lines from sender to receiver. Near enough, those that matter say what they are; what is
// lost ends in a cross at who missed it.
import {toneName} from '../palette';
import type {MessageLook} from '../../model/family';
import type {Pen} from '../pen';
import {kSmall, marksOf, textInk} from '../shapes';
import type {Layout, Scene} from './scene';

const kNear = 44; // pixels that a usual message takes when shapes fit in
const kApart = 22; // pixels between the shapes of messages that arrive together
const kRoomyRow = 30; // pixels; in lower rows, a line keeps less distance from its nodes
const kMostDetailed = 8000; // events in sight, beyond which payloads are not asked for

export interface Flight {
  message: number; // the event of its sending
  x0: number;
  y0: number;
  x1: number;
  y1: number;
}

export function* flightsIn(scene: Scene, at: Layout): Generator<Flight> {
  const {run, rows} = scene, {columns, flights} = run, [first, last] = at.events();
  if (!rows.length) return;
  const seen = new Set<number>();
  const flight = (message: number): Flight | null => {
    const from = run.name(columns.node[message]), to = run.name(columns.peer[message]);
    const y0 = at.y(from), y1 = at.y(to);
    if (y0 === undefined || y1 === undefined) return null;
    const end = Math.min(flights.endOf(message), run.end);
    return {message, x0: at.x(columns.time[message]), y0, x1: at.x(end), y1};
  };
  const early = first > 0 ? flights.during(columns.time[first - 1], columns.step[first - 1]) : [];
  for (const message of early) seen.add(message);
  for (let i = first; i <= last; ++i) if (flights.isMessage(i)) seen.add(i);
  for (const message of seen) {
    const found = flight(message);
    if (found) yield found;
  }
}

export function drawMessages(pen: Pen, scene: Scene, at: Layout): void {
  const [first, last] = at.events(), detailed = last - first < kMostDetailed;
  if (detailed) scene.details.want(first, last);
  const marks: [Flight, MessageLook, string][] = [];
  for (const flight of flightsIn(scene, at)) {
    const event = detailed ? scene.details.get(flight.message) : undefined;
    const look = event && scene.family.message(event);
    const tone = scene.palette[toneName(look?.tone ?? toneAt(scene, flight.message))];
    const inside = drawLine(pen, scene, flight, tone, look?.loud ?? false, at.row);
    const shown = at.reach > kNear && look?.loud && inside && !scene.run.flights.isLost(flight.message);
    if (shown) marks.push([flight, look, tone]);
  }
  for (const [i, [flight, look, tone]] of marks.entries()) {
    const same = marks.slice(0, i).filter(([{x1, y0, y1}]) =>
      Math.abs(x1 - flight.x1) < kApart / 2 && y1 === flight.y1 && y0 > y1 === flight.y0 > flight.y1);
    drawMark(pen, scene, flight, look, tone, kApart * same.length);
  }
}

// The colour in which its sender was drawn as it sent.
function toneAt({run, lanes}: Scene, message: number): number {
  const spans = lanes.get(run.name(run.columns.node[message])) ?? [], time = run.columns.time[message];
  let low = 0, high = spans.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (spans[middle].start <= time) low = middle;
    else high = middle;
  }
  return spans[low]?.look?.tone ?? 0;
}

function drawLine(pen: Pen, scene: Scene, flight: Flight, tone: string, loud: boolean, row: number): boolean {
  const {run, near, palette} = scene, {message, x0, x1} = flight, {step, pair} = run.columns;
  const chosen = scene.chosen === message, lost = run.flights.isLost(message);
  const inside = !near || near.all.has(step[message]);
  const main = !!near && near.chain.has(step[message]) && near.chain.has(step[pair[message]]);
  const away = Math.sign(flight.y1 - flight.y0) * Math.min(1, (row / kRoomyRow) ** 2), y0 = flight.y0 + away * 8, y1 = flight.y1 - away * (lost ? 9 : 6);
  const strong = chosen || main;
  const alpha = strong ? 1 : !inside ? 0.06 : near ? 0.5 : lost ? 0.3 : loud ? 0.85 : 0.25;
  pen.lines([x0, y0, x1, y1], {stroke: chosen ? palette.ink : tone, width: strong ? 2.4 : loud ? 1.5 : 1, alpha});
  if (lost) {
    const z = loud ? 3.6 : 2.4, cross = [x1 - z, y1 - z, x1 + z, y1 + z, x1 + z, y1 - z, x1 - z, y1 + z];
    pen.lines(cross, {stroke: palette.fault, width: loud ? 2 : 1.3, alpha: inside ? (loud ? 0.95 : 0.5) : 0.1});
  } else if (inside && (loud || near)) {
    pen.dot(x1, y1, strong ? 3.4 : 2.2, {fill: chosen ? palette.ink : tone, alpha});
  }
  return inside;
}

// On its line, beside the receiver's, and so far `back` from there.
function drawMark(pen: Pen, {palette}: Scene, flight: Flight, look: MessageLook, tone: string, back: number): void {
  const ink = {tone, on: palette['on-tone'], bg: palette.bg, fault: palette.fault}, {x0, y0, x1, y1} = flight;
  const share = Math.min(0.85, 15 / Math.abs(y1 - y0) + back / Math.hypot(x1 - x0, y1 - y0));
  const x = x1 + (x0 - x1) * share, y = y1 + (y0 - y1) * share, scale = kSmall.has(look.shape) ? 1 : 0.82;
  for (const {d, fill, stroke, width} of marksOf(look.shape))
    pen.path(d, x, y, scale, {fill: fill && ink[fill], stroke: stroke && ink[stroke], width});
  if (look.text)
    pen.text(look.text, x, y + 0.5, {size: look.text.length > 2 ? 9 : 11, weight: 700, align: 'center'},
      {fill: ink[textInk(look.shape)]});
}
