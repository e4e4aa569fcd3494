// The variables that a user's program shows, as text. Names and values keep the program's spelling.
import type {Json, NodeAt} from '../../core/protocol';
import type {Fields} from '../family';

const isObject = (value: Json | undefined): value is Fields => !!value && typeof value === 'object' && !Array.isArray(value);

// A string says why the server has none.
export const reportedVariables = (node: NodeAt | undefined) => (node?.state as Fields | null)?.variables;

export function textOf(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  return isObject(value) ? `{${linesOf(value).join(', ')}}` : JSON.stringify(value);
}

// Returns a line for each member of a container, with its key or its index.
export function linesOf(value: Json): string[] {
  const members = value && typeof value === 'object' ? Object.entries(value) : [];
  return members.length || isObject(value) ? members.map(([key, item]) => `${key}: ${textOf(item)}`) : [textOf(value)];
}

// A library that cuts a container short puts the number of the omitted members in their place.
export function sizeOf(container: Json): number {
  const omitted = (line: string) => /^(?:\.{3}: "|\d+: "\.{3} )(\d+) more"$/.exec(line)?.[1];
  return linesOf(container).reduce((size, line) => size + Number(omitted(line) ?? 1), 0);
}

export function variablesOf(node: NodeAt | undefined): Map<string, Json> {
  const all = reportedVariables(node);
  return new Map(isObject(all) ? Object.entries(all) : []);
}
