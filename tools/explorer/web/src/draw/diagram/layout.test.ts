// The message diagram's layout, on charts that are written by hand.
import {expect, it} from 'vitest';
import {Columns, eventAxis, viewportFor} from '../../../../../report/pages/diagram/axes.js';
import {type Point, pointAt, receive, send} from '../../../../../report/pages/diagram/chart.js';
import {foldPeriodic} from '../../../../../report/pages/diagram/folding.js';
import {frameFor, rowY} from '../../../../../report/pages/diagram/frame.js';
import {hit, type Layout, layOut} from '../../../../../report/pages/diagram/layout.js';
import {svgOf} from '../../../../../report/pages/diagram/svg.js';
import {roleColors} from '../../../../../report/pages/run_chart.js';

const kRows = ['n1', 'n2', 'n3'];
const measure = (text: string, size: number) => text.length * size * 0.6;

// Writes steps as a protocol would take them. Each takes 10 ms, and has room for ten events.
class Trace {
  readonly points: Point[] = [];

  step(row: number, signature = ''): Point {
    const count = this.points.length;
    this.points.push(pointAt({event: 10 * count, time: 1e7 * count}, row, signature));
    return this.points[count];
  }
  deliver(from: Point, name: string, row: number, report = ''): Point {
    const to = this.step(row, name + report);
    receive(to, send(from, from.event + from.sent.length + 1, name, row));
    return to;
  }
  round(name: string, report = ''): void {
    this.deliver(this.deliver(this.step(0, 'timer'), name, 1, report), `${name}Ok`, 0);
  }
  draw(known = Infinity, width = 600, height = 300): Layout {
    foldPeriodic(this.points);
    const columns = new Columns(this.points), frame = frameFor(kRows, width, height, measure), {count} = columns;
    const now = {event: known, time: this.points.findLast(({event}) => event <= known)!.time};
    const axis = eventAxis(columns, viewportFor({count, since: 0, now: count - 1, room: frame.room, font: frame.font}), frame.room);
    return layOut({chart: {rows: kRows, points: this.points, spans: [], rules: []}, frame, axis, now, known: now});
  }
}

const ofKind = ({shapes}: Layout, kind: string) => shapes.filter(({attributes}) => attributes.class === kind);
const names = (layout: Layout) => ofKind(layout, 'name').map(({text}) => text);

it('folds what repeats, whatever its name, and shows a repetition that has a new effect', () => {
  const trace = new Trace();
  for (let i = 0; i < 20; ++i) trace.round('Work');
  trace.round('Heartbeat');
  trace.round('Work', 'commits entry 2');
  const layout = trace.draw(Infinity, 1400);
  expect(names(layout).sort()).toEqual(['Heartbeat', 'HeartbeatOk', 'Work', 'Work', 'WorkOk', 'WorkOk']);
  expect(ofKind(layout, 'fold').map(({title}) => title)).toEqual(['38 folded: Work, WorkOk']);
  expect(ofKind(layout, 'head')).toHaveLength(6);
});

it('never folds a request or its consequences', () => {
  const trace = new Trace();
  for (let i = 0; i < 4; ++i) trace.deliver(trace.deliver(Object.assign(trace.step(2), {notable: true}), 'Get', 0), 'Value', 2);
  expect(ofKind(trace.draw(), 'arrow delivered')).toHaveLength(8);
});

it('shows a request and its first retry, and folds the further retries', () => {
  const trace = new Trace();
  trace.deliver(Object.assign(trace.step(2, 'operation'), {notable: true}), 'Put', 0);
  for (let i = 0; i < 8; ++i) trace.deliver(trace.step(2, 'timer'), 'Put', 0);
  const layout = trace.draw();
  expect(ofKind(layout, 'arrow delivered')).toHaveLength(2);
  expect(ofKind(layout, 'fold').map(({title}) => title)).toEqual(['7 folded: Put']);
});

it('writes no time over a column whose steps differ in time, and starts a column for a timer', () => {
  const trace = new Trace(), first = trace.step(0);
  for (const row of [1, 2]) trace.deliver(first, 'Ping', row);
  trace.deliver(trace.step(0, 'timer'), 'Status', 1);
  const times = trace.draw(Infinity, 1400).shapes.flatMap(({text}) => (text?.endsWith(' s') ? [text] : []));
  expect(times.sort()).toEqual(['0.000 s', '0.030 s', '0.040 s']);
});

it('shows a message as in flight until it is lost, and nothing of later steps', () => {
  const trace = new Trace();
  send(trace.step(0), 1, 'Vote', 1).lost = {event: 15, time: 1e7};
  Object.assign(trace.step(2), {mark: 'crash', text: 'crashes'});
  trace.round('Later');
  const [before, after] = [trace.draw(5), trace.draw(15)];
  expect([ofKind(before, 'arrow flying').length, ofKind(after, 'arrow lost').length]).toEqual([1, 1]);
  expect(svgOf(before)).not.toMatch(/lost|crash|Later/);
  expect(svgOf(after)).toMatch(/crashes/);
});

it('draws a message in flight past the arrival of one that overtakes it', () => {
  const trace = new Trace();
  send(trace.step(0), 1, 'Slow', 1);
  trace.round('Fast');
  const [slow, fast] = trace.draw(35).lines;
  expect([slow.fate, fast.fate, slow.x1 > fast.x1]).toEqual(['flying', 'delivered', true]);
});

it.each([[355, 240], [595, 400], [1220, 490]])('has legible labels that cover no other at %i x %i', (width, height) => {
  const trace = new Trace();
  for (let i = 0; i < 9; ++i) trace.deliver(trace.deliver(trace.step(i % 3), `RequestVote${i}`, (i + 2) % 3), `Reply${i}`, i % 3);
  const boxes = trace.draw(Infinity, width, height).shapes.filter(({attributes}) => attributes['paint-order']).map(({text, attributes}) =>
    ({x: Number(attributes.x), y: Number(attributes.y), size: Number(attributes['font-size']), half: measure(text!, Number(attributes['font-size'])) / 2}));
  expect(boxes.length).toBeGreaterThan(5);
  expect(boxes.filter(({x, half, size}) => size < 14 || x - half < 0 || x + half > width)).toEqual([]);
  expect(boxes.filter(a => boxes.some(b => a !== b && Math.abs(a.x - b.x) < a.half + b.half && Math.abs(a.y - b.y) < a.size))).toEqual([]);
});

it('draws only the end of a long chart', () => {
  const trace = new Trace();
  for (let i = 0; i < 2000; ++i) trace.round(`M${i}`);
  const layout = trace.draw();
  expect(names(layout)).toContain('M1999');
  expect(layout.shapes.length).toBeLessThan(100);
});

it('finds the step, the arrow or the name under the pointer', () => {
  const trace = new Trace(), to = trace.deliver(trace.step(0), '<Ping>', 2), layout = trace.draw(), {frame, axis} = layout.scene;
  const [{x0, y0, x1, y1}] = layout.lines;
  expect(hit(layout, frame.left + axis.x(to), rowY(frame, 2)).point).toBe(to);
  expect(hit(layout, (x0 + x1) / 2, (y0 + y1) / 2).arrow).toBe(to.received);
  expect(hit(layout, 5, rowY(frame, 1)).row).toBe(1);
  expect(svgOf(layout)).not.toContain('<Ping>');
});

it('gives each of a user’s roles a colour of its own on the failure’s page', () => {
  const at = {event: 0, time: 0}, roles = ['head', 'middle', 'tail'].map(text => ({from: at, to: at, kind: 'role', text}));
  expect([...roles, {...roles[0], kind: 'leader'}].map(roleColors(roles))).toEqual(['t2', 't3', 't4', 't1']);
});
