// Reads a run's page (run_page.cc): its data, and the items of its lists.
import {byId} from './markup.js';
/**
 * @typedef {import('./diagram/chart.js').Moment} Moment
 * @typedef {{from: Moment, to: Moment, kind: string, text: string, outcome?: string}} Period
 * @typedef {Period & {nodes: string[]}} Span
 * @typedef {Period & {row: HTMLElement, node: string, peer?: string, answered?: Moment, witness: boolean}} Item
 * @typedef {{servers: string[], end: Moment, failure?: Moment, subjects: Record<string, string>[], spans: Span[], events: Span[]}} Run
 * @typedef {Record<'faults' | 'witnesses' | 'mentions' | 'steps' | 'log', Item[]>} Lists
 */

/** @type {(pair: number[]) => Moment} */
const momentOf = ([event, time]) => ({event, time});
/** @type {(text: string) => Moment} */
const parseMoment = text => momentOf(text.split(',').map(Number));

// Returns null on a page without a run, such as an index.
/** @type {() => Run} */
export const readRun = () => JSON.parse(byId('ordain-run')?.textContent ?? 'null', (key, value) =>
  (['from', 'to', 'end', 'failure'].includes(key) && Array.isArray(value) ? momentOf(value) : value));

/** @type {(id: string) => Item[]} */
export function itemsOf(id) {
  return [...byId(id)?.querySelectorAll('li') ?? []].filter(row => row.dataset.at).map(row => {
    const {at, from = at, node = row.querySelector('b')?.textContent, peer, answered} = row.dataset;
    const [kind, outcome] = row.classList;
    return {row, node, peer, kind, outcome, witness: row.classList.contains('witness'),
            from: parseMoment(from), to: parseMoment(at), answered: answered && parseMoment(answered),
            text: row.querySelector('p')?.firstChild.textContent.trim() ?? ''};
  });
}

/** @type {() => Lists} */
export const readLists = () => ({faults: itemsOf('faults'), witnesses: itemsOf('witnesses'), mentions: itemsOf('mentions'),
                                 steps: itemsOf('steps'), log: itemsOf('log')});

// The letter of an event that leads to the violation.
/** @type {(index: number) => string} */
export const letter = index => String.fromCharCode(65 + index);
