// Draws the servers' states (state_samples.h) at the selected moment: a table for each kind of
// server, with a column for each server and a row for each field or item of a collection.
/**
 * @typedef {ReturnType<JSON['parse']>} Json
 * @typedef {{at: [number, number], next: number, changes: [number, boolean, (string | number[])[]][]}} Sample
 * @typedef {{up: boolean, text: string}} Server
 * @typedef {{path: string, field: string, item?: string, values: Json[]}} Field
 * @typedef {{now: string, before: string, initial: string}} Cell
 * @typedef {Field & {cells: Cell[], changed: boolean, differs: boolean, named: boolean}} Row
 * @typedef {{collection: string, prefix: string, member: string, first: number, offset: string}} ItemName
 * @typedef {{has: string, main: RegExp, routine: RegExp, items: ItemName[], words: [string, string][]}} Layout
 */

/** @type {{nodes: string[], samples: Sample[], of_programs?: boolean}} */
const {nodes, samples, of_programs: ofPrograms} = JSON.parse(document.getElementById('ordain-states').textContent);
/** @type {{moment: number[], subjects: RegExp[], steps: {to: number[], node: string, text: string}[]}} */
let selection;  // from pages.js
const SMALL_STATE = 16, MOST_ITEMS = 8, MOST_ROWS = 2000, SHORT = 44, LONGEST = 160;
const FIRST_LIVENESS_KEY = 2 ** 40, LIVENESS_KEYS = 2 ** 24;  // liveness_keys.h

// What the protocols declare (state_layout.h). A server needs no layout; see chosen().
/** @type {Layout[]} */
const LAYOUTS = JSON.parse(document.getElementById('ordain-layouts').textContent).map((/** @type {Json} */ layout) =>
  ({...layout, main: new RegExp(layout.main), routine: new RegExp(`(${layout.routine || '^'})$`)}));

// ---- Values as text ----

/** @type {(value: Json) => boolean} */
const isNested = value => typeof value === 'object' && value !== null;
/** @type {(value: Json) => boolean} */
const isBlank = value => (isNested(value) ? Object.values(value).every(isBlank) : !value || value === 'none');
// A protocol's JSON has a map as a list of pairs.
/** @type {(list: Json[]) => boolean} */
const isMap = list => !ofPrograms && list.every(item => Array.isArray(item) && item.length === 2) &&
  new Set(list.map(([key]) => JSON.stringify(key))).size === list.length;

// A program writes its maps and its records as objects. Only the former are shown in part.
/** @type {(value: Json) => boolean} */
const isKeyedByData = value => Object.keys(value).every(key => /[^a-z_]/i.test(key)) && Object.keys(value).length > 0;

// Abbreviates hashes and names the liveness check's keys, as the printer in value_text.h does.
/** @type {(text: string) => string} */
const withShortNumbers = text => text.replace(/\d{16,}/g, digits => `#${digits.slice(0, 4)}`)
  .replace(/(?:k|(?<=key=|\[))(\d+)/g, (whole, digits) => {
    const index = digits - FIRST_LIVENESS_KEY;
    return index >= 0 && index < LIVENESS_KEYS ? `check${index}` : whole;
  });

/** @type {(value: Json, isInner?: boolean) => string} */
function textOf(value, isInner = false) {
  if (value === undefined) return '';
  if (ofPrograms && value === '') return '""';
  if (!isNested(value)) return String(value ?? 'none').replace(/\p{Cc}+/gu, ' ');
  if (Array.isArray(value)) {
    const items = isMap(value) ? value.map(([key, item]) => `${textOf(key, true)}: ${textOf(item, true)}`) :
      value.map(item => textOf(item, true));
    return `[${items.join(', ')}]`;
  }
  const members = Object.entries(value);
  if (ofPrograms) return `{${members.map(([key, member]) => `${key}: ${textOf(member, true)}`).join(', ')}}`;
  const text = members.filter(([, member]) => !isBlank(member) || (member === 0 && members.length <= 4))
    .map(([key, member]) => (member === true ? key : `${key}=${textOf(member, true)}`)).join(' ');
  return isInner || !text ? `{${text}}` : text;
}

// Keeps the digits of numbers that a double cannot hold.
/** @type {(text: string) => Json} */
const parse = text => JSON.parse(text.replace(/"(?:[^"\\]|\\.)*"|-?\d{16,}/g, word => (word[0] === '"' ? word : `"${word}"`)));

// A program's variables replace what its facts imply.
/** @type {(state: Json) => Json} */
function programState(state) {
  if (!state) return state;
  const {variables, timers} = state;
  const implied = {...state, initialized: undefined, last_log_lines: undefined, timers: undefined};
  return {...isNested(variables) ? variables : implied, '(timers)': timers};
}

/** @type {Server[][]} */
const snapshots = [];
for (const {changes} of samples) {
  const servers = [...snapshots.at(-1) ?? []];
  for (const [node, up, delta] of changes) {
    const pieces = (servers[node]?.text ?? '').split(',');
    const parts = delta.flatMap(part => (typeof part === 'string' ? part : pieces.slice(part[0], part[0] + part[1])));
    servers[node] = {up, text: parts.join(',')};
  }
  snapshots.push(servers);
}

// ---- Rows ----

/** @type {(name: ItemName, item: Json, key: Json, position: number, state: Json) => string} */
function itemName({prefix, member, first, offset}, item, key, position, state) {
  const skipped = offset.split('.').reduce((value, step) => value?.[step], state) ?? 0;
  const id = item?.[member] ?? key ?? skipped + first + position;
  return typeof id === 'number' ? prefix + id : textOf(id);
}

// Splits the same field of several states into rows, so that equal keys and positions line up.
/** @type {(field: Field, states: Json[], layout?: Layout) => Field[]} */
function split({path, field, item, values}, states, layout) {
  const nested = values.filter(isNested), name = layout?.items.find(({collection}) => collection === field.split('.').at(-1));
  const isList = nested.some(value => Array.isArray(value) || (ofPrograms && path && isKeyedByData(value)));
  const whole = [{path: path || 'state', field, item, values}];
  if (nested.length === 0 || values.some(value => value && !isNested(value))) return whole;
  const hasMainPart = !layout?.main.test(field) && nested.some(value =>
    Object.keys(value).some(key => layout?.main.test(`${field}.${key}`)));
  const isShort = nested.every(value => textOf(value).length <= SHORT);
  const isItem = path.endsWith(']') || (layout && isList && !name && !nested.flat().some(isNested));
  if (path && !hasMainPart && (isItem || (isShort && !(name && isList)))) return whole;
  const parts = values.map((value, column) => {
    if (!Array.isArray(value)) return new Map(Object.entries(value ?? {}));
    const hasKeys = isMap(value);
    return new Map(value.map((each, i) => {
      const [key, part] = hasKeys ? each : [undefined, each];
      return [name ? itemName(name, part, key, i, states[column]) : textOf(hasKeys ? key : i), part];
    }));
  });
  const keys = [...new Set(parts.flatMap(part => [...part.keys()]))];
  if (isList) keys.sort(new Intl.Collator('en', {numeric: true}).compare);
  return keys.flatMap(key => split({
    path: isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`,
    field: isList ? field : `${field}${field && '.'}${key}`,
    item: isList ? key : item,
    values: parts.map(part => part.get(key)),
  }, states, layout));
}

/** @type {(row: Field, cells: Cell[]) => boolean} */
function isNamed({path, item}, cells) {
  return selection.subjects.some(name => name.test(withShortNumbers(path)) ||
    (item === undefined && cells.some(({now}) => now.length <= SHORT && name.test(now))));
}

// `states` has the current, the previous and the initial state of each server.
/** @type {(states: Json[], layout?: Layout) => Row[]} */
function rowsOf(states, layout) {
  return split({path: '', field: '', values: states}, states, layout).map(row => {
    if (layout) for (const [pattern, words] of layout.words) row.path = row.path.replace(new RegExp(pattern), words);
    const texts = row.values.map(value => textOf(value).replace(`txn=${row.item} `, ''));
    const cells = Array.from({length: texts.length / 3},
                             (_, i) => ({now: texts[3 * i], before: texts[3 * i + 1], initial: texts[3 * i + 2]}));
    return {...row, cells, changed: cells.some(cell => cell.now !== cell.before),
            differs: cells.some(cell => cell.now !== cells[0].now), named: isNamed(row, cells)};
  }).filter(row => row.cells.some(cell => cell.now || cell.before));
}

/** @type {(row: Row, layout?: Layout) => boolean} */
function matters(row, layout) {
  if (!layout) return row.named || row.changed || row.differs;
  if (!layout.main.test(row.field)) return (row.named || row.changed) && !layout.routine.test(row.field);
  return !row.field.endsWith('self') && (row.path.endsWith(']') || !isBlank(row.values));
}

// Shows a small state whole. Otherwise it prefers the fields in which the servers differ, as
// state_excerpts() in step_fields.h does, and fills up with those that have changed since the start.
/** @type {(rows: Row[], layout?: Layout) => Row[]} */
function chosen(rows, layout) {
  if (ofPrograms || rows.length <= SMALL_STATE) return rows;
  const main = rows.filter(row => matters(row, layout));
  const others = rows.filter(row => !main.includes(row) && !layout?.routine.test(row.field));
  const spare = [...others.filter(row => row.differs),
                 ...others.filter(row => !layout && row.cells.some(cell => cell.now !== cell.initial))];
  const shown = new Set([...main, ...spare.slice(0, Math.max(SMALL_STATE - main.length, 0))]);
  return rows.filter(row => shown.has(row));
}

// Of a long collection, keeps the named items and their neighbours, the changed ones, the first gap,
// the first at which the servers differ, and the last.
/** @type {(items: Row[]) => Row[]} */
function excerpt(items) {
  const differs = items.findIndex(row => new Set(row.cells.map(cell => cell.now).filter(Boolean)).size > 1);
  const gap = items.findIndex(row => row.cells.some(cell => cell.now === 'none'));
  const ranked = [...items.filter(row => row.named).slice(0, MOST_ITEMS - 2), ...items.filter(row => row.changed),
                  ...items.filter((_, i) => items[i - 1]?.named || items[i + 1]?.named || i === differs),
                  ...gap < 0 ? [] : items.slice(Math.max(gap - 1, 0), gap + 2),
                  ...items.toReversed()];
  return [...new Set(ranked)].slice(0, MOST_ITEMS);
}

// ---- Tables ----

/** @type {(parent: Element, tag: string, properties?: object) => HTMLElement} */
const add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));

/** @type {(body: Element, row: Row, ups: boolean[], showsAll: boolean) => void} */
function drawRow(body, row, ups, showsAll) {
  const numbers = new Set(row.cells.map(({now, before}) => `${now} ${before}`).join().match(/\d{16,}/g));
  const wouldLookEqual = new Set([...numbers].map(withShortNumbers)).size < numbers.size;
  /** @type {(text: string) => string} */
  const fitted = whole => {
    const text = showsAll || wouldLookEqual ? whole : withShortNumbers(whole);
    return text.length > LONGEST && !showsAll ? `${text.slice(0, LONGEST)}…` : text || '–';
  };
  const line = add(body, 'tr', {className: row.named ? 'named' : ''});
  add(line, 'th', {scope: 'row', textContent: `${row.named ? '▶ ' : ''}${withShortNumbers(row.path)}`});
  row.cells.forEach(({now, before}, i) => {
    const cell = add(line, 'td', {textContent: fitted(now), className: ups[i] ? '' : 'down'});
    if (now === before) return;
    cell.classList.add('changed');
    add(cell, 'i', {textContent: before ? ` (was ${fitted(before)})` : ' (new)'});
  });
}

/** @type {(box: Element, servers: {name: string, up: boolean, states: Json[]}[], showsAll: boolean) => void} */
function drawTable(box, servers, showsAll) {
  const states = servers.flatMap(server => server.states);
  const layout = LAYOUTS.find(({has}) => states[0]?.[has] !== undefined);
  /** @type {(row: Row) => boolean} */
  const isOwnName = row => row.cells.every(({now, initial}, i) => now === servers[i].name && now === initial);
  const all = rowsOf(states, layout), rows = showsAll ? all : chosen(all.filter(row => !isOwnName(row)), layout);
  if (rows.length === 0) return;
  const table = add(box, 'table'), head = add(add(table, 'thead'), 'tr'), body = add(table, 'tbody');
  for (const textContent of ['field', ...servers.map(({name, up}) => (up ? name : `${name} (down)`))]) {
    add(head, 'th', {scope: 'col', textContent});
  }
  const leading = ofPrograms ? rows.filter(row => row.differs) : [];
  for (const field of new Set([...leading, ...rows].map(row => row.field))) {
    const items = rows.filter(row => row.field === field);
    const shown = new Set(showsAll || all.length <= SMALL_STATE ? items.slice(-MOST_ROWS) : excerpt(items));
    for (const row of items) if (shown.has(row)) drawRow(body, row, servers.map(({up}) => up), showsAll);
    if (shown.size === items.length) continue;
    add(add(body, 'tr'), 'td', {className: 'more', colSpan: servers.length + 1,
                                textContent: `(${shown.size} of ${items.length} items)`});
  }
}

const section = document.getElementById('state'), tools = add(section, 'div', {className: 'bar'});
add(tools, 'h2', {textContent: 'State'});
const caption = add(tools, 'i'), toggle = add(tools, 'button', {textContent: 'All fields', ariaPressed: 'false'});
const box = add(section, 'div', {className: 'card', tabIndex: 0, role: 'group', ariaLabel: 'State'});
add(section, 'p', {className: 'key', textContent: '▶ marks what may bear on the violation, and a frame what this step changed. ' +
  'A server that is down shows its last state.' + (ofPrograms ? '' : ' Empty parts of a value are omitted.')});

function draw() {
  const [selectedEvent] = selection.moment;
  const index = samples.findLastIndex(sample => sample.at[0] <= selectedEvent), {at, next} = samples[index];
  // A program's handler may go on after a sync, in a further sample. The last one fails there.
  const step = selection.steps.findLast(({to}, i, all) => to[0] < next &&
    (to[0] >= at[0] || (ofPrograms && (to[1] === at[1] || i === all.length - 1))));
  const ends = [Math.min(step?.to[0] ?? at[0], at[0]), at[0]];
  const previous = ends.map(end => samples.findIndex(sample => sample.next === end)).find(i => i >= 0) ?? index;
  caption.textContent = `at ${(Math.floor(at[1] / 1e6) / 1e3).toFixed(3)}s, after ` +
    (step ? `“${step.text.split(':')[0]}”` : `trace event ${next - 1}`) +
    (selectedEvent >= next && index < samples.length - 1 ? '; the page has no state for the selected moment' : '');
  const servers = nodes.map((name, node) => {
    const states = [index, previous, 0].map(i => parse(snapshots[i][node].text));
    if (ofPrograms) return {name, up: snapshots[index][node].up, states: states.map(programState), kind: ''};
    return {name, up: snapshots[index][node].up, states, kind: `${name.replace(/[^.]*$/, '')} ${Object.keys(states[0] ?? {})}`};
  });
  const known = servers.filter(server => server.states[0] !== null);
  box.replaceChildren();
  for (const kind of new Set([...known.filter(server => server.name === step?.node), ...known].map(server => server.kind))) {
    drawTable(box, known.filter(server => server.kind === kind), toggle.ariaPressed === 'true');
  }
  for (const {name} of servers.filter(server => !known.includes(server))) {
    add(box, 'p', {className: 'note', textContent: `The state of ${name} is too large for this page.`});
  }
  if (!box.firstChild) add(box, 'p', {className: 'note', textContent: 'No field has changed since the start.'});
  // The lists below must not move when one of their lines is selected.
  box.style.height ||= `${Math.max(box.offsetHeight + 1, 100)}px`;
}

toggle.onclick = () => {
  toggle.ariaPressed = String(toggle.ariaPressed !== 'true');
  box.style.height = '';
  draw();
};
addEventListener('moment', event => {
  selection = /** @type {CustomEvent} */ (event).detail;
  draw();
});
