import {expect, test} from 'vitest';
import {useStoryWords} from '../../model/key_names';
import {logOf} from './log';

test.each([
  ['{"client": "c1", "type": "write", "key": 3, "value": 7}', 'k3=7'],
  ['{"Client": "c1", "Operation": {"type": "read", "key": 3}}', 'get k3'],
  ['"c1#2#9f3a11c0"', 'c1#2#9f3…'],
  ['{"op": "add", "n": 2}', 'add, 2'],
  ['["an entry that is cut sh...', 'an entry…'],
  ['{"type": "write", "key": 0, "value": 7140000000301}', 'x=red'],
  ['null', 'no-op'],
  ['', ''],
])('the cell of a program\'s entry %s reads "%s"', (entry, caption) => {
  useStoryWords({key_names: {0: 'x'}, value_names: ['red']});
  expect(logOf({state: {log: {base: 0, entries: [{term: 1, entry}]}}}).entries.get(1)?.caption).toBe(caption);
});
