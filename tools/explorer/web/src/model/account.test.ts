import {expect, test} from 'vitest';
import {accountText} from './account';

test('an entry shows its reason, or else its evidence', () => {
  const entry = {entry: 0, text: '', servers: ['n1', 'n2'], from_ns: 0};
  expect(accountText({...entry, outcome: 'in_part', reason: 'n3 was down'})).toBe('exercised only in part: n3 was down');
  expect(accountText({...entry, outcome: 'held', until_ns: 1e9})).toBe('held on n1, n2 from 0.000 s to 1.000 s');
  expect(accountText({...entry, outcome: 'held', messages: 2})).toBe('held on n1, n2 at 0.000 s; it selected 2 messages');
});
