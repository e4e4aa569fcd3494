// The sharded store: colour is the group that serves a key.
import {lengthOf} from '../../core/lists';
import type {Json, NodeAt} from '../../core/protocol';
import {commit} from '../commit';
import Strips from '../commit/Strips.svelte';
import type {Family, Fields, NodeLook} from '../family';
import {toneOf} from '../paxos/ballots';
import Groups from './Groups.svelte';
import Map from './Map.svelte';
import {ownerOf} from './shards';

// A group of several servers keeps its state behind a log, and only its leader acts on it.
const innerOf = (state: Json) => {
  const s = (state ?? {}) as Fields;
  return 'leads' in s ? {log: s.log as Fields, own: s.node as Fields | null} : {log: null, own: s};
};

function node({node: name, state}: NodeAt): NodeLook {
  const {log, own} = innerOf(state), tone = name.startsWith('controller') || own?.configuration ? 0 : toneOf(ownerOf(name));
  if (log) return {tone, shape: log.role === 'leader' ? 'full' : 'ring', role: log.role === 'leader' ? 'Leader' : 'Follower',
    label: `term ${log.current_term}`};
  const placement = (own?.configuration as Fields | undefined)?.placement as Fields | undefined;
  if (placement) return {tone, shape: 'ring', role: 'Controller', label: `config ${placement.number}`};
  const known = ((own?.transactions as Fields | undefined)?.site as Fields | undefined)?.placement as Fields | undefined;
  const serves = ((known?.shards ?? []) as Fields[]).filter(shard => shard.site === name).length;
  return {tone, shape: serves ? 'full' : 'ring', role: serves ? `${serves} shard${serves > 1 ? 's' : ''}` : 'No shards'};
}

function facts(at: NodeAt): [string, string][] {
  const {log, own} = innerOf(at.state), placement = (own?.configuration as Fields | undefined)?.placement as Fields | undefined;
  if (placement) return [['Configuration', String(placement.number)], ['Shards', String(lengthOf(placement.shards))]];
  if (log) return [['Role', String(log.role)], ['Term', String(log.current_term)], ['Commit index', String(log.commit_index)]];
  return own?.transactions ? commit.facts({...at, state: own.transactions}, {} as never) : [];
}

export const shards: Family = {
  ...commit,
  name: 'Sharded store',
  protocols: ['sharded_store', 'sharded_store_controller', 'sharded_store_shard'],
  fields: ['open'],
  lane: () => ({shape: 'line', tone: 0}),
  node, facts,
  below: Groups,
  lanes: [{name: 'Shard map', view: Map}, {name: 'Transaction', view: Strips}],
};
