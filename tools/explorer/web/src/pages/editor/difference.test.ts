import {expect, it} from 'vitest';
import {difference} from './difference';

const kSigns = {file: '-', editor: '+', both: ''};

it.each([
  ['a b c d e', 'a x c e f', 'a -b +x c -d e +f'], ['a a b', 'a b', 'a -a b'], ['a b', 'b a', '-a b +a'], ['a b c', 'a', 'a -b -c'],
])('shows how "%s" differs from "%s"', (file, editor, shown) => {
  const lines = difference(file.replaceAll(' ', '\n'), editor.replaceAll(' ', '\n'));
  expect(lines.map(({text, only}) => kSigns[only ?? 'both'] + text).join(' ')).toBe(shown);
});
