// The same keys on a ring and by hash mod N, while servers join and leave. Every owner comes from a run
// of the protocol `placement`; this file only writes its scenario and reads its facts.
import type {Core} from '../../core/questions';
import {keysOf, placingsOf} from '../../views/placement/placing';
import {type Key, Rings, type Token} from '../../views/ring/ring';

export const kServers = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], kFirst = kServers.slice(0, 4);
export const kKeys = 400, kFewest = 2, kMostChanges = 40;

// Each name in `toggled` joins if it is outside, and leaves otherwise. Impossible changes are dropped.
export function changesOf(toggled: string[]): {members: string[]; changes: {server: string; joins: boolean}[]} {
  let members = kFirst;
  const changes = [];
  for (const server of toggled.filter(name => kServers.includes(name)).slice(0, kMostChanges)) {
    const joins = !members.includes(server);
    if (!joins && members.length === kFewest) continue;
    members = joins ? [...members, server] : members.filter(name => name !== server);
    changes.push({server, joins});
  }
  return {members, changes};
}

export interface Placement {
  tokens: Token[];
  keys: Key[];
  moved: number;
  needless: number; // between servers that both stayed
}

// The mutant ring.mod_n replaces the ring's lookup with hash mod N. The core accepts it only with a change of the
// servers, so the start is read from a run that ends before its one change.
export async function place(core: Core, method: 'ring' | 'modulo', toggled: string[], tokens: number): Promise<Placement> {
  const changes = changesOf(toggled).changes.map(({server, joins}) => ({[joins ? 'join' : 'leave']: server}));
  const scenario = JSON.stringify({
    name: method, protocol: 'placement', nodes: kServers.length, mutants: method === 'ring' ? [] : ['ring.mod_n'],
    config: {methods: ['ring'], keys: kKeys, tokens, details: true, members: kFirst, changes: changes.length ? changes : [{join: kServers.at(-1)}]},
    properties: [], liveness: false, duration: changes.length ? `${changes.length + 1}s` : '1ms', seed: 7,
  });
  const {events: count} = await core.ask({do: 'open', scenario});
  const {events} = await core.ask({do: 'events', first: 0, last: count - 1, kinds: ['fact']});
  const {moved, needless} = placingsOf(events).at(-1)!.methods[0];
  return {tokens: method === 'ring' ? new Rings(events).at(Infinity)!.tokens : [], keys: keysOf(events), moved, needless};
}
