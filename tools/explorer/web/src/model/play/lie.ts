// Turns the user's edits of a message into a story's entry.
import type {EditableField, Entry, InFlight} from '../../core/play_protocol';

export type Edits = {[path: string]: string | null | undefined}; // null removes the field

export const isInRemoved = (path: string, edits: Edits): boolean =>
  Object.keys(edits).some(outer => edits[outer] === null && path.startsWith(`${outer}.`));

const kFewFields = 4;

// Splits a message's fields into those that the editor shows at once, and the rest. The first are the
// message's own, without its signature, and the keys and values inside it.
export function leadingFields(fields: EditableField[]): [EditableField[], EditableField[]] {
  const leads = ({path}: EditableField) => fields.length <= kFewFields || (path.includes('.') ? /\.(key|value)$/.test(path) : path !== 'signed_by');
  return [fields.filter(leads), fields.filter(field => !leads(field))];
}

const changedFields = ({fields = []}: InFlight, edits: Edits) =>
  fields.filter(({path, value}) => edits[path] !== undefined && edits[path] !== value && !isInRemoved(path, edits));

// The core also reads a number from a string, which keeps a long one exact.
const asJson = (text: string | null) => (text !== null && /^(true|false|0|-?[1-9]\d{0,14})$/.test(text) ? JSON.parse(text) : text);

// Returns undefined if nothing has changed.
export function lieEntry(message: InFlight, edits: Edits): Entry | undefined {
  const set = changedFields(message, edits).map(({path}) => [path, asJson(edits[path]!)]);
  return set.length ? {lie: {...(message.entries.lie!.lie as Entry), set: Object.fromEntries(set)}} : undefined;
}

// Returns the other nodes whose signed values the edits change.
export const brokenSignatures = (message: InFlight, edits: Edits): string[] =>
  [...new Set(changedFields(message, edits).flatMap(({signer}) => (signer && signer !== message.from ? signer : [])))];
