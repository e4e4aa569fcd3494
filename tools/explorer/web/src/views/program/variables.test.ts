import {expect, it} from 'vitest';
import {rowsOf} from './variables';

const entry = [1, 'a command of some length'];

it('unfolds a long variable into rows, and marks the member that the step added', () => {
  const servers = [{now: {log: [entry, entry]}, before: {log: [entry]}}, {now: 'not shown', before: {log: []}}];
  const [folded] = rowsOf(servers, []), rows = rowsOf(servers, [folded.path]);
  expect(rows.map(({name, cells: [own, other]}) => [name, own.text, own.changed, other.changed])).toEqual([
    ['log', '2 items', true, false],
    ['0', '[1, "a command of some length"]', false, false],
    ['1', '[1, "a command of some length"]', true, false],
  ]);
});

it('counts the members that a library has omitted', () => {
  const now = {list: {'...': '500 more', 500: entry}, set: [entry, '... 70 more']};
  expect(rowsOf([{now, before: now}], []).map(({cells}) => cells[0].text)).toEqual(['501 items', '71 items']);
});

it('puts the variables in which the servers differ first', () => {
  const states = [{term: 1, role: 'a', votes: []}, {term: 1, role: 'a', votes: ['n1']}, 'not shown'];
  expect(rowsOf(states.map(now => ({now, before: now})), []).map(({name}) => name)).toEqual(['votes', 'term', 'role']);
});
