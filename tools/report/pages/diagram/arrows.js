// Draws the messages: arrows with their names, and the columns of folded ones.
import {cut} from '../markup.js';
import {isDrawn} from './chart.js';
import {PALE} from './frame.js';
import {clockSize} from './marks.js';
import {cross, path, rectangle} from './sheet.js';
/**
 * @typedef {import('./chart.js').Arrow} Arrow
 * @typedef {import('./frame.js').Drawing} Drawing
 * @typedef {'delivered' | 'lost' | 'flying' | 'later'} Fate
 * @typedef {{arrow: Arrow, fate: Fate, x0: number, y0: number, x1: number, y1: number}} Line
 */

const MOST_AVOIDED = 200;  // arrows; among more, a label finds no clear place, and the search is slow
const LONGEST = 22;  // characters of a name
const MOST_FOLDED = 400;  // lines on a scale of time; more would hide everything else

/** @type {(arrow: Arrow, known: number) => Fate} */
function fateOf({event, to, lost}, known) {
  if (event > known) return 'later';
  if (to?.event <= known) return 'delivered';
  return lost?.event <= known ? 'lost' : 'flying';
}

// A message that is lost or in flight ends short of its receiver. One in flight reaches to the present, so that
// a later message can be seen to overtake it.
/** @type {(drawing: Drawing, arrow: Arrow) => Line} */
function lineOf({x, y, axis, frame, now, known}, arrow) {
  const {from, to, lost} = arrow, fate = fateOf(arrow, known.event), step = Math.min(axis.pitch ?? 16, 4 * frame.font);
  const way = Math.sign(arrow.row - from.row), start = x(from, from.row);
  const arrives = to && (fate === 'delivered' || fate === 'later');
  const end = arrives ? x(to, to.row) :
    Math.max(start + step * (fate === 'lost' ? 0.7 : 0.9),
      fate === 'flying' ? x(now) : fate === 'lost' && !axis.pitch ? x(lost) : 0);
  const [dx0, dy0] = from.clock ? clockSize(frame, from) : [0, 0];
  const [dx1, dy1] = !arrives ? [0, Math.min(frame.row * 0.3, frame.font)] : to.clock ? clockSize(frame, to) : [0, 0];
  const x0 = start + dx0, y0 = y(from.row) + way * dy0 * 0.7, x1 = end - dx1, y1 = y(arrow.row) - way * dy1 * 0.7;
  const kept = 1 - (!arrives ? 0 : to.pins ? frame.font * 0.8 : 5) / Math.hypot(x1 - x0, y1 - y0);
  return {arrow, fate, x0, y0, x1: x0 + (x1 - x0) * kept, y1: y0 + (y1 - y0) * kept};
}

/** @type {(drawing: Drawing, line: Line) => void} */
function drawLine({sheet, frame, lookOf}, {arrow, fate, x0, y0, x1, y1}) {
  if (fate === 'later') return void sheet.back.push(path(`M${x0} ${y0}L${x1} ${y1}`, 'ink-3', 1, {opacity: PALE, class: 'later'}));
  const {color = 'ink-2', weight = arrow.folded ? 'faint' : undefined, title = arrow.title ?? arrow.name} = lookOf?.(arrow) ?? {};
  const width = frame.font * (weight === 'strong' ? 0.17 : 0.085), opacity = weight === 'faint' ? PALE : undefined;
  const dashes = fate === 'flying' ? '5 5' : undefined;
  sheet.back.push(path(`M${x0} ${y0}L${x1} ${y1}`, color, width, {opacity, 'stroke-dasharray': dashes, class: `arrow ${fate}`}, title));
  if (fate === 'lost') return void sheet.back.push(path(cross(x1, y1, frame.font * 0.26), 'fault', 2, {opacity}, `${title} (lost)`));
  const angle = Math.atan2(y0 - y1, x0 - x1), size = frame.font * (arrow.folded ? 0.35 : 0.6);
  /** @type {(turn: number) => string} */
  const barb = turn => `${x1 + size * Math.cos(angle + turn)} ${y1 + size * Math.sin(angle + turn)}`;
  sheet.back.push({tag: 'path', attributes: {d: `M${barb(-0.38)}L${x1} ${y1}L${barb(0.38)}z`, opacity, class: 'head'}, fill: color});
}

// Returns the lines in sight.
/** @type {(drawing: Drawing) => Line[]} */
export function drawArrows(drawing) {
  const {axis, inSight} = drawing;
  const all = axis.points.flatMap(point => point.sent).filter(arrow => isDrawn(arrow) && !(arrow.folded && axis.pitch))
    .map(arrow => lineOf(drawing, arrow)).filter(({x0, x1}) => inSight(x0, x1));
  const unfolded = all.filter(({arrow}) => !arrow.folded), lines = all.length - unfolded.length > MOST_FOLDED ? unfolded : all;
  for (const line of lines) drawLine(drawing, line);
  const plain = lines.filter(({arrow, fate}) => !arrow.folded && fate !== 'later');
  if (plain.length <= MOST_AVOIDED) drawing.sheet.arrows = plain;
  return lines;
}

// Returns the places where the line passes between two rows, those near its sender first.
/** @type {(drawing: Drawing, line: Line) => [number, number][]} */
function placesOn({y, frame}, {arrow, x0, y0, x1, y1}) {
  const way = Math.sign(arrow.row - arrow.from.row), shift = frame.row > 3.2 * frame.small ? frame.small * 0.6 : 0;
  return Array.from({length: Math.abs(arrow.row - arrow.from.row)}, (_, i) => y(arrow.from.row + way * (i + 0.5)))
    .flatMap(middle => (shift ? [middle - shift, middle + shift] : [middle]))
    .map(at => [x0 + (x1 - x0) * (at - y0) / (y1 - y0), at]);
}

// The messages of one type that leave a column share one name. Each type is named once, and again only
// where the name covers no other arrow.
/** @type {(drawing: Drawing, lines: Line[]) => void} */
export function nameArrows(drawing, lines) {
  const {sheet, frame, axis, lookOf} = drawing;
  /** @type {Map<string, Line[]>} */
  const groups = new Map();
  for (const line of lines) {
    const {arrow, fate, x0} = line, key = `${arrow.name} ${axis.pitch ? arrow.from.column : Math.round(x0 / frame.font / 4)}`;
    if (fate !== 'later' && !arrow.folded && lookOf?.(arrow).weight !== 'faint') groups.set(key, [...groups.get(key) ?? [], line]);
  }
  const all = [...groups.values()];
  /** @type {(group: Line[], isOptional: boolean) => boolean} */
  const name = (group, isOptional) => sheet.label(cut(group[0].arrow.name, LONGEST), group.flatMap(line => placesOn(drawing, line)),
                                                  {size: frame.small, color: 'ink', kind: 'name'}, {own: group, isOptional});
  const named = [...new Set(all.map(([{arrow}]) => arrow.name))].map(type => all.filter(([{arrow}]) => arrow.name === type))
    .map(same => same.find(group => name(group, true)) ?? same.find(group => name(group, false)));
  for (const group of all) if (!named.includes(group)) name(group, true);
}

/** @type {(drawing: Drawing) => void} */
export function drawFolds({sheet, frame, axis, x, known, inSight}) {
  const half = Math.min(frame.small * 0.75, axis.pitch * 0.45), {top, height, small} = frame;
  for (const fold of axis.folds) {
    const arrows = fold.arrows.filter(({event}) => event <= known.event), middle = x(fold), y = (top + height) / 2;
    if (!inSight(middle) || middle - half < frame.left) continue;
    const counted = `${arrows.length} folded`, names = [...new Set(arrows.map(({name}) => name))];
    const whole = `${counted}: ${names.join(', ')}`, title = arrows.length > 0 ? whole : undefined;
    sheet.back.push({...rectangle({left: middle - half, right: middle + half, top, bottom: height}, 'line', {rx: 4, class: 'fold'}), title});
    if (!title || 2 * half < small) continue;
    const text = [whole, `${counted}: ${names[0]}, …`, counted].find(each => frame.measure(each, small) < height - top - 8);
    if (text) sheet.write(text, middle, y, {size: small, color: 'ink-2', title}, {transform: `rotate(-90 ${middle} ${y})`});
    sheet.reserve(middle, y, half - 2, (height - top) / 2);
  }
}
