// The shard maps at one step: the controller's, and the copies by which the clients route their requests.
import {listOf} from '../../core/lists';
import type {At} from '../../core/protocol';
import {keyName} from '../../model/key_names';
import type {Fields} from '../family';
import {innerOf} from './held';
import {keysIn, ownedAt, ownerOf} from './shards';

export interface ShardMap {
  holders: string[]; // the nodes that have it
  number: number; // of its configuration
  shards: {first: number; owner: string}[];
}
export interface Column {
  key: number; // the first one
  title: string;
}

// The state of a replicated controller names a group like the node of its own group that has the same index.
function groupAt(site: string, {nodes}: At): string {
  const [, role, number] = /\.([nc])(\d+)$/.exec(site) ?? [], groups = nodes.map(({node}) => ownerOf(node));
  if (!role) return site;
  const servers = groups.filter(group => group === ownerOf(site)).length;
  return [...new Set(groups)][Number(number) - 1 + (role === 'c' ? servers : 0)];
}

function mapOf(holder: string, {number, shards}: Fields, groupOf = ownerOf): ShardMap {
  const all = (listOf(shards).items as Fields[]).map(({first, site}) => ({first: Number(first), owner: groupOf(String(site))}));
  return {holders: [holder], number: Number(number), shards: all};
}

// Clients with the same configuration share a map. The newest map of a replicated controller counts.
export function mapsAt(at: At): {controller?: ShardMap; clients: ShardMap[]} {
  const controllers: ShardMap[] = [], clients: ShardMap[] = [];
  for (const {node, state} of at.nodes) {
    const {configuration, map} = (innerOf(state).own ?? {}) as {configuration?: Fields; map?: Fields};
    if (configuration) controllers.push(mapOf(node, configuration.placement as Fields, site => groupAt(site, at)));
    if (!map) continue;
    const same = clients.find(({number}) => number === map.number);
    if (same) same.holders.push(node);
    else clients.push(mapOf(node, map));
  }
  return {controller: controllers.sort((a, b) => b.number - a.number)[0], clients};
}

export const ownerIn = ({shards}: ShardMap, key: number) => shards.findLast(({first}) => first <= key)?.owner;
export const serversOf = (at: At, key: number) => [...new Set(ownedAt(at).filter(({first, end}) => first <= key && key < end).map(({owner}) => owner))];

// Divides the keys wherever one of the maps does. If a story names its keys, only those count.
export function columnsOf(maps: ShardMap[], named: number[]): Column[] {
  const firsts = [...new Set(maps.flatMap(({shards}) => shards.map(({first}) => first)))].sort((a, b) => a - b);
  return firsts.map((first, i) => {
    const end = firsts[i + 1] ?? Infinity;
    if (named.length) return {key: first, title: named.filter(key => first <= key && key < end).map(keyName).join(', ')};
    return {key: first, title: end < Infinity ? keysIn({first, end}, end) : `${keyName(first)}…`};
  }).filter(({title}) => title);
}
