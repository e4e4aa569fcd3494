// The list of lessons, as a teacher may write it.
import {expect, it} from 'vitest';
import type {Library} from './library';
import {lessonsOf} from './shelf';

it('keeps a lesson however its line ends', async () => {
  const list = ['1. [A](a.md): First. 15 minutes', '2. [B](b.md): Second. 1 minute', '3. [C](c.md): Third.', ''].join('\r\n');
  const lessons = await lessonsOf({text: async () => list} as unknown as Library);
  expect(lessons.map(({idea, minutes}) => [idea, minutes])).toEqual([['First.', 15], ['Second.', 1], ['Third.', 0]]);
});
