// The shards that a server has. During a move, this differs from its configuration: the old owner
// keeps a frozen copy, and the new owner has nothing yet.
import {listOf} from '../../core/lists';
import type {Json, NodeAt} from '../../core/protocol';
import type {Fields} from '../family';
import {assignment, type Holding, nonEmpty, pairsOf} from '../picture/holdings';

// A group of several servers keeps its state behind a log, and only its leader acts on it.
export function innerOf(state: Json) {
  const s = (state ?? {}) as Fields;
  return 'leads' in s ? {log: s.log as Fields, own: s.node as Fields | null} : {log: null, own: s};
}

export function heldBy({state}: NodeAt): {shards: number; move?: string; data: Holding[]} | undefined {
  const {own} = innerOf(state), site = (own?.transactions as Fields | undefined)?.site as Fields | undefined;
  if (!own || !site) return undefined;
  const {keys, from, to} = own.move as Fields, {first, end} = keys as Fields;
  const isMoving = (key: Json) => own.open === true && Number(first) <= Number(key) && Number(key) < Number(end);
  const shards = (listOf((site.placement as Fields).shards).items as Fields[]).filter(s => s.site === site.self && !isMoving(s.first));
  const values = (moving: boolean) => pairsOf<number, Json>(site.values).filter(([key]) => isMoving(key) === moving).map(assignment);
  const frozen = values(true), giving = frozen.length ? 'keeps a frozen copy' : 'keeps no copy';
  return {
    shards: shards.length,
    move: !own.open ? undefined : to === site.self ? `awaits one from ${from}` : giving,
    data: nonEmpty([{items: values(false)}, {label: 'frozen', items: frozen, temporary: true}]),
  };
}
