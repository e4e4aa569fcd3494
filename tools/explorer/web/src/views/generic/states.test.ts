// The table of states that the explorer and the failure's page share.
import {expect, it} from 'vitest';
import {type Options, tableHtml} from '../../../../../report/pages/states/table.js';
import type {Json} from '../../core/protocol';

// Returns each row's cells, with a star for each changed one. A server has its current and its previous state.
function rowsOf(servers: Json[][], options: Partial<Options> = {}): string[][] {
  const html = tableHtml(servers.map(([now, before = now], i) => ({name: `n${i + 1}`, up: true, states: [now, before, now]})), {leading: new Set(), ...options});
  return html.split('<tr').slice(2).map(row => [...row.matchAll(/<t[hd]([^>]*)>(.*?)<\/t[hd]>/g)]
    .map(([, attributes, text]) => (attributes.includes('changed') ? '*' : '') + text.replace(/<.*?>/g, '').replaceAll('&#34;', '"')));
}

it('puts the fields in which the servers differ first, and keeps them there', () => {
  const leading = new Set<string>(), order = (term: number, votes: string[]) =>
    rowsOf([[{self: 'n1', role: 'a', term: 1, votes: []}], [{self: 'n2', role: 'a', term, votes}]], {leading}).map(([name]) => name);
  expect(order(1, ['n1'])).toEqual(['votes', 'role', 'term']);
  expect(order(2, [])).toEqual(['votes', 'term', 'role']);
  expect(order(1, [])).toEqual(['votes', 'term', 'role']);
});

it('gives the items of a long variable their own rows, and marks the one that the step added', () => {
  const entry = [1, 'a command of some length'];
  expect(rowsOf([[{log: [entry, entry]}, {log: [entry]}]], {isProgram: true})).toEqual([
    ['log[0]', '[1, "a command of some length"]'], ['log[1]', '*[1, "a command of some length"] (new)'],
  ]);
});

it('numbers the items of a list whose beginning is left out', () => {
  const rows = rowsOf([[{log: [{left_out: 900}, ...Array(30).fill('entry')]}]]);
  expect(rows.slice(-2)).toEqual([['log[929]', 'entry'], ['(8 of 30 items)']]);
});

it('counts the members that a library has omitted', () => {
  const entry = [1, 'a command of some length'], text = '[1, "a command of some length"]';
  const now = {list: {'...': '500 more', 500: entry}, set: [entry, '... 70 more'], map: {key: entry, '...': '2 more'}};
  expect(rowsOf([[now]], {isProgram: true})).toEqual([
    ['list[500]', text], ['(1 of 501 items)'], ['set[0]', text], ['(1 of 71 items)'], ['map[key]', text], ['(1 of 3 items)'],
  ]);
});

it('tells a program’s string from a number, shows names for numbers, and escapes markup', () => {
  expect(rowsOf([[{key: '1'}], [{key: 1}]], {isProgram: true})).toEqual([['key', '"1"', '1']]);
  expect(rowsOf([[{values: [['\ufdd0x', '<b>']]}]])).toEqual([['values', '[x: &#60;b&#62;]']]);
});
