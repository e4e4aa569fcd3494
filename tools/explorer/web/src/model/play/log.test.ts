import {expect, it} from 'vitest';
import type {Moment} from '../../core/protocol';
import {linesOf} from './log';

// A letter is an event of that kind, and "!" one that never folds. Returns the lines, the oldest first.
function folded(events: string): string {
  const moments = [...events].map((text, i): Moment =>
    ({event: i, step: i, time_ns: i, kind: 'fact', text, weight: 1, fold: text === '!' ? undefined : text}));
  return linesOf(moments).reverse().map(({text, repeats}) => text + (repeats.length ? repeats.length + 1 : '')).join('');
}

it.each([
  ['aa', 'aa'], ['aaa', 'a3'], ['abababa', 'b3a4'], ['abaca', 'bca3'], ['aaa!aa', 'a3!aa'], ['!!!', '!!!'],
])('folds %s into %s', (events, lines) => expect(folded(events)).toBe(lines));
