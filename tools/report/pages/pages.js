// Draws the timeline of a run's page from its lists (run_page.cc), and keeps the timeline and the
// lists at the same moment. A moment is [event number, time in nanoseconds].
/**
 * @typedef {HTMLElementTagNameMap} Tags
 * @typedef {[number, number]} Moment
 * @typedef {Record<string, string>} Subject
 * @typedef {{x: number, y: number, width: number}} Box
 * @typedef {{from: Moment, to: Moment, kind: string, text: string, outcome?: string, level?: number}} Period
 * @typedef {Period & {nodes: string[]}} Span
 * @typedef {Period & {row: HTMLElement, node: string, peer?: string, answered?: Moment, witness: boolean}} Item
 * @typedef {{x: (at: Moment) => number, width: number, ticks: Moment[], labelled: Set<Item>}} Axis
 * @typedef {Axis & {steps: Item[], arrows: Item[]}} View
 */

/** @type {(id: string) => HTMLElement} */
const byId = id => document.getElementById(id);
/** @type {{servers: string[], end: Moment, failure?: Moment, subjects: Subject[], spans: Span[], events: Span[]}} */
const run = JSON.parse(byId('ordain-run')?.textContent ?? 'null');
const LANE = 44, ROW = 26, TOP = 26, MARGIN = 24, MOST_ROWS = 6;
/** @type {(kind: string) => string} */
const roleNames = kind => [...new Set(run?.spans.filter(span => span.kind === kind).map(span => span.text))].join(' or ');
const LEGEND = {leader: roleNames('leader'), role: roleNames('role'), task: 'assigned task',
                down: 'down', network: 'network fault', fault: 'other fault',
                ok: 'operation ok', failed: 'failed', indeterminate: 'outcome unknown',
                cause: 'leads to the violation', witness: 'shows the violation'};
/** @type {(ns: number) => string} */
const seconds = ns => `${(Math.floor(ns / 1e6) / 1e3).toFixed(3)}s`;
/** @type {(text: string, most: number) => string} */
const cut = (text, most) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);
/** @type {(i: number) => string} */
const letter = i => String.fromCharCode(65 + i);
const ruler = document.createElement('canvas').getContext('2d');
ruler.font = `600 12px ${getComputedStyle(document.body).fontFamily}`;
/** @type {(text: string) => number} */
const widthOf = text => ruler.measureText(text).width;

/** @type {<K extends keyof Tags>(parent: Element, tag: K, properties: Partial<Tags[K]>) => Tags[K]} */
function add(parent, tag, properties) {
  return parent.appendChild(Object.assign(document.createElement(tag), properties));
}

/** @type {(parent: Element, tag: string, attributes: object, text?: string) => SVGElement} */
function shape(parent, tag, attributes, text) {
  const made = parent.appendChild(document.createElementNS('http://www.w3.org/2000/svg', tag));
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  if (text) (tag === 'text' ? made : shape(made, 'title', {})).textContent = text;
  return made;
}

/** @type {(id: string) => Item[]} */
function itemsOf(id) {
  return [...byId(id)?.querySelectorAll('li') ?? []].filter(row => row.dataset.at).map(row => {
    const {at, from = at, node = row.querySelector('b')?.textContent, peer, answered} = row.dataset;
    const [kind, outcome] = row.classList;
    return {row, node, peer, kind, outcome, witness: row.classList.contains('witness'),
            from: JSON.parse(`[${from}]`), to: JSON.parse(`[${at}]`), answered: answered && JSON.parse(`[${answered}]`),
            text: row.querySelector('p')?.firstChild.textContent.trim() ?? ''};
  });
}

// Returns the name that a subject (evidence_subjects.h) has in sentences and tables, such as "t28",
// "index 5" or "partition 0 of stage 1". Only a plain number needs the name of its field.
/** @type {(subject: Subject) => string} */
function nameOf(subject) {
  if (subject.task) return `${subject.kind ?? ''} task ${subject.task}`.trim();
  return Object.entries(subject).map(([field, value]) => (/^\d+$/.test(value) ? `${field} ${value}` : value)).join(' of ');
}

/** @type {(subject: Subject) => RegExp} */
function patternOf(subject) {
  const name = nameOf(subject).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(' ', '[ =]');
  return new RegExp(`(?<!\\w)${subject.key ? name.replace(/^k(?=\d)/, '(k|key[ =])') : name}(?!\\w)`);
}

const subjects = run?.subjects.map(patternOf) ?? [];

// In a long run, the few lines about the violation's transaction, key or slot are hard to find.
function listMentions() {
  const LONG_LOG = 150, MOST = 20, log = itemsOf('log');
  const subject = run?.subjects.find(({txn, key, slot}) => txn ?? key ?? slot);
  if (!subject || log.length < LONG_LOG) return;
  const pattern = patternOf(subject);
  const matches = log.filter(item => pattern.test(item.text)).reverse();
  const distinct = [...new Map(matches.map(item => [`${item.node} ${item.peer} ${item.outcome} ${item.text}`, item])).values()];
  if (distinct.length === 0) return;
  const card = Object.assign(document.createElement('section'), {className: 'card mentions'});
  document.querySelector('.panes').before(card);
  add(card, 'h2', {textContent: `The log's last lines about ${nameOf(subject)}, without repetitions`});
  add(card, 'ol', {id: 'mentions', className: 'moments', tabIndex: 0})
    .append(...distinct.sort((a, b) => a.to[0] - b.to[0]).slice(-MOST).map(item => item.row.cloneNode(true)));
  for (const {firstChild: text} of card.querySelectorAll('p')) text.textContent = `${cut(text.textContent, 120)} `;
}

listMentions();
const lists = Object.fromEntries(['faults', 'witnesses', 'mentions', 'steps', 'log'].map(id => [id, itemsOf(id)]));
const operations = lists.log.filter(item => item.kind === 'operation');
const messages = lists.log.filter(item => item.kind === 'message');
/** @type {(...kinds: string[]) => Span[]} */
const spansOf = (...kinds) => run?.spans.filter(span => kinds.includes(span.kind)) ?? [];
const faults = spansOf('down', 'network', 'fault'), tasks = spansOf('task');
const roles = spansOf('leader', tasks.length > 0 ? 'task' : 'role');  // a worker's tasks replace its role
const witnesses = operations.filter(item => item.witness);
/** @type {(item: Item) => string} */
const labelOf = item => cut(item.text, 36);
/** @type {Moment} */
let selected;
/** @type {View & {box: Element, left: number, lanes: Map<string, number>, taken: Box[],
 *                 back: Element, cursor: Element, front: Element}} */
let chart;

// ---- The axis ----

// Gives each of the moments some room, and each labelled operation the room for its label. Other
// moments lie between their neighbours, in proportion to time.
/** @type {(moments: Moment[], labelled: Item[], least: number, gap: number) => Axis} */
function eventAxis(moments, labelled, least, gap) {
  const causes = new Set([...lists.steps, ...lists.faults, ...messages].map(item => item.to[0]));
  const knots = [...new Map([...moments, [0, 0], run.end])].sort((a, b) => a[0] - b[0]);
  const ends = new Map(labelled.map(item => [item.to[0], item]));
  const places = new Map();
  let last = -gap, lastTime;
  for (const [event, time] of knots) {
    const item = ends.get(event), start = places.get(item?.from[0]);
    if (time !== lastTime || causes.has(event) || event === run.end[0]) last += gap;
    if (start !== undefined) last = Math.max(last, start + widthOf(labelOf(item)) + 12);
    lastTime = time;
    places.set(event, last);
  }
  const width = Math.max(least, last + 2 * MARGIN);
  /** @type {(i: number) => number} */
  const place = i => MARGIN + places.get(knots[i][0]) * (width - 2 * MARGIN) / (last || 1);
  /** @type {Axis['x']} */
  const x = ([event, time]) => {
    const i = knots.findLastIndex(knot => knot[0] <= event);
    if (i === knots.length - 1) return place(i);
    const share = (time - knots[i][1]) / (knots[i + 1][1] - knots[i][1] || 1);
    return place(i) + Math.min(Math.max(share, 0), 1) * (place(i + 1) - place(i));
  };
  return {x, width, ticks: knots, labelled: new Set(labelled)};
}

/** @type {(items: Period[]) => Moment[]} */
const endsOf = items => items.flatMap(item => [item.from, item.to]);
/** @type {Record<string, (width: number) => View>} */
const VIEWS = {
  'Key moments'(width) {
    const all = lists.steps.filter(step => step.kind !== 'idle');
    const steps = messages.length === 0 ? [] :
      all.filter(step => all.length <= 40 || step.kind !== 'minor');
    const spans = faults.filter(span => faults.length <= 12 ||
      lists.faults.some(fault => fault.to[0] === span.from[0]));
    const leaders = roles.filter(role => role.kind === 'leader').slice(-6);
    const moments = endsOf([...witnesses, ...steps, ...spans, ...leaders, ...lists.witnesses, ...lists.faults,
                            ...tasks.length <= 12 ? tasks : []]);
    const lost = messages.filter(item => item.outcome !== 'ok').slice(0, 8);
    const events = new Set(steps.map(step => step.to[0]));
    /** @type {(message: Item) => boolean} */
    const isKey = message => events.has(message.to[0]) || lost.includes(message) ||
      (message.outcome === 'ok' && lists.witnesses.some(item => item.node === message.node && item.to[1] === message.to[1]));
    return {...eventAxis([...moments, run.failure ?? run.end], witnesses, width, 22), steps,
            arrows: messages.length <= 80 ? messages : messages.filter(isKey)};
  },
  'Every event'(width) {
    const moments = [...endsOf([...operations, ...lists.steps, ...run.spans]),
                     ...messages.map(item => item.to)];
    return {...eventAxis(moments, operations, width, messages.length ? 44 : 12), arrows: messages,
            steps: messages.length ? lists.steps : []};
  },
  'To scale'(width) {
    const end = run.end[1] || 1, power = 10 ** Math.floor(Math.log10(end / 2));
    return {x: ([, time]) => MARGIN + time / end * (width - 2 * MARGIN), width, steps: [], arrows: [],
            ticks: Array.from({length: end / power + 1}, (_, i) => [0, i * power]),
            labelled: new Set()};
  },
};

// ---- The lanes ----

// Gives overlapping items different rows, and returns the number of rows.
/** @type {(items: Period[]) => number} */
function stack(items) {
  /** @type {number[]} */
  const ends = [];
  for (const item of items.sort((a, b) => a.from[0] - b.from[0])) {
    const free = ends.findIndex(end => end <= item.from[0]);
    item.level = free < 0 ? Math.min(ends.length, MOST_ROWS - 1) : free;
    ends[item.level] = (item.outcome === 'invoke' ? run.end : item.to)[0];
  }
  return ends.length;
}

function layLanes() {
  const others = [...operations, ...messages, ...lists.witnesses].flatMap(item => [item.node, item.peer]);
  const names = [...new Set(others)].filter(Boolean)
    .sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
  const networkRows = stack(run.spans.filter(span => span.kind === 'network'));
  const lanes = new Map();
  let height = TOP + networkRows * ROW;
  // Without messages, as in a calculation of placements, a server may take no part at all.
  const active = new Set([...names, ...lists.log.map(item => item.node), ...faults.flatMap(span => span.nodes)]);
  const servers = run.servers.filter(name => messages.length + operations.length > 0 || active.has(name));
  for (const name of new Set([...servers, ...names])) {
    lanes.set(name, height + LANE / 2 + 4);
    const bars = [...operations.filter(item => item.node === name), ...roles.filter(role => role.nodes[0] === name)];
    height += LANE + ROW * Math.max(stack(bars) - 1, 0);
  }
  return {lanes, networkRows, height: height + 18};
}

// Writes a label unless it would cover an earlier one.
/** @type {(text: string, wanted: number, y: number, style: string) => boolean} */
function label(text, wanted, y, style) {
  const width = widthOf(text) * (style === 'small' ? 0.85 : 1);
  const x = Math.max(2, Math.min(wanted, chart.width - width - 2));
  /** @type {(box: Box) => boolean} */
  const covers = box => Math.abs(box.y - y) < 12 && x < box.x + box.width + 6 && box.x < x + width + 6;
  if (chart.taken.some(covers)) return false;
  chart.taken.push({x, y, width});
  shape(chart.front, 'text', {x, y, class: `halo ${style}`}, text);
  return true;
}

/** @type {(item: Period, y: number, height: number, style: string, title: string) => Box} */
function bar(item, y, height, style, title) {
  const x = chart.x(item.from);
  const width = Math.max(chart.x(item.outcome === 'invoke' ? run.end : item.to) - x, 2.5);
  shape(chart.back, 'rect', {x, y: y - height / 2, width, height, rx: 3, class: style}, title);
  return {x, y, width};
}

/** @type {(role: Span) => void} */
function drawRole(role) {
  const y = chart.lanes.get(role.nodes[0]) + role.level * ROW, leads = role.kind === 'leader';
  if (!y) return;
  const {x, width} = bar(role, y, role.kind === 'role' ? 3 : 6, role.kind, `${seconds(role.from[1])} to ${seconds(role.to[1])}: ${role.text}`);
  const room = width - widthOf(role.text) * 0.85;
  if (room > 0) [6, room / 2].some(offset => label(role.text, x + offset, y - (role.level ? 7 : 12), leads ? '' : 'small'));
}

/** @type {(event: Span) => void} */
function drawEvent({from, nodes: [node], text}) {
  const x = chart.x(from), y = chart.lanes.get(node);
  if (!y) return;
  shape(chart.back, 'circle', {cx: x, cy: y, r: 3.5, class: 'arrow'}, text);
  if (chart.arrows.length === 0) label(cut(text, 60), x, y + 20, 'small');
}

/** @type {(span: Span) => void} */
function drawSpan(span) {
  const {kind, nodes, text} = span;
  const isNetwork = kind === 'network';
  const lanes = nodes.map(node => chart.lanes.get(node)).filter(Boolean);
  for (const y of lanes) bar(span, y - 4, LANE - 4, `${kind} wash`, text);
  const y = isNetwork ? TOP + ROW * span.level + 20 : lanes[0];
  if (!y) return;
  const {x, width} = bar(span, y, 6, kind, `${seconds(span.from[1])} to ${seconds(span.to[1])}: ${text}`);
  const words = text.startsWith(`${nodes[0]} `) ? text.slice(nodes[0].length + 1) : text;
  const isCrowded = faults.filter(other => other.nodes[0] === nodes[0]).length > 3;
  [70, 40, 24, 12].map(most => cut(words, most)).filter(each => !isCrowded || widthOf(each) < width)
    .some(each => label(each, x + 6, y - 12, ''));
}

/** @type {(message: Item, operation: Item) => boolean} */
const answers = (message, operation) => message.outcome === 'ok' && message.to[1] === operation.to[1] &&
  message.node === operation.node && message.peer === operation.peer;

/** @type {(item: Item) => void} */
function drawOperation(item) {
  const y = chart.lanes.get(item.node) + item.level * ROW, server = chart.lanes.get(item.peer);
  const style = item.witness ? 'witness' : `${item.outcome.replace('invoke', 'indeterminate')} faint`;
  const {x, width} = bar(item, y, 8, style, item.row.textContent);
  const isLabelled = item.witness || chart.labelled.has(item);
  if (isLabelled || width > widthOf(labelOf(item))) {
    label(labelOf(item), x, y - (item.level ? 8 : 12), item.witness ? 'witness' : 'small');
  }
  if (!server || !item.answered || !isLabelled || chart.arrows.some(arrow => answers(arrow, item))) return;
  const cx = chart.x(item.answered);
  shape(chart.back, 'path', {d: `M${cx} ${server}L${x + width} ${y}`, class: style});
  shape(chart.front, 'circle', {cx, cy: server, r: 4.5, class: style}, item.row.textContent);
}

// A message that never arrives is a stub that ends in a cross.
/** @type {(item: Item) => void} */
function drawMessage(item) {
  const x = chart.x(item.from), y = chart.lanes.get(item.peer);
  const dx = chart.x(item.to) - x, dy = chart.lanes.get(item.node) - y, title = item.row.textContent;
  if (dy === 0 || (item.outcome === 'invoke' && item.from[1] === run.end[1])) return;
  if (item.outcome !== 'ok') {
    const d = `M${x} ${y}l${8 + 400 / Math.abs(dy)} ${Math.sign(dy) * 18}m-3 -3l6 6m0 -6l-6 6`;
    shape(chart.back, 'path', {d, class: 'network'}, title);
    return;
  }
  const style = witnesses.some(each => answers(item, each)) ? 'witness' : 'arrow';
  const transform = `translate(${x} ${y})rotate(${Math.atan2(dy, dx) * 180 / Math.PI})`;
  shape(chart.back, 'path', {d: `M0 0H${Math.hypot(dx, dy) - 8}m-6 -3l6 3l-6 3`, transform, class: style}, title);
  const type = cut(item.text.split(' ')[0], 24), share = 1 - LANE / 2 / Math.abs(dy);
  label(type, x + dx * share - widthOf(type) * 0.42, y + dy * share + 3, 'small');
}

/** @type {(item: Item, text: string, style: string) => void} */
function drawPin(item, text, style) {
  // The letters of one step stand side by side.
  const later = !lists.witnesses.includes(item) ? [] : lists.witnesses.filter(other =>
    other.node === item.node && other.to[0] > item.to[0] && chart.x(other.to) - chart.x(item.to) < 9);
  const x = chart.x(item.to) - 15 * later.length;
  const level = operations.find(each => each.to[0] === item.to[0])?.level ?? 0;
  // The start of the run belongs to no node, so its letter stands above the lanes.
  const y = !item.node && lists.witnesses.includes(item) ? TOP + 4 : chart.lanes.get(item.node) + level * ROW;
  if (!y || !text) return;
  const fits = text.length < 3;
  shape(chart.front, 'circle', {cx: x, cy: y, r: fits ? 9 : 4, class: style}, item.text);
  if (fits) shape(chart.front, 'text', {x, y: y + 4, class: 'on', 'text-anchor': 'middle'}, text);
}

/** @type {(box: Element, view: string) => void} */
function drawChart(box, view) {
  const {lanes, networkRows, height} = layLanes();
  const rows = [...lanes, ...networkRows ? [['network', TOP + 18]] : []];
  const left = Math.ceil(Math.max(0, ...rows.map(([name]) => widthOf(cut(name, 16))))) + 22;
  box.replaceChildren();
  const names = shape(box, 'svg', {width: left, height});
  const axis = VIEWS[view](box.clientWidth - left - 1);
  const svg = shape(box, 'svg', {width: axis.width, height});
  chart = {...axis, box, left, lanes, taken: [], back: shape(svg, 'g', {}),
           cursor: shape(svg, 'path', {d: `M0 ${TOP - 4}V${height - 18}`, class: 'cursor'}),
           front: shape(svg, 'g', {})};
  /** @type {(x: number, style: string) => Element} */
  const upright = (x, style) => shape(chart.back, 'path', {d: `M${x} ${TOP - 4}V${height - 18}`, class: style});
  for (const [name, y] of rows) shape(names, 'text', {x: 14, y: y + 4}, cut(name, 16));
  for (const y of lanes.values()) shape(chart.back, 'path', {d: `M0 ${y}H${axis.width}`, class: 'lane'});
  for (const tick of axis.ticks) {
    if (label(seconds(tick[1]), axis.x(tick) - 20, 16, 'small')) upright(axis.x(tick), 'rule');
  }
  if (run.failure) {
    upright(axis.x(run.failure), 'witness dashed');
    label('violation', axis.x(run.failure) - 28, height - 6, 'witness');
  }
  for (const {from} of run.events.filter(event => event.kind === 'phase')) {
    upright(axis.x(from), 'arrow dashed');
    label('faults end', axis.x(from) - 28, height - 6, 'small');
  }
  faults.forEach(drawSpan);
  roles.forEach(drawRole);
  run.events.forEach(drawEvent);
  [...operations].sort((a, b) => Number(b.witness) - Number(a.witness)).forEach(drawOperation);
  axis.arrows.forEach(drawMessage);
  for (const step of axis.steps) drawPin(step, step.row.querySelector('b').textContent, 'arrow');
  lists.witnesses.forEach((item, i) => drawPin(item, letter(i), item.kind === 'cause' ? 'cause' : 'witness'));
  svg.onclick = event => {
    const {x, y} = svg.getBoundingClientRect();
    /** @type {(item: Item) => number} */
    const away = item => Math.abs(axis.x(item.to) + x - event.clientX) +
      Math.abs((lanes.get(item.node) ?? TOP) + y - event.clientY) / 4;
    const [nearest] = [...lists.steps, ...lists.log].map(item => ({by: away(item), to: item.to}))
      .sort((a, b) => a.by - b.by);
    if (nearest) select(nearest.to);
  };
}

// ---- The selected moment ----

/** @type {(items: Item[]) => Item[]} */
const visible = items => items.filter(item => !item.row.hidden);

/** @type {(moment: Moment) => void} */
function select(moment) {
  selected = moment;
  for (const [id, items] of Object.entries(lists)) {
    const list = byId(id), isPane = list?.classList.contains('pane');
    list?.querySelector('[aria-current]')?.removeAttribute('aria-current');
    const row = visible(items).findLast(({to}) => (isPane ? to[0] <= moment[0] : to[0] === moment[0]))?.row;
    row?.setAttribute('aria-current', 'true');
    if (!isPane) continue;
    const top = (row?.offsetTop ?? 0) - list.scrollTop;
    if (top < 0 || top + row?.offsetHeight > list.clientHeight) list.scrollTop += top - list.clientHeight * 0.6;
  }
  const {box, cursor, left} = chart, x = chart.x(moment), room = box.clientWidth - left;
  cursor.setAttribute('transform', `translate(${x})`);
  if (x < box.scrollLeft || x > box.scrollLeft + room) box.scrollLeft = x - room * 0.8;
  byId('moment').textContent = `${seconds(moment[1])}, event ${moment[0]}`;
  dispatchEvent(new CustomEvent('moment', {detail: {moment, subjects, steps: lists.steps}}));  // for state.js
}

/** @type {(target: HTMLElement, items: Item[], back: string, forward: string) => void} */
function moveByKeys(target, items, back, forward) {
  target.onkeydown = event => {
    const shown = visible(items);
    const item = {[back]: shown.findLast(({to}) => to[0] < selected[0]),
                  [forward]: shown.find(({to}) => to[0] > selected[0]),
                  Home: shown[0], End: shown.at(-1)}[event.key];
    if (!item || event.altKey || event.metaKey) return;
    event.preventDefault();
    select(item.to);
  };
}

function setUpTimeline() {
  const section = byId('timeline'), tools = add(section, 'div', {className: 'bar'});
  add(tools, 'h2', {textContent: 'Timeline'});
  add(tools, 'i', {id: 'moment', role: 'status'});
  const box = add(section, 'div', {className: 'chart', tabIndex: 0, role: 'group', ariaLabel: 'Timeline'});
  const legend = add(section, 'p', {className: 'key'});
  let view = '', width = 0;
  /** @type {(name: string) => void} */
  const show = name => {
    [view, width] = [name, innerWidth];
    for (const button of tools.querySelectorAll('button')) button.ariaPressed = String(button.textContent === view);
    drawChart(box, view);
    select(selected);
  };
  for (const name of Object.keys(VIEWS)) add(tools, 'button', {textContent: name, onclick: () => show(name)});
  addEventListener('resize', () => width !== innerWidth && show(view));
  moveByKeys(box, lists.steps.length ? lists.steps : lists.log, 'ArrowLeft', 'ArrowRight');
  // Tasks are best seen to scale, unless most are then too short to see.
  const hasLongTasks = tasks.filter(task => task.to[1] - task.from[1] > run.end[1] / 50).length > tasks.length * 0.75;
  show(run.failure && !hasLongTasks ? 'Key moments' : 'To scale');
  for (const [className, textContent] of Object.entries(LEGEND)) {
    if (!box.querySelector(`rect.${className},circle.${className}`)) continue;
    const entry = add(legend, 'span', {textContent});
    entry.prepend(add(entry, 'b', {className}));
  }
  if (box.querySelector('path.network')) add(legend, 'span', {textContent: '× message not delivered'});
  add(legend, 'span', {textContent: 'Click or use the arrow keys to select a moment; / searches the log.'});
}

function setUpSearch() {
  const tools = byId('log').previousElementSibling;
  const found = add(tools, 'i', {role: 'status'});
  const search = add(tools, 'input', {type: 'search', placeholder: 'Search', ariaLabel: 'Search the log'});
  const menus = /** @type {const} */ (['node', 'kind']).map(name => {
    const menu = add(tools, 'select', {name, ariaLabel: name});
    const values = [...new Set(lists.log.map(item => item[name]))].filter(Boolean).sort();
    menu.append(new Option(`All ${name}s`, ''), ...values.map(value => new Option(value)));
    return {name, menu};
  });
  byId('log').style.setProperty('--name', `${Math.max(0, ...lists.log.map(item => item.node.length))}ch`);
  tools.addEventListener('input', () => {
    const words = search.value.toLowerCase().split(' ');
    for (const item of lists.log) {
      const text = item.row.textContent.toLowerCase();
      item.row.hidden = !words.every(word => text.includes(word)) ||
        menus.some(({name, menu}) => menu.value && item[name] !== menu.value);
    }
    found.textContent = `${visible(lists.log).length} of ${lists.log.length}`;
    select(selected);
  });
  addEventListener('keydown', event => {
    if (event.key !== '/' || event.target === search) return;
    event.preventDefault();
    search.focus();
  });
}

function setUpLists() {
  for (const [id, items] of Object.entries(lists)) {
    if (items.length > 0) moveByKeys(byId(id), items, 'ArrowUp', 'ArrowDown');
    for (const {row, to} of items) row.onclick = () => select(to);
  }
  lists.witnesses.forEach(({row}, i) => row.prepend(add(row, 'span', {className: 'pin', textContent: letter(i)})));
  if (!byId('steps')?.querySelector('.full')) return;
  const button = add(byId('steps').previousElementSibling, 'button', {textContent: 'All details', ariaPressed: 'false'});
  button.onclick = () => {
    button.ariaPressed = String(byId('steps').classList.toggle('detailed'));
    select(selected);
  };
}

// The clipboard's own interface is not available in a sandbox or over plain HTTP.
for (const command of document.querySelectorAll('.command')) {
  const button = add(command, 'button', {textContent: 'Copy'});
  button.onclick = () => {
    getSelection().selectAllChildren(command.querySelector('code'));
    if (document.execCommand('copy')) button.textContent = 'Copied';
  };
}
if (run) {
  selected = run.failure ?? [0, 0];
  setUpLists();
  setUpSearch();
  setUpTimeline();
}
