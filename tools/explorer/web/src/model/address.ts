// The address says what is looked at: "#/run?scenario=raft/leader_crash.json&seed=7&step=120". Whoever
// gets the link sees the same place in the same run. What is in no folder travels in the address itself.
import {change, type Change, needed} from './changes';

export const kEngine = '0.15'; // as in sim/run/engine_version.h; every address names it

export function engineOf(about: URLSearchParams): string | undefined {
  return /^\d+(\.\d+)+/.exec(about.get('engine') ?? '')?.[0];
}
export function isOfNewerEngine(about: URLSearchParams): boolean {
  return (engineOf(about) ?? kEngine).localeCompare(kEngine, 'en', {numeric: true}) > 0;
}

export interface Address {
  page: string; // "run", "lesson", "editor"; "" is the first page
  about: URLSearchParams;
}

export function readAddress(hash: string): Address {
  const [, page = '', query = ''] = /^#?\/?([^?]*)\??(.*)$/.exec(hash) ?? [];
  return {page, about: new URLSearchParams(query)};
}
export function writeAddress(page: string, about: {[key: string]: string | string[] | undefined}): string {
  const out = new URLSearchParams();
  for (const [key, value] of Object.entries<string | string[] | undefined>({...about, engine: kEngine}))
    for (const one of Array.isArray(value) ? value : value === undefined ? [] : [value]) out.append(key, one);
  const query = out.toString().replaceAll('%2F', '/').replaceAll('%3A', ':');
  return `#/${page}?${query}`;
}

export interface Place {
  scenario?: string; // a file of the library
  text?: string; // packed: a scenario that is in none, or an edit of that file
  lesson?: string; // whose challenge it is
  seed?: string;
  changes: Change[];
  step?: number;
  node?: string;
  time?: number; // ns, if later than the step's
  message?: number; // selected: the event of its sending
  view?: string; // of the timeline
  tab?: string; // of the panel
  group?: string;
  clocks?: string; // that the message diagram shows
  event?: number; // selected among those clocks
}
export function readPlace(about: URLSearchParams): Place {
  const get = (key: string) => about.get(key) ?? undefined;
  const count = (key: string) => (/^\d+$/.test(get(key) ?? '') ? Number(get(key)) : undefined);
  return {
    scenario: get('scenario'), text: get('text'), lesson: get('lesson'), seed: get('seed'), node: get('node'),
    changes: [...about.getAll('set').map(change), ...about.getAll('need').map(needed)],
    step: count('step'), time: count('time'), message: count('message'), view: get('view'), tab: get('tab'), group: get('group'),
    clocks: get('clocks'), event: count('event'),
  };
}
export function writePlace(place: Place, page = 'run'): string {
  const {changes, step, time, message, event, ...rest} = place;
  const settings = (areNeeded: boolean) => changes.filter(c => !!c.needed === areNeeded).map(c => c.setting);
  return writeAddress(page, {
    ...rest, set: settings(false), need: settings(true), step: step?.toString(), time: time?.toString(), message: message?.toString(),
    event: event?.toString(),
  });
}

// Returns a warning if other machines cannot open this page's links.
export function linkNote(): string | undefined {
  if (document.getElementById('ordain-recording')) return 'This address works only with this file. Send the file too.';
  const isLocal = location.protocol === 'file:' || ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
  return isLocal ? 'This address works only on this machine. Elsewhere, add the part from # on to the explorer’s address.' : undefined;
}

export async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

export const kMostLinkBytes = 4_000_000; // the size of the largest scenario that the core reads
const kInflatedAtOnce = 1024; // bytes of a link, which become 1 MB at most

export async function unpack(packed: string): Promise<string> {
  let text: string | undefined;
  try {
    const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    text = await inflate(Uint8Array.from(binary, c => c.charCodeAt(0)));
  } catch (cause) {
    throw new Error('This link is incomplete or damaged. Mail and chat programs often cut long links: ' +
      'copy the whole link again, or ask for the scenario file.', {cause});
  }
  if (text === undefined)
    throw new Error(`The scenario in this link is larger than the limit of ${kMostLinkBytes / 1e6} MB.`);
  return text;
}
// Returns nothing as soon as the text exceeds the limit. A browser inflates a chunk in one go, so the
// chunks are small.
async function inflate(bytes: Uint8Array): Promise<string | undefined> {
  let at = 0;
  const chunks = new ReadableStream({
    pull: out => (at < bytes.length ? out.enqueue(bytes.slice(at, (at += kInflatedAtOnce))) : out.close()),
  });
  const reader = chunks.pipeThrough<Uint8Array>(new DecompressionStream('gzip')).getReader();
  const decoder = new TextDecoder();
  let text = '', size = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    size += part.value.length;
    if (size > kMostLinkBytes) {
      await reader.cancel();
      return undefined;
    }
    text += decoder.decode(part.value, {stream: true});
  }
  return text + decoder.decode();
}
