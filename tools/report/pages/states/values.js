// The values of a server's state as text. A program's JSON has other conventions than a protocol's.
/**
 * @typedef {ReturnType<JSON['parse']>} Json
 */

const FIRST_LIVENESS_KEY = 2 ** 40, LIVENESS_KEYS = 2 ** 24;  // liveness_keys.h
const NEVER = /^-?922337203685477580[78]$/;
const NO_STRING = /^\ufdd0|^-?\d{16,}$/;  // a label, or a number that a double cannot hold

/** @type {(value: Json) => boolean} */
export const isNested = value => typeof value === 'object' && value !== null;
/** @type {(value: Json) => boolean} */
export const isBlank = value => (isNested(value) ? Object.values(value).every(isBlank) : !value || value === 'none');
// A protocol's JSON has a map as a list of pairs.
/** @type {(list: Json[], isProgram?: boolean) => boolean} */
export const isMap = (list, isProgram) => !isProgram && list.every(item => Array.isArray(item) && item.length === 2) &&
  new Set(list.map(([key]) => JSON.stringify(key))).size === list.length;

// The explorer gets a long list without its beginning, and with the number of those items in their place.
/** @type {(list: Json[]) => number} */
export const leftOut = list => Number(list[0]?.left_out ?? 0);

// A lab's library that cuts a container short puts the number of the omitted members in their place.
// Returns that number if this member is such a marker, and otherwise 0.
/** @type {(member: [string, Json]) => number} */
export const omittedBy = ([key, item]) =>
  (typeof item === 'string' ? Number(/^(?:\d+ )?\.{3} (\d+) more$/.exec(`${key} ${item}`)?.[1] ?? 0) : 0);

// A program writes its maps and its records as objects. Only the former are shown in part.
/** @type {(value: Json) => boolean} */
export const isKeyedByData = value => Object.keys(value).every(key => /[^a-z_]/i.test(key)) && Object.keys(value).length > 0;

// Abbreviates hashes and names the liveness check's keys, as the printer in value_text.h does.
/** @type {(text: string) => string} */
export const withShortNumbers = text => text.replace(/\d{16,}/g, digits => `#${digits.slice(0, 4)}`)
  .replace(/(?:k|(?<=key=|\[))(\d+)/g, (whole, digits) => {
    const index = digits - FIRST_LIVENESS_KEY;
    return index >= 0 && index < LIVENESS_KEYS ? `check${index}` : whole;
  });

// U+FDD0 precedes a label, such as a name that the explorer has put in place of a number.
/** @type {(value: Json, isProgram?: boolean, isInner?: boolean) => string} */
export function textOf(value, isProgram = false, isInner = false) {
  /** @type {(part: Json) => string} */
  const inner = part => textOf(part, isProgram, true);
  if (value === undefined) return '';
  if (isProgram && typeof value === 'string' && !NO_STRING.test(value)) return JSON.stringify(value);
  if (!isNested(value)) return String(value ?? 'none').replace(/\p{Cc}+/gu, ' ').replace('\ufdd0', '').replace(NEVER, 'never');
  if (Array.isArray(value)) {
    const before = leftOut(value), rest = before ? value.slice(1) : value;
    const items = isMap(rest, isProgram) ? rest.map(([key, item]) => `${inner(key)}: ${inner(item)}`) : rest.map(inner);
    return `[${before ? `${before} earlier, ` : ''}${items.join(', ')}]`;
  }
  const members = Object.entries(value);
  if (isProgram) return `{${members.map(([key, member]) => `${key}: ${inner(member)}`).join(', ')}}`;
  const text = members.filter(([, member]) => !isBlank(member) || (member === 0 && members.length <= 4))
    .map(([key, member]) => (member === true ? key : `${key}=${inner(member)}`)).join(' ');
  return isInner || !text ? `{${text}}` : text;
}

// A program's variables replace what its facts imply.
/** @type {(state: Json) => Json} */
export function programState(state) {
  if (!state) return state;
  const {variables, timers} = state;
  const implied = {...state, initialized: undefined, last_log_lines: undefined, timers: undefined};
  return {...isNested(variables) ? variables : implied, '(timers)': timers};
}
