// The strips of one transaction: a row for each site, what it is in as a bar, messages behind them,
// above it what was forced to disk, below it how long it holds its locks.
import type {Pen} from '../../draw/pen';
import {drawCuts} from '../../draw/timeline/cuts';
import type {Layout, Scene} from '../../draw/timeline/scene';
import {drawBar, drawCross, drawDown, type BarLook} from '../picture/bars';
import type {Fields} from '../family';
import {type Down, type Part, type Phase, phaseAt, type Transaction} from './transactions';

export const kCommit = 1, kAbort = 3; // colour is the outcome

export interface Look {
  bar?: BarLook; // absent: a line
  tone: 't0' | 't1' | 't3';
  texts: string[];
}
export const kLooks: {[phase in Phase]: Look} = {
  works: {tone: 't0', texts: []},
  asks: {tone: 't0', texts: []},
  read: {bar: 'outlined', tone: 't0', texts: ['read-only']},
  uncertain: {bar: 'dashed', tone: 't0', texts: ['uncertain']},
  blocked: {bar: 'hatched', tone: 't0', texts: ['blocked: cannot decide', 'blocked']},
  terminates: {bar: 'dashed', tone: 't0', texts: ['runs the termination protocol', 'termination']},
  prepared: {bar: 'outlined', tone: 't1', texts: ['pre-committed', 'pre-commit']},
  'leans to abort': {bar: 'outlined', tone: 't3', texts: ['pre-aborted', 'pre-abort']},
  committed: {bar: 'full', tone: 't1', texts: ['committed']},
  aborted: {bar: 'full', tone: 't3', texts: ['aborted']},
};

export function drawStrips(pen: Pen, scene: Scene, at: Layout, txn: Transaction, downs: Down[]): void {
  drawCuts(pen, scene, at, 0);
  drawMessages(pen, scene, at, txn);
  for (const part of txn.parts) {
    const y = at.y(part.site)!;
    const off = downs.filter(d => d.site === part.site && d.end > txn.begin);
    drawPart(pen, scene, at, part, y, off);
    drawLock(pen, scene, at, part, y);
    for (const {start, end} of off) drawDown(pen, scene.palette, at.x(start), at.x(end), y, end < scene.run.end);
    for (const time of part.forced)
      pen.box(at.x(time) - 3.5, y - 17, 7, 7, 1.5, {fill: scene.palette.ink, stroke: scene.palette.bg});
  }
  if (txn.torn !== undefined) drawTorn(pen, scene, at, txn);
}

function drawPart(pen: Pen, {palette, run}: Scene, at: Layout, part: Part, y: number, downs: Down[]): void {
  const first = part.stretches[0]?.start ?? 0;
  const last = part.stretches.at(-1);
  if (first > 0) pen.lines([at.left, y, at.x(first), y], {stroke: palette.line, width: 2});
  for (const stretch of part.stretches) {
    const {phase, start, end} = stretch, {bar, tone, texts} = kLooks[phase], x0 = at.x(start);
    // How it ends has room to be read.
    const until = (time: number) => (time === run.end && stretch === last ? at.right + 15 : at.x(time));
    if (!bar) pen.lines([x0, y, until(end), y], {stroke: palette.arc, width: 2});
    // While it is down a site shows no state; what is on its disk comes back with it.
    else for (const [a, b] of without(start, end, downs))
      drawBar(pen, palette, at.left, {x0: at.x(a), x1: until(b), y, look: bar, tone: palette[tone], texts});
  }
}
function without(start: number, end: number, downs: Down[]): [number, number][] {
  let out: [number, number][] = [[start, end]];
  for (const down of downs)
    out = out.flatMap(([a, b]) => ([[a, Math.min(b, down.start)], [Math.max(a, down.end), b]] as [number, number][])
      .filter(([from, to]) => to > from));
  return out;
}

function drawLock(pen: Pen, {palette}: Scene, at: Layout, {locked}: Part, y: number): void {
  if (!locked || locked.end <= locked.start) return;
  const x = at.x(locked.start), to = at.x(locked.end), ink = palette['ink-2'];
  pen.lines([x + 7, y + 15.5, Math.max(to, x + 8), y + 15.5], {stroke: ink, width: 1.5});
  pen.box(x - 4, y + 13, 8, 6, 1.5, {fill: ink});
  pen.path('M-2.4 0V-1.8A2.4 2.4 0 0 1 2.4 -1.8V0', x, y + 13, 1, {stroke: ink, width: 1.4});
}

// Those messages whose payload names the transaction.
const kMost = 8000; // events; a transaction that waits for longer shows how it began
const kAsks = new Set(['Prepare', 'VoteRequest', 'Inquiry', 'StateRequest', 'Claim', 'PreDecision', 'Proposal']);
const kQuiet = new Set(['Probe', 'Acknowledged', 'Execute', 'Executed', 'RollBack']);

export function* messagesOf({run}: Pick<Scene, 'run'>, txn: Transaction) {
  const {details} = run, first = txn.events[0], last = Math.min(txn.events[1], first + kMost);
  details.want(first, last);
  for (let i = first; i <= last; ++i) {
    if (!run.flights.isMessage(i)) continue;
    const event = details.get(i), payload = event?.payload as Fields | undefined;
    if (Number(payload?.txn) === txn.id && event!.type !== 'Probe') yield event!;
  }
}

function drawMessages(pen: Pen, scene: Scene, at: Layout, txn: Transaction): void {
  const {run, palette} = scene;
  for (const {event, node, peer, type = '', payload, time_ns} of messagesOf(scene, txn)) {
    const from = at.y(node!), to = at.y(peer!), p = payload as Fields;
    if (from === undefined || to === undefined || from === to) continue;
    const way = to > from ? 1 : -1, lost = run.flights.isLost(event);
    const x1 = at.x(Math.min(run.flights.endOf(event), run.end)), y1 = to - way * 12;
    const tone = p.outcome === 'commit' ? palette.t1 : p.outcome === 'abort' ? palette.t3 : palette['ink-2'];
    const alpha = kQuiet.has(type) ? 0.25 : 0.75;
    pen.lines([at.x(time_ns), from + way * 9, x1, y1], {stroke: tone, width: 1.4, alpha});
    if (lost) drawCross(pen, palette, x1, y1, 3.5);
    else if (kAsks.has(type)) pen.path('M0 -5.5L5.5 0L0 5.5L-5.5 0Z', x1, y1, 1, {fill: palette.bg, stroke: tone, width: 1.5});
    else if (type === 'VoteCast') pen.path('M0 -5.5L5.5 0L0 5.5L-5.5 0Z', x1, y1, 1, {fill: tone, stroke: palette.bg});
  }
}

// One has committed and another aborted: a sign between their rows.
function drawTorn(pen: Pen, {palette}: Scene, at: Layout, {parts, torn}: Transaction): void {
  const ends = (['commit', 'abort'] as const).map(outcome => parts.find(p => p.outcome === outcome)!.site);
  const [y0, y1] = ends.map(site => at.y(site)!).sort((a, b) => a - b), x = Math.min(at.x(torn!) + 40, at.right - 10);
  const middle = (y0 + y1) / 2;
  pen.lines([x, y0 + 11, x, y1 - 11], {stroke: palette.fault, width: 1.8});
  pen.dot(x, middle, 9.5, {fill: palette.bg, stroke: palette.fault, width: 1.8});
  pen.text('\u2260', x, middle + 0.5, {size: 14, weight: 700, align: 'center'}, {fill: palette.fault});
}

export function drawSites(
  pen: Pen, {palette, run}: Scene, at: Layout, txn: Transaction, downs: Down[], time: number, named = (site: string) => site,
): void {
  for (const part of txn.parts) {
    const y = at.y(part.site)!, phase = phaseAt(part, time), look = phase && kLooks[phase];
    const tone = palette[look?.tone ?? 't0'];
    const name = named(part.site), bare = at.small && name !== part.site; // no room for a sign
    if (bare) {
      pen.text(name, 2, y + 0.5, {size: 12.5, weight: 620}, {fill: palette.ink});
      continue;
    }
    if (downs.some(d => d.site === part.site && d.start <= time && (time < d.end || d.end === run.end)))
      drawCross(pen, palette, 9, y, 4);
    else if (look?.bar === 'full') pen.dot(9, y, 6, {fill: tone});
    else pen.dot(9, y, 5.7, {stroke: tone, width: 1.8, dash: look?.bar === 'dashed' || look?.bar === 'hatched' ? [2.6, 2] : undefined});
    pen.text(name, 24, y + 0.5, {size: 13.5, weight: 620}, {fill: palette.ink});
    if (part.site === txn.coordinator && !at.small)
      pen.text('coordinator', 24 + pen.measure(name, {size: 13.5, weight: 620}) + 7, y + 0.5, {size: 12}, {fill: palette['ink-2']});
  }
}
