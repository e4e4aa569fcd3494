// Finds the places that the core names in the editor's text.
import type {Text} from '@codemirror/state';

// `place` is such as "3:35: /network/loss". Its column counts bytes of UTF-8.
export function offsetOf(doc: Text, place: string): number | undefined {
  const [, line, column] = /^(\d+):(\d+)/.exec(place)?.map(Number) ?? [];
  if (!line) return undefined;
  const {from, text} = doc.line(Math.min(doc.lines, line));
  return from + new TextEncoder().encodeInto(text, new Uint8Array(Math.max(0, column - 1))).read;
}
