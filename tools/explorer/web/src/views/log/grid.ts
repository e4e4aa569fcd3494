// What each cell of the grid of logs shows, and how large it is.
import type {Log, LogEntry} from '../../model/log';

// `overruled` and `conflict` both differ from the committed entry of their index. The first is normal, as with
// the last entries of a deposed leader. The second is itself committed, or belongs to a violation.
export interface Cell {
  look: 'committed' | 'open' | 'overruled' | 'compacted' | 'omitted' | 'void';
  entry?: LogEntry;
  conflict?: boolean;
}

// Returns the id of the entry at each index that the first of these logs knows to be committed.
export function committedIds(logs: Log[]): Map<number, string> {
  const ids = new Map<number, string>();
  for (const {entries} of logs)
    for (const [index, {committed, id}] of entries) if (committed && !ids.has(index)) ids.set(index, id);
  return ids;
}

export function cellOf({entries, compacted = -1, omitted = -1}: Log, index: number, ids: Map<number, string>, violated: boolean): Cell {
  const entry = entries.get(index);
  if (!entry) return {look: index <= compacted ? 'compacted' : index <= omitted ? 'omitted' : 'void'};
  const differs = (ids.get(index) ?? entry.id) !== entry.id;
  return {entry, look: entry.committed ? 'committed' : differs ? 'overruled' : 'open', conflict: differs && (violated || entry.committed)};
}

export const kLeastFont = 16, kLineHeight = 1.15, kRowPadding = 0.95, kNameWidth = 3.6; // pixels, and multiples of the font size
const kLargestFont = 30, kFontsPerWidth = 32, kLetter = 0.6, kLongestLine = 14, kVotesLine = '2 of 3 votes'.length;

export interface Layout {
  font: number; // pixels
  columns: number;
  lines: number; // of a cell; with fewer than three, its votes follow its caption
}

// Returns the largest text that fits. `height` is that of one row.
export function layoutOf(entries: LogEntry[], hasCaptions: boolean, width: number, height: number): Layout {
  const heightOf = (lines: number) => lines * kLineHeight + kRowPadding;
  const hasVotes = entries.some(({votes}) => votes);
  const lines = hasVotes && height >= heightOf(3) * kLeastFont ? 3 : hasCaptions ? 2 : 1;
  const font = Math.floor(Math.max(kLeastFont, Math.min(kLargestFont, width / kFontsPerWidth, height / heightOf(lines))));
  const lengths = entries.flatMap(({text, caption = '', votes}) =>
    [text.length, hasCaptions ? caption.length + (votes && lines < 3 ? ' 2/3'.length : 0) : 0, votes && lines === 3 ? kVotesLine : 0]);
  const pitch = Math.min(kLongestLine + (hasVotes ? 2 : 0), Math.max(hasCaptions ? 5 : 2, ...lengths)) * kLetter + 0.6;
  return {font, lines, columns: Math.max(1, Math.floor((width / font - kNameWidth) / pitch))};
}
