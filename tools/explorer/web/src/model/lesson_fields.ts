// The form of a "Fix it" question. Each setting that may change gets a field, whose kind follows from
// the scenario's schema, or from the current value where the schema says nothing.
import type {Json, LessonQuestion} from '../core/protocol';
import {isContinuation} from './changes';
import type {Schema} from '../core/schema';

export type Unit = '' | 'ms' | '%';
export type Control =
  | {kind: 'switch'}
  | {kind: 'menu'; options: Json[]}
  | {kind: 'list'; options: Json[]} // a check box for each
  | {kind: 'number'; unit: Unit; min?: number; max?: number}
  | {kind: 'range'; unit: Unit; uniform: boolean; single: boolean} // as {"uniform": [low, high]}; also as one value
  | {kind: 'text'}
  | {kind: 'words'; numbers: boolean} // a list, typed with commas
  | {kind: 'json'};
export interface Field {
  pointer: string;
  name: string;
  about?: string;
  initial: Json;
  control: Control;
}
export type SchemaAt = (path: string[]) => Schema[];

const kMostFields = 24; // for one object that may change
const kMilliseconds: {[unit: string]: number} = {ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: 1e3, m: 6e4, min: 6e4, h: 36e5};

const isObject = (value: Json | undefined): value is {[key: string]: Json} =>
  !!value && typeof value === 'object' && !Array.isArray(value);
export const same = (a: Json | undefined, b: Json | undefined) => JSON.stringify(a) === JSON.stringify(b);
export const pointerOf = (setting: string) => setting.split('=', 1)[0];

export function parsed(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text; // as --set reads it
  }
}

export function isAllowed(setting: string, may: LessonQuestion['may']): boolean {
  if (isContinuation({setting})) return may.some(({pointer}) => isInjected(pointer));
  return may.some(({pointer}) => `${pointerOf(setting)}/`.startsWith(`${pointer}/`));
}
// Faults and single messages are changed in the diagram, and have no field.
export const isInjected = (pointer: string) => pointer.endsWith('/-') || pointer === '/overrides';

// Reads "1.5s" as 1500 for the unit ms, and "1/4" or 0.25 as 25 for %.
export function amountOf(value: Json | undefined, unit: Unit): number | undefined {
  if (typeof value === 'number') return unit === '%' ? value * 100 : value;
  if (typeof value !== 'string') return undefined;
  const [, digits, rest] = /^\s*(-?[\d.]+)\s*(.*?)\s*$/.exec(value) ?? [];
  const ratio = rest === '%' ? 1 : rest?.startsWith('/') ? 100 / Number(rest.slice(1)) : rest ? NaN : 100;
  const amount = Number(digits) * (unit === 'ms' ? kMilliseconds[rest] : unit === '%' ? ratio : rest ? NaN : 1);
  return Number.isFinite(amount) ? Number(amount.toPrecision(15)) : undefined;
}
export const withUnit = (amount: number, unit: Unit): Json => (unit ? `${amount}${unit}` : amount);

export function boundsOf(value: Json, unit: Unit): (number | undefined)[] {
  const inner = isObject(value) ? value.uniform : value;
  return (Array.isArray(inner) ? inner : [inner, inner]).map(one => amountOf(one, unit));
}
export function rangeOf([low, high]: number[], {unit, uniform, single}: Control & {kind: 'range'}): Json {
  const pair = [withUnit(low, unit), withUnit(high, unit)];
  return low === high && single ? pair[0] : uniform ? {uniform: pair} : pair;
}

function unitOf(schemas: Schema[], value: Json | undefined): Unit {
  const refers = (name: string) => schemas.some(schema => schema.$ref?.endsWith(`/${name}`));
  const written = (unit: Unit) => !schemas.length && typeof value === 'string' && amountOf(value, unit) !== undefined;
  if (refers('duration') || written('ms')) return 'ms';
  return refers('ratio') || (written('%') && /[%/]/.test(String(value))) ? '%' : '';
}

function controlOf(path: string[], value: Json, at: SchemaAt): Control {
  const schemas = at(path), items = at([...path, '*']);
  const has = (type: string) => schemas.some(schema => schema.type === type);
  const uniform = schemas.some(schema => schema.properties?.uniform) || (isObject(value) && 'uniform' in value);
  const inner = isObject(value) ? value.uniform : value, first = Array.isArray(inner) ? inner[0] : inner;
  const unit = unitOf([...schemas, ...items], first);
  const pair = schemas.some(schema => (schema as {maxItems?: number}).maxItems === 2)
    || (!schemas.length && !!unit && Array.isArray(inner) && inner.length === 2);
  if ((pair || uniform) && (value === null || amountOf(first, unit) !== undefined))
    return {kind: 'range', unit, uniform, single: schemas.some(schema => schema.anyOf)};
  if (typeof value === 'boolean' || (value === null && has('boolean'))) return {kind: 'switch'};
  if (Array.isArray(value) || (value === null && has('array'))) return listControl(path, value ?? [], items);
  if (isObject(value)) return {kind: 'json'};
  const options = schemas.flatMap(schema => schema.enum ?? []);
  if (options.length && !has('string') && !has('integer')) return {kind: 'menu', options};
  if (unit || typeof value === 'number' || (value === null && has('integer'))) {
    const limits = (unit ? [] : schemas) as {minimum?: number; maximum?: number}[];
    return {kind: 'number', unit, min: limits.findLast(s => 'minimum' in s)?.minimum, max: limits.findLast(s => 'maximum' in s)?.maximum};
  }
  return {kind: 'text'};
}

function listControl(path: string[], value: Json[], items: Schema[]): Control {
  // A protocol has dozens of mutants, and only those that are enabled can be at fault.
  if (value.some(item => typeof item === 'object') || (path.at(-1) === 'mutants' && value.length)) return {kind: 'list', options: value};
  const options = items.flatMap(schema => schema.enum ?? []);
  if (options.length && options.length >= value.length && value.every(item => options.includes(item))) return {kind: 'list', options};
  if (items.some(schema => schema.type === 'object')) return {kind: 'json'};
  return {kind: 'words', numbers: typeof value[0] === 'number' || items.some(schema => schema.type === 'integer')};
}

function fieldsAt(pointer: string, now: Json | undefined, at: SchemaAt, prefix = ''): Field[] {
  const steps = pointer.split('/').slice(1), path = steps.map(step => (/^\d+$/.test(step) ? '*' : step));
  const schemas = at(path), initial = now ?? schemas.find(schema => 'default' in schema)?.default ?? null;
  const name = prefix + steps.slice(path.at(-1) === '*' ? -2 : -1).join(' ').replaceAll('_', ' ');
  const control = controlOf(path, initial, at), members = isObject(initial) ? initial : {};
  const keys = new Set([...Object.keys(members), ...schemas.flatMap(schema => Object.keys(schema.properties ?? {}))]);
  if (keys.size && (control.kind === 'json' || (control.kind === 'text' && initial === null))) {
    return [...keys].flatMap(key => fieldsAt(`${pointer}/${key}`, members[key], at, steps.length > 1 ? `${name}: ` : ''))
      .filter(field => field.control.kind !== 'json').slice(0, kMostFields);
  }
  return [{pointer, name, about: schemas.find(schema => schema.description)?.description, initial, control}];
}

export function fieldsOf(may: LessonQuestion['may'], at: SchemaAt): Field[] {
  const all = may.filter(({pointer}) => !isInjected(pointer))
    .flatMap(({pointer, now}) => fieldsAt(pointer, now ? parsed(now) : undefined, at));
  return all.filter((field, i) => all.findIndex(other => other.pointer === field.pointer) === i);
}

export function valueIn(settings: string[], {pointer, initial}: Field): Json {
  const setting = settings.findLast(one => pointerOf(one) === pointer);
  return setting === undefined ? initial : parsed(setting.slice(pointer.length + 1));
}

// Returns the settings with the field at `value`. A field that is back at its initial value, in
// whatever spelling, has no setting.
export function withValue(settings: string[], {pointer, initial, control}: Field, value: Json): string[] {
  const plain = (one: Json) => ('unit' in control ? boundsOf(one, control.unit).map(bound => bound ?? null) : one);
  const others = settings.filter(setting => pointerOf(setting) !== pointer);
  return same(plain(value), plain(initial)) ? others : [...others, `${pointer}=${JSON.stringify(value)}`];
}

export function isReversed({control}: Field, value: Json): boolean {
  if (control.kind !== 'range') return false;
  const [low = 0, high = 0] = boundsOf(value, control.unit);
  return low > high;
}
