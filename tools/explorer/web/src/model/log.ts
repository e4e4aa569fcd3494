// A server's log, as the grid draws it.
export interface LogEntry {
  tone: number;
  text: string; // the first line of its cell: its term, or a declared label
  caption?: string; // the second: its command, or a declared phase
  votes?: {counted: number; needed: number}; // towards the next phase
  committed: boolean; // as far as this server knows
  id: string; // two entries that have it in common are the same
  says(): string; // what it does: "put k1 = 7, term 2"
}
export interface Log {
  entries: Map<number, LogEntry>; // by index, in increasing order
  compacted?: number; // a snapshot replaces the entries up to this index
  omitted?: number; // the core has left out the entries up to this index
  progress?: {[server: string]: Progress}; // of a leader
  voters?: string[][]; // it needs a majority of each list
}
export interface Progress {
  next_index: number;
  match_index: number;
}

export const lastIndexOf = ({entries, compacted = 0}: Log): number => Math.max(compacted, ...entries.keys());
