// Splits servers' states into the rows of a table, and chooses those that matter.
import {isBlank, isKeyedByData, isMap, isNested, leftOut, omittedBy, textOf, withShortNumbers} from './values.js';
/**
 * @typedef {import('./values.js').Json} Json
 * @typedef {{path: string, field: string, item?: string, size?: number, values: Json[]}} Field  `size` counts omitted items too.
 * @typedef {{now: string, before: string, initial: string}} Cell
 * @typedef {Field & {cells: Cell[], changed: boolean, differs: boolean, named: boolean}} Row
 * @typedef {{collection: string, prefix: string, member: string, first: number, offset: string}} ItemName
 * @typedef {{has: string, main: RegExp, routine: RegExp, items: ItemName[], words: [string, string][]}} Layout
 * @typedef {{layout?: Layout, isProgram?: boolean, subjects?: RegExp[]}} Context  A layout is declared in state_layout.h.
 */

export const SMALL_STATE = 16;  // rows
const MOST_ITEMS = 8, SHORT = 44;

/** @type {(name: ItemName, item: Json, key: Json, position: number, state: Json) => string} */
function itemName({prefix, member, first, offset}, item, key, position, state) {
  const skipped = offset.split('.').reduce((value, step) => value?.[step], state) ?? 0;
  const id = item?.[member] ?? key ?? skipped + first + position;
  return typeof id === 'number' ? prefix + id : textOf(id);
}

// Splits the same field of several states into rows, so that equal keys and positions line up.
/** @type {(field: Field, states: Json[], context: Context) => Field[]} */
function split({path, field, item, size, values}, states, context) {
  const {layout, isProgram} = context;
  const nested = values.filter(isNested), name = layout?.items.find(({collection}) => collection === field.split('.').at(-1));
  const isCut = isProgram && path && nested.some(value => Object.entries(value).some(omittedBy));
  const isList = isCut || nested.some(value => Array.isArray(value) || (isProgram && path && isKeyedByData(value)));
  const whole = [{path: path || 'state', field, item, size, values}];
  if (nested.length === 0 || values.some(value => value && !isNested(value))) return whole;
  const hasMainPart = !layout?.main.test(field) && nested.some(value =>
    Object.keys(value).some(key => layout?.main.test(`${field}.${key}`)));
  const isShort = nested.every(value => textOf(value, isProgram).length <= SHORT);
  const isItem = path.endsWith(']') || (layout && isList && !name && !nested.flat().some(isNested));
  if (path && !hasMainPart && (isItem || (isShort && !(name && isList)))) return whole;
  const parts = values.map((value, column) => {
    if (!Array.isArray(value)) return new Map(Object.entries(value ?? {}));
    const before = leftOut(value), items = before ? value.slice(1) : value, hasKeys = isMap(items, isProgram);
    return new Map(items.map((each, i) => {
      const [key, part] = hasKeys ? each : [undefined, each];
      return [name ? itemName(name, part, key, i, states[column]) : textOf(hasKeys ? key : before + i), part];
    }));
  });
  const sizes = isCut ? parts.map(part => [...part].reduce((sum, member) => sum + (omittedBy(member) || 1), 0)) : [];
  if (isCut) for (const part of parts) for (const [key] of [...part].filter(omittedBy)) part.delete(key);
  const keys = [...new Set(parts.flatMap(part => [...part.keys()]))];
  if (isList) keys.sort(new Intl.Collator('en', {numeric: true}).compare);
  return keys.flatMap(key => split({
    path: isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`,
    field: isList ? field : `${field}${field && '.'}${key}`,
    item: isList ? key : item,
    size: Math.max(0, ...sizes.filter((_, column) => column % 3 === 0)),
    values: parts.map(part => part.get(key)),
  }, states, context));
}

/** @type {(row: Field, cells: Cell[], subjects: RegExp[]) => boolean} */
function isNamed({path, item}, cells, subjects) {
  return subjects.some(name => name.test(withShortNumbers(path)) ||
    (item === undefined && cells.some(({now}) => now.length <= SHORT && name.test(now))));
}

// `states` has the current, the previous and the initial state of each server.
/** @type {(states: Json[], context: Context) => Row[]} */
export function rowsOf(states, context) {
  const {layout, isProgram, subjects = []} = context;
  return split({path: '', field: '', values: states}, states, context).map(row => {
    if (layout) for (const [pattern, words] of layout.words) row.path = row.path.replace(new RegExp(pattern), words);
    const texts = row.values.map(value => textOf(value, isProgram).replace(`txn=${row.item} `, ''));
    const cells = Array.from({length: texts.length / 3},
                             (_, i) => ({now: texts[3 * i], before: texts[3 * i + 1], initial: texts[3 * i + 2]}));
    return {...row, cells, changed: cells.some(cell => cell.now !== cell.before),
            differs: cells.some(cell => cell.now !== cells[0].now), named: isNamed(row, cells, subjects)};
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
export function chosen(rows, layout) {
  if (rows.length <= SMALL_STATE) return rows;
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
export function excerpt(items) {
  const differs = items.findIndex(row => new Set(row.cells.map(cell => cell.now).filter(Boolean)).size > 1);
  const gap = items.findIndex(row => row.cells.some(cell => cell.now === 'none'));
  const ranked = [...items.filter(row => row.named).slice(0, MOST_ITEMS - 2), ...items.filter(row => row.changed),
                  ...items.filter((_, i) => items[i - 1]?.named || items[i + 1]?.named || i === differs),
                  ...gap < 0 ? [] : items.slice(Math.max(gap - 1, 0), gap + 2),
                  ...[...items].reverse()];
  return [...new Set(ranked)].slice(0, MOST_ITEMS);
}
