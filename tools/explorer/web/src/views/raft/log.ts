// A server's log as its state describes it, whole or behind a snapshot.
import {lengthOf, listOf} from '../../core/lists';
import {keyName, withValueWords} from '../../model/key_names';
import type {NodeAt} from '../../core/protocol';
import type {Log} from '../../model/log';
import type {Fields} from '../family';

export function logOf({state}: Pick<NodeAt, 'state'>): Log {
  const s = (state ?? {}) as Fields, log = s.log as Fields[] | Fields | null, committed = Number(s.commit_index ?? 0);
  const whole = Array.isArray(log) ? {entries: log, base: (s.snapshot as Fields | null)?.last_index ?? 0} : (log ?? {}) as Fields;
  const {before, items} = listOf(whole.entries);
  const compacted = Number(whole.base ?? whole.base_index ?? 0), first = compacted + before + 1;
  const entries = new Map((items as Fields[]).map((e, i) => [first + i, {
    tone: Number(e.term), text: String(e.term), id: String(e.term), committed: first + i <= committed,
    caption: typeof e.entry === 'string' ? reportedCaption(e.entry) : lengthOf((e.configuration as Fields | undefined)?.outgoing) ? 'joint' : captionOf(e.command as Fields | undefined),
    says: () => `${typeof e.entry === 'string' ? withValueWords(e.entry) : e.entry ?? says(e.command as Fields | undefined)}, term ${e.term}`,
  }]));
  const progress = s.role === 'leader' ? (s.progress as unknown as Log['progress']) : undefined;
  return {entries, compacted, omitted: first - 1, progress, voters: votersOf(s)};
}

// Returns two lists during joint consensus, the old one first.
export function votersOf({configuration}: Fields): string[][] | undefined {
  const {outgoing, voters} = (configuration ?? {}) as {outgoing?: string[]; voters?: string[]};
  return voters && (outgoing?.length ? [outgoing, voters] : [voters]);
}

export function captionOf(command: Fields | undefined): string {
  if (!command?.function) return 'config';
  const {function: what, key, value, new_value: next} = command;
  if (what === 'none') return 'no-op';
  if (what === 'get' || what === 'read') return `get ${keyName(key)}`;
  return what === 'put' || what === 'write' ? `${keyName(key)}=${next || value}` : String(what);
}

// A program reports any JSON value as its command. One that contains a request of lin-kv reads like
// a command of the bundled Raft, and any other is abbreviated.
function reportedCaption(json: string): string {
  const kLongest = 9;
  let request: Fields | undefined;
  try {
    JSON.parse(json, (_, value: Fields | null) => {
      if (value?.key !== undefined && ['read', 'write', 'cas'].includes(value.type as string)) request = value;
      return value;
    });
  } catch {
    // A long command is cut short.
  }
  if (json === 'null') return 'no-op';
  const text = withValueWords(request ? captionOf({function: request.type, key: request.key, value: request.value ?? 0})
    : json.replace(/"[^"]*": |["{}[\]]/g, ''));
  return text.length > kLongest ? `${text.slice(0, kLongest - 1)}…` : text;
}

export function says(command: Fields | undefined): string {
  if (!command?.function) return 'configuration change';
  const {function: what, key, value, new_value: next} = command;
  if (what === 'none') return 'no-op';
  if (what === 'get' || what === 'read') return `${what} ${keyName(key)}`;
  return what === 'cas' ? `compare-and-set ${keyName(key)} from ${value} to ${next}` : `${what} ${keyName(key)} = ${next || value}`;
}
