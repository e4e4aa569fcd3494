// How the list of scenarios is named, grouped and searched.
import type {Entry} from './library';
import {title} from './story';

const kTitles = new Map(Object.entries({
  mapreduce: 'MapReduce', multi_paxos: 'Multi-Paxos', cas_paxos: 'CASPaxos', fast_paxos: 'Fast Paxos', rdd: 'Spark RDDs',
  paxos_commit: 'Paxos Commit', two_phase_commit: 'Two-phase commit', three_phase_commit: 'Three-phase commit',
  pbft: 'PBFT', maelstrom: 'Program', cluster: 'Real servers',
}));
const kCollections = new Map(Object.entries({
  explore: 'Model checking', groups: 'Clusters of several groups', legends: 'Incident case studies', mutants: 'Mutants (known bugs)',
}));
// Other terms under which readers look for a protocol.
const kAliases = new Map(Object.entries({
  two_phase_commit: '2pc atomic transactions', three_phase_commit: '3pc atomic transactions', paxos_commit: 'atomic transactions',
  ring_store: 'dynamo consistent hashing virtual nodes eventual consistency', placement: 'consistent hashing ring virtual nodes',
  rdd: 'resilient distributed datasets lineage', mapreduce: 'hadoop', sharded_store: 'sharding spanner',
  raft: 'consensus replicated log', multi_paxos: 'consensus replicated log', paxos: 'consensus synod', fast_paxos: 'consensus',
  cas_paxos: 'consensus', pbft: 'byzantine fault tolerance consensus replicated log',
}));

export const protocolTitle = (name: string) => kTitles.get(name) ?? title(name);
export const folderTitle = (name: string) => kCollections.get(name) ?? protocolTitle(name);

export function groupBy<T, Key>(items: T[], keyOf: (item: T) => Key): [key: Key, items: T[]][] {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups];
}

const plain = (text: string) => text.toLowerCase().replace(/[_-]/g, ' ');

function termsOf({file, name, about, protocol, expects}: Entry): string {
  // In a batch job, a partition is a part of the data.
  const splits = expects === 'violation' && /partition/i.test(file + about) && !['rdd', 'mapreduce'].includes(protocol);
  const folder = folderTitle(file.split('/')[0]);
  return plain([file, name, about, folder, protocolTitle(protocol), kAliases.get(protocol), splits ? 'split brain' : ''].join(' '));
}

export function search(entries: Entry[], query: string): Entry[] {
  const words = plain(query).split(/\s+/).filter(Boolean);
  const current = entries.filter(({file}) => !file.startsWith('until_0_')); // only links open the earlier versions
  return current.filter(entry => words.every(word => termsOf(entry).includes(word)));
}
