// What a server of the ring stores: its own replicas, and the hints that it keeps for others.
import {listOf} from '../../core/lists';
import type {Json, NodeAt, TraceEvent} from '../../core/protocol';
import type {Fields} from '../family';
import {assignment, type Holding, nonEmpty, pairsOf} from '../picture/holdings';

export type Hints = Map<Json, string>; // by key, the owner for which the server stands in

// A hint lasts until it is handed over. It also ends when a member leaves, since the server may then own the key.
export function hintsAt(server: string, facts: TraceEvent[]): Hints {
  const hints: Hints = new Map();
  let members: string[] = [];
  for (const {node, fact, fields} of facts) {
    if (node !== server) continue;
    const f = fields as Fields;
    if (fact === 'hint_kept') hints.set(f.key, String(f.owner));
    else if (fact === 'handed_over') hints.delete(f.key);
    else if (fact === 'ring_adopted') {
      const next = f.members as string[];
      if (members.some(name => !next.includes(name))) hints.clear();
      members = next;
    }
  }
  return hints;
}

export function replicaHoldings({state}: NodeAt, hints: Hints): Holding[] {
  const stored = pairsOf<Json, Fields>((state as Fields | null)?.store).map(([, kept]) => kept);
  const valuesOf = (siblings: Json) => (listOf((siblings as Fields).versions).items as Fields[]).map(({value}) => value).join(' | ');
  const keptFor = (owner?: string) =>
    stored.filter(({key}) => hints.get(key) === owner).map(({key, siblings}) => assignment([key, valuesOf(siblings)])).sort();
  const hinted = [...new Set(hints.values())].sort().map(owner => ({label: `hint for ${owner}`, items: keptFor(owner), temporary: true}));
  return nonEmpty([{items: keptFor()}, ...hinted]);
}
