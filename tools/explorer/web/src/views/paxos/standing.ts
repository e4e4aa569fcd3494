// What a server of Paxos, Fast Paxos or CASPaxos has promised, accepted and learned, and which ballots it leads.
import type {Json} from '../../core/protocol';
import type {Fields} from '../family';
import {pairsOf} from '../picture/holdings';

export interface Vote {
  ballot: {round: number; node: string | null};
  value?: number | string;
}
interface Standing {
  promised: Vote['ballot'];
  vote: Vote;
  learned: number | string; // 0: nothing
  phase: string;
  own: Vote['ballot']; // of the ballot that it leads
  promises: number;
}

const kNone = {round: 0, node: null};

// The protocols keep the same in fields of their own; CASPaxos does so for each register, of which the
// last one that changed stands for the server.
export function standingOf(state: Json): Standing {
  const s = state as Fields, acceptor = s.acceptor as Fields | undefined;
  if (acceptor) {
    const leads = (s.proposer ?? s.coordinator) as Fields;
    const promises = (leads.promises ?? leads.answers) as Json[];
    return {promised: acceptor.promised as never, vote: acceptor.vote as never,
      learned: (s.learner as Fields).learned as never, phase: String(leads.phase), own: leads.ballot as never,
      promises: promises.length};
  }
  const slot = latest(s.slots, slot => slot.promised), change = latest(s.changes, change => change.ballot);
  return {promised: (slot?.promised ?? kNone) as never, vote: {ballot: (slot?.accepted ?? kNone) as never}, learned: 0,
    phase: String(change?.phase ?? 'idle'), own: (change?.ballot ?? kNone) as never,
    promises: ((change?.promises ?? []) as Json[]).length};
}
function latest(pairs: Json, ballot: (value: Fields) => Json): Fields | undefined {
  const round = (value: Fields) => Number((ballot(value) as Fields | null)?.round ?? 0);
  return ((pairs ?? []) as [number, Fields][]).map(([, value]) => value)
    .reduce<Fields | undefined>((most, value) => (most && round(most) >= round(value) ? most : value), undefined);
}

// Whether the server still collects promises for its ballot of this round. CASPaxos has one for each `key`.
export function awaitsPromises(state: Json, round: number, key?: number): boolean {
  const s = (state ?? {}) as Fields;
  const own = (s.proposer ?? s.coordinator ?? pairsOf<number, Fields>(s.changes).find(([other]) => other === key)?.[1]) as Fields | undefined;
  return own?.phase === 'prepare' && (own.ballot as Fields).round === round;
}
