// The variables that a user's program shows, as rows of text. Names and values keep the program's spelling.
import type {Json, NodeAt} from '../../core/protocol';
import type {Fields} from '../family';

type Value = Json | undefined; // undefined: this server has no such variable
export interface Values {
  now: Value;
  before: Value; // the shown step
}
export interface Row {
  path: string;
  name: string;
  depth: number;
  folds: boolean;
  cells: {text: string; changed: boolean; was: string}[];
}

const kRoom = 40; // characters; a longer container is described by its size

const isContainer = (value: Value): value is Fields | Json[] => !!value && typeof value === 'object';
const membersOf = (value: Value) => new Map<string, Json>(isContainer(value) ? Object.entries(value) : []);

// A string says why the server has none.
export const reportedVariables = (node: NodeAt) => (node.state as Fields | null)?.variables;

function textOf(value: Value): string {
  if (!isContainer(value)) return JSON.stringify(value) ?? '';
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  return `{${Object.entries(value).map(([key, item]) => `${key}: ${textOf(item)}`).join(', ')}}`;
}
const isLong = (value: Value) => isContainer(value) && textOf(value).length > kRoom;

// A library that cuts a container short puts the number of the omitted members in their place.
function shortText(value: Value): string {
  if (!isLong(value)) return textOf(value);
  const omitted = ([key, item]: [string, Json]) => /^(?:\.{3} "|\d+ "\.{3} )(\d+) more"$/.exec(`${key} ${textOf(item)}`)?.[1];
  const size = [...membersOf(value)].reduce((sum, member) => sum + Number(omitted(member) ?? 1), 0);
  return `${size} ${size === 1 ? 'item' : 'items'}`;
}

// Returns a row for each member of the servers' containers. An unfolded row is followed by those of its own members.
// The variables in which the servers differ come first.
export function rowsOf(servers: Values[], unfolded: string[], parents: string[] = []): Row[] {
  const members = servers.map(({now, before}) => ({now: membersOf(now), before: membersOf(before ?? now)}));
  const names = [...new Set(members.flatMap(({now}) => [...now.keys()]))], known = members.filter(({now}) => now.size);
  const differing = parents.length ? [] : names.filter(name => new Set(known.map(({now}) => textOf(now.get(name)))).size > 1);
  return [...new Set([...differing, ...names])].flatMap(name => {
    const values = members.map(({now, before}) => ({now: now.get(name), before: before.get(name)}));
    const path = JSON.stringify([...parents, name]), folds = values.some(({now}) => isLong(now));
    const cells = values.map(({now, before}, i) => ({
      text: shortText(now), was: shortText(before), changed: isContainer(servers[i].now) && textOf(now) !== textOf(before),
    }));
    const inner = folds && unfolded.includes(path) ? rowsOf(values, unfolded, [...parents, name]) : [];
    return [{path, name, depth: parents.length, folds, cells}, ...inner];
  });
}
