// The transactions of a run, from what its sites reported: when each worked, voted, was blocked and
// learned the outcome, what it locked, and who waited for whom.
import type {TraceEvent} from '../../core/protocol';
import type {Fields} from '../family';

export type Phase =
  | 'works' | 'asks' | 'read' | 'uncertain' | 'blocked' | 'terminates' | 'prepared' | 'leans to abort'
  | 'committed' | 'aborted';
export interface Stretch {
  phase: Phase;
  start: number; // ns
  end: number;
}
export interface Part {
  site: string;
  stretches: Stretch[];
  vote?: 'yes' | 'no' | 'read_only';
  outcome?: 'commit' | 'abort';
  locked?: {start: number; end: number};
  forced: number[]; // when it wrote to its disk what it then said
}
export interface Wait {
  txn: number;
  holder: number;
  site: string;
  key: number;
  start: number;
  end: number;
}
export interface Transaction {
  id: number;
  coordinator: string;
  begin: number;
  end: number; // of the run, if some site never learned the outcome
  events: [first: number, last: number]; // that tell of it
  parts: Part[]; // the coordinator's first
  tookOver: {site: string; time: number}[];
  torn?: number; // when one site had committed and another aborted
}
export interface Down {
  site: string;
  start: number;
  end: number;
}
export interface Transactions {
  all: Transaction[]; // by their beginning
  waits: Wait[];
  downs: Down[];
  failing?: Transaction; // one of its facts violates a property
}

const kOperation = 65536, kAttempts = 256; // see protocols/commit/transaction.h
export function nameOf(txn: number): string {
  const attempt = txn % kAttempts;
  return `t${Math.floor(txn / kOperation)}${attempt ? `.${attempt}` : ''}`;
}

export function transactionsOf(
  events: TraceEvent[], end: number, isForced: (event: number) => boolean, violation?: number,
): Transactions {
  const reader = new Reader(end, isForced);
  for (const event of events) reader.take(event);
  const known = reader.done(), fields = events.findLast(e => e.event === violation)?.fields as Fields | undefined;
  return {...known, failing: known.all.find(txn => txn.id === Number(fields?.txn))};
}

const kLost = new Set<Phase>(['works', 'asks']); // what a crash ends: nothing of it is on the disk
const kBound = new Set<Phase>(['uncertain', 'blocked', 'terminates', 'prepared', 'leans to abort']); // by its vote
const isOpen = ({stretches}: Part) => kBound.has(stretches.at(-1)?.phase ?? 'works');

class Reader {
  private readonly byId = new Map<number, Transaction>();
  private readonly waits: Wait[] = [];
  private readonly downs: Down[] = [];

  constructor(private readonly end: number, private readonly isForced: (event: number) => boolean) {}

  take(event: TraceEvent): void {
    const {kind, node: site = '', time_ns: time} = event;
    if (kind === 'crash') this.crash(site, time);
    else if (kind === 'start') this.restart(site, time);
    else if (kind === 'fact' && (event.fields as Fields).txn !== undefined) this.fact(event, site, time);
  }
  done(): Transactions {
    for (const wait of this.waits) wait.end = Math.min(wait.end, this.freed(wait));
    for (const txn of this.byId.values()) {
      const [coordinator, ...others] = txn.parts, last = coordinator.stretches.at(-1)!;
      if (txn.parts.some(isOpen)) txn.end = this.end;
      // Where nobody came to a vote, its coordinator decides nothing.
      else if (others.length && kLost.has(last.phase)) last.end = Math.min(last.end, txn.end);
    }
    return {all: [...this.byId.values()], waits: this.waits, downs: this.downs};
  }

  private crash(site: string, time: number): void {
    this.downs.push({site, start: time, end: this.end});
    for (const txn of this.byId.values()) {
      const part = txn.parts.find(p => p.site === site), last = part?.stretches.at(-1);
      if (!part || !last || last.end < this.end || !kLost.has(last.phase)) continue;
      last.end = time;
      unlock(part, time);
    }
  }
  private restart(site: string, time: number): void {
    const down = this.downs.findLast(d => d.site === site);
    if (down && down.end === this.end) down.end = time;
  }

  private fact({fact, fields, event}: TraceEvent, site: string, time: number): void {
    const f = fields as Fields, txn = this.transaction(Number(f.txn), String(f.coordinator ?? site), time, event);
    const enter = (phase: Phase) => this.enter(txn, site, phase, time, event);
    txn.events[1] = event;
    switch (fact) {
      case 'work_began': enter('works').locked = {start: time, end: this.end}; break;
      case 'votes_requested': enter('asks'); break;
      case 'voted': this.voted(enter, f.vote as Part['vote'], time); break;
      case 'pre_committed': enter('prepared'); break;
      case 'pre_aborted': enter('leans to abort'); break;
      case 'in_doubt': enter('blocked'); break;
      case 'decided': this.decided(txn, enter(f.outcome === 'commit' ? 'committed' : 'aborted'), f, time); break;
      case 'rolled_back': unlock(enter('aborted'), time); break;
      case 'took_over': enter('terminates'); txn.tookOver.push({site, time}); break;
      case 'ballot_begun': txn.tookOver.push({site, time}); break;
      case 'lock_awaited':
        this.waits.push({txn: txn.id, holder: Number(f.holder), site, key: Number(f.key), start: time, end: this.end});
    }
  }
  private voted(enter: (phase: Phase) => Part, vote: Part['vote'], time: number): void {
    const part = enter(vote === 'yes' ? 'uncertain' : vote === 'no' ? 'aborted' : 'read');
    part.vote = vote;
    if (vote !== 'yes') unlock(part, time);
  }
  private decided(txn: Transaction, part: Part, {outcome}: Fields, time: number): void {
    part.outcome = outcome as Part['outcome'];
    unlock(part, time);
    const other = outcome === 'commit' ? 'abort' : 'commit';
    if (txn.torn === undefined && txn.parts.some(p => p.outcome === other)) txn.torn = time;
  }

  private transaction(id: number, coordinator: string, time: number, event: number): Transaction {
    let txn = this.byId.get(id);
    if (!txn) {
      const own: Part = {site: coordinator, stretches: [{phase: 'works', start: time, end: this.end}], forced: []};
      txn = {id, coordinator, begin: time, end: time, events: [event, event], parts: [own], tookOver: []};
      this.byId.set(id, txn);
    }
    return txn;
  }
  private enter(txn: Transaction, site: string, phase: Phase, time: number, event: number): Part {
    let part = txn.parts.find(p => p.site === site);
    if (!part) txn.parts.push((part = {site, stretches: [], forced: []}));
    const last = part.stretches.at(-1);
    txn.end = time;
    if (this.isForced(event)) part.forced.push(time);
    // A coordinator that takes part, too, is not uncertain: it decides.
    if (last?.phase === phase || (last?.phase === 'asks' && phase === 'uncertain')) return part;
    if (last) last.end = Math.min(last.end, time);
    if (last && last.start === last.end) part.stretches.pop();
    part.stretches.push({phase, start: time, end: this.end});
    return part;
  }
  // When the holder let go of the key, or who waited gave up.
  private freed({txn, holder, site, start}: Wait): number {
    const ends = [txn, holder].map(id => this.byId.get(id)?.parts.find(p => p.site === site)?.locked?.end);
    return Math.max(start, Math.min(...ends.map(end => end ?? this.end)));
  }
}

function unlock(part: Part, time: number): void {
  if (part.locked) part.locked.end = Math.min(part.locked.end, time);
}

// The transaction that tells most at a moment: the failing one, else one whose sites contradict each other, else
// the one that is blocked longest, else one that ends right now, else the oldest in flight, else the last that ended.
export function tellingAt({all, failing}: Transactions, time: number): Transaction | undefined {
  if (failing && failing.begin <= time) return failing;
  const begun = all.filter(t => t.begin <= time);
  const blocked = (t: Transaction) => t.parts.some(p => ['blocked', 'terminates'].includes(phaseAt(p, time)!));
  return begun.find(t => t.torn !== undefined && t.torn <= time) ?? begun.find(blocked)
    ?? begun.find(t => t.end === time) ?? begun.find(t => t.end > time) ?? begun.reduce<Transaction | undefined>(
      (last, t) => (last && last.end > t.end ? last : t), undefined) ?? all[0];
}
// The last stretch includes its end, which is the moment of a violation.
export function stretchAt({stretches}: Part, time: number): Stretch | undefined {
  return stretches.findLast(s => s.start <= time && time < s.end) ?? (stretches.at(-1)?.end === time ? stretches.at(-1) : undefined);
}
export const phaseAt = (part: Part, time: number) => stretchAt(part, time)?.phase;
