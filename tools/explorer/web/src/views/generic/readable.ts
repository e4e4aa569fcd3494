// A server's state as the table of states shows it.
import type {Json, NodeAt} from '../../core/protocol';
import type {Family, Fields} from '../family';

// `state` may be the node's with names and units. Unless `isWhole`, the log has the grid's indexes and words.
export function readableState({log, withNames}: Family, node: NodeAt, state: Json, isWhole: boolean): Json {
  if (!state || typeof state !== 'object' || Array.isArray(state)) return state;
  const fields: Fields = withNames?.(state) ?? state;
  if (isWhole || !log?.field || !(log.field in fields)) return fields;
  return {...fields, [log.field]: [...log.of(node).entries].map(([index, entry]) => [`entry ${index}`, entry.says()])};
}
