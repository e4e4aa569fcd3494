// A server's log, as the table of logs draws it.
export interface LogEntry {
  tone: number;
  text: string; // of its cell: the term or ballot in which it was written
  caption?: string; // its command, short enough for the cell: "x=red"
  id: string; // two entries that have it in common are the same
  says(): string; // what it does: "put k1 = 7, of term 2"
}
export interface Log {
  first: number; // index of entries[0]
  entries: (LogEntry | undefined)[]; // none: a gap
  compacted?: number; // a snapshot replaces the entries up to this index
  committed: number; // as far as this server knows
  progress?: {[server: string]: Progress}; // of a leader
  voters?: string[][]; // it needs a majority of each list
}
export interface Progress {
  next_index: number;
  match_index: number;
}
