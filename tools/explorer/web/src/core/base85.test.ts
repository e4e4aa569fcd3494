import {expect, it} from 'vitest';
import {decode, encode} from './base85';

it('restores bytes of any length from text that cannot end a script element', () => {
  for (const length of [0, 1, 2, 3, 4, 5, 2047]) {
    const bytes = Uint8Array.from({length}, (_, i) => (i < 4 ? 255 : (i * i) % 257)), text = encode(bytes);
    expect(text).toMatch(/^[(-;=-}]+$/);
    expect([...decode(text)]).toEqual([...bytes]);
  }
});
