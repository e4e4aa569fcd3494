// Which fields of a state say most about it, and their values as short text.
import {lengthOf, listOf} from '../../core/lists';
import type {Json, NodeAt} from '../../core/protocol';
import type {Fields, StateField} from '../family';
import {wordsOf} from './badges';

export type Path = string[];

const kDeepest = 3; // levels of nested structs that are shown field by field
const kSmallStruct = 4; // fields
const kLongestText = 24, kLongestList = 16, kLongestWhole = 160; // characters
const kLarge = 1e6; // such a number is usually a time or a hash
const kNeverTime = /^-?922337203685477580[78]$/;

const isObject = (value: Json | undefined): value is Fields => !!value && typeof value === 'object' && !Array.isArray(value);
const isPlain = (value: Json) => value === null || typeof value !== 'object';
export const membersOfState = (state: Json): Fields => (isObject(state) ? state : {state});
const valueAt = (state: Json, path: Path) =>
  path.reduce<Json | undefined>((value, name) => (isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined), membersOfState(state));

// Returns undefined once the text exceeds `room`. Structs inside a container omit their empty fields.
function spelled(value: Json, room: number, isInner = false): string | undefined {
  if (isPlain(value)) return short(value);
  if (lengthOf(value) > room / 2 || listOf(value).before) return undefined;
  const isMap = Array.isArray(value) && value.length > 0 && value.every(item => Array.isArray(item) && item.length === 2);
  const members = isMap ? (value as [Json, Json][]) : Object.entries(value as Fields).filter(([, item]) => !isInner || !isObject(value) || item);
  let text = '';
  for (const [name, item] of members) {
    const left = room - text.length, key = isMap ? spelled(name, left, true) : name, inner = spelled(item, left, true);
    if (key === undefined || inner === undefined) return undefined;
    text += `${text && ', '}${isMap || isObject(value) ? `${key}: ` : ''}${inner}`;
  }
  return text.length + 2 > room ? undefined : isMap || isObject(value) ? `{${text}}` : `[${text}]`;
}

// A container that needs more than `room` characters is described by its size.
export function short(value: Json, room = kLongestList): string {
  if (value === null) return 'none';
  if (typeof value !== 'object') {
    const letters = [...String(value).slice(0, 4 * kLongestText)];
    if (kNeverTime.test(letters.join(''))) return 'never';
    return letters.length > kLongestText ? `${letters.slice(0, kLongestText - 1).join('')}…` : letters.join('') || '""';
  }
  const size = lengthOf(value);
  return size ? spelled(value, room) ?? `${size} ${size === 1 ? 'item' : 'items'}` : 'empty';
}

// Lower is better: enums and small numbers, sizes of containers, flags, and last long values.
function cost(values: Json[]): number {
  const known = values.filter(value => value !== null);
  if (known.some(value => typeof value === 'object')) return 1;
  if (known.some(value => Math.abs(Number(value)) >= kLarge || String(value).length > kLongestText)) return 3;
  return known.length && known.every(value => typeof value !== 'boolean') ? 0 : 2;
}

// Ranks the fields of some states of a run. Fields that change over time come first; ties keep the order
// of declaration.
export function rankFields(samples: NodeAt[]): Path[] {
  const nodes = new Set(samples.map(sample => sample.node)), found: {path: Path; cost: number}[] = [];
  const visit = (path: Path) => {
    const held = samples.map(({node, state}) => ({node, value: valueAt(state, path)!})).filter(({value}) => value !== undefined);
    const values = held.map(({value}) => value), keys = values.map(value => (isObject(value) ? Object.keys(value) : []));
    const names = [...new Set(keys.flat())];
    // JSON does not tell a struct from a map, but a struct always has the same keys. A small one may omit
    // some of them, as long as one container is always there.
    const hasCore = names.length <= kSmallStruct && names.some(name => values.every(value => isObject(value) && !isPlain(value[name] ?? null)));
    const isStruct = names.length > 0 && path.length < kDeepest
      && (hasCore || keys.every(own => own.length === names.length)) && !names.some(name => nodes.has(name));
    if (!path.length || isStruct) return names.forEach(name => visit([...path, name]));
    const changes = new Set(held.map(one => JSON.stringify(one))).size > new Set(held.map(({node}) => node)).size;
    const isOwnName = held.every(({node, value}) => node === value);
    found.push({path, cost: isOwnName ? 8 : cost(values) + (changes ? 0 : 4)});
  };
  visit([]);
  return found.sort((a, b) => a.cost - b.cost).map(({path}) => path);
}

// Puts the fields in their earlier order, and new ones last. A struct and its members count as the same field.
export function inOrderOf(earlier: Path[], paths: Path[]): Path[] {
  const isRelated = (a: Path, b: Path) => a.slice(0, b.length).every((name, i) => name === b[i]);
  const placeOf = (path: Path) => [...earlier, path].findIndex(other => isRelated(path, other));
  return [...paths].sort((a, b) => placeOf(a) - placeOf(b));
}

// Returns those of the fields that the state has.
export function fieldsOf(state: Json, paths: Path[]): StateField[] {
  return paths.flatMap(path => {
    const value = valueAt(state, path), name = path.flatMap(wordsOf).join(' ').toLowerCase();
    return value === undefined ? [] : [{key: path.join('.'), name, text: short(value), whole: short(value, kLongestWhole), value}];
  });
}
