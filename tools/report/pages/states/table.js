// Writes servers' states side by side, as a table with a row for each field or item of a collection.
// The explorer and the failure's page both use it, with table.css.
import {escaped} from '../markup.js';
import {chosen, excerpt, rowsOf, SMALL_STATE} from './rows.js';
import {withShortNumbers} from './values.js';
/**
 * @typedef {import('./rows.js').Row} Row
 * @typedef {import('./values.js').Json} Json
 * @typedef {{name: string, up: boolean, remark?: string, states: Json[]}} Server  Its current, previous and initial state.
 *
 * @typedef {object} Options
 * @property {Set<string>} leading  the fields in which the servers have differed so far; the table adds to it
 * @property {boolean} [isProgram]
 * @property {boolean} [showsAll]  every item, and whole values
 * @property {boolean} [choosesFields]  a large state has only the fields that matter at this step
 * @property {number} [longest]  characters of a value
 * @property {import('./rows.js').Layout} [layout]
 * @property {RegExp[]} [subjects]  the rows that name one are marked
 */

const MOST_ROWS = 2000, LONGEST = 160;

// A field moves up once, when the servers first differ in it, below those that did so earlier.
/** @type {(rows: Row[], leading: Set<string>) => string[]} */
function fieldsInOrder(rows, leading) {
  /** @type {(row: Row) => string} */
  const topOf = ({field}) => field.split('.')[0];
  for (const row of rows) if (row.differs) leading.add(topOf(row));
  const first = [...leading].flatMap(top => rows.filter(row => topOf(row) === top));
  return [...new Set([...first, ...rows].map(({field}) => field))];
}

/** @type {(row: Row, servers: Server[], options: Options) => string} */
function rowHtml(row, servers, {showsAll, longest = LONGEST}) {
  const numbers = new Set(row.cells.map(({now, before}) => `${now} ${before}`).join().match(/\d{16,}/g));
  const wouldLookEqual = new Set([...numbers].map(withShortNumbers)).size < numbers.size;
  /** @type {(text: string) => string} */
  const fitted = whole => {
    const text = showsAll || wouldLookEqual ? whole : withShortNumbers(whole);
    return escaped(text.length > longest && !showsAll ? `${text.slice(0, longest)}…` : text || '–');
  };
  const cells = row.cells.map(({now, before}, i) => {
    const change = now === before ? '' : `<i>${before ? ` (was ${fitted(before)})` : ' (new)'}</i>`;
    const title = now.length > longest && !showsAll ? ` title="${escaped(now.slice(0, 4 * LONGEST))}"` : '';
    return `<td class="${servers[i].up ? '' : 'down'}${change && ' changed'}"${title}>${fitted(now)}${change}</td>`;
  });
  const path = escaped(withShortNumbers(row.path)).replace(/[._]|(?=\[)/g, '$&<wbr>');
  return `<tr class="${row.named ? 'named' : ''}"><th scope="row">${row.named ? '▶ ' : ''}${path}</th>${cells.join('')}</tr>`;
}

// Returns nothing if there is no row to show.
/** @type {(servers: Server[], options: Options) => string} */
export function tableHtml(servers, options) {
  const {leading, isProgram, showsAll, choosesFields, layout} = options;
  /** @type {(row: Row) => boolean} */
  const isOwnName = row => row.cells.every(({now, initial}, i) => now === servers[i].name && now === initial);
  const all = rowsOf(servers.flatMap(({states}) => states), options), others = all.filter(row => !isOwnName(row));
  const rows = showsAll ? all : choosesFields && !isProgram ? chosen(others, layout) : others;
  if (rows.length === 0) return '';
  const body = fieldsInOrder(rows.map(row => ({...row, differs: row.differs && !isOwnName(row)})), leading).flatMap(field => {
    const items = rows.filter(row => row.field === field);
    const shown = new Set(showsAll || all.length <= SMALL_STATE ? items.slice(-MOST_ROWS) : excerpt(items));
    const total = Math.max(items.length, items[0].size ?? 0);
    const more = `<tr><td class="more" colspan="${servers.length + 1}">(${shown.size} of ${total} items)</td></tr>`;
    return [...items.filter(row => shown.has(row)).map(row => rowHtml(row, servers, options)), shown.size < total ? more : ''];
  });
  const names = servers.map(({name, up, remark = up ? '' : 'down'}) => `<th scope="col">${escaped(remark ? `${name} (${remark})` : name)}</th>`);
  return `<table class="states"><thead><tr><th scope="col">field</th>${names.join('')}</tr></thead><tbody>${body.join('')}</tbody></table>`;
}
