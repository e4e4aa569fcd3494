// What somebody does to a run, as a setting of its scenario: `ordain run --set ...` does it again. The
// words for it follow from the setting, so that an address or a file needs nothing else.
import type {Entry} from '../core/play_protocol';
import {toStrictJson} from './scenario_json';

export interface Change {
  setting: string; // "/faults/-={...}", as --set takes it
  text: string; // "n3 crashes at 0.254 s"
  time?: number; // ns, when it strikes
  needed?: true; // it was made for a mutant, and goes when the mutant does
}

export const seconds = (ns: number) => `${(ns / 1e9).toFixed(3)} s`;
export function span(ns: number): string {
  if (ns >= 1e9) return `${(ns / 1e9).toFixed(2)} s`;
  return ns >= 1e7 ? `${Math.round(ns / 1e6)} ms` : `${Math.round(ns / 1e5) / 10} ms`;
}
// Of "shard2.n1" what tells it from its group's others.
export const inGroup = (name: string) => name.slice(name.lastIndexOf('.') + 1);
export function list(names: string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

// The user's entries, in place of those that the scenario's text has.
export function continuation(scenario: string, entries: Entry[]): Change[] {
  const cleared = Object.keys(JSON.parse(toStrictJson(scenario)).continuation ?? {}).length ? ['/continuation={"events":[]}'] : [];
  return [...cleared, ...entries.map(entry => `/continuation/events/-=${JSON.stringify(entry)}`)].map(change);
}
export const isContinuation = ({setting}: Pick<Change, 'setting'>) => /^\/continuation[/=]/.test(setting);
export const isFault = ({setting}: Change) => setting.startsWith('/faults/-='); // of a live run or an older link
export const isAction = (one: Change) => isFault(one) || /^\/(overrides\/|config\/requests\/-=)/.test(one.setting);
// The liveness phase would end the reader's faults, and stop other servers.
export const kNoHealing = '/liveness=false';
export const kRules = '/fault_semantics=';

// `choice` is a message's name in a scenario: "n1>n2#17".
const override = (choice: string, what: string) =>
  change(`/overrides/${choice.replaceAll('~', '~0').replaceAll('/', '~1')} ${what}`);
// The message takes so much longer than the shortest time that its link allows.
export const arrive = (choice: string, beyond: number) => override(choice, `delay="${Math.max(0, Math.round(beyond))}ns"`);

// Adds a client to a Raft scenario that has none. It sends `node` a value that no `earlier` change writes.
const kRequest = '/config/requests/-', kFirstValue = 1001;
export function request(node: string, time: number, earlier: Change[]): Change {
  const values = earlier.map(c => Number(c.setting.startsWith(kRequest) && /"value":(\d+)/.exec(c.setting)?.[1]) || 0);
  const value = Math.max(kFirstValue - 1, ...values) + 1;
  return change(`${kRequest}=${JSON.stringify({at: `${Math.round(time) + 1}ns`, to: node, value})}`);
}

export const mutants = (names: string[]) => change(`/mutants=${JSON.stringify(names)}`);
export function needed(setting: string): Change {
  return {setting, text: `For the mutant: ${setting.replace(/^\/(config\/)?/, '').replace('=', ' = ')}`, needed: true};
}
export const isMutants = ({setting}: Change) => setting.startsWith('/mutants=');

// ---- and back: what a setting does, in words. Faults come from live runs and older links ----
export function change(setting: string): Change {
  const split = setting.indexOf('='), place = setting.slice(0, split), value = setting.slice(split + 1);
  const said = place === '/faults/-' ? faultWords(value) : place === kRequest ? requestWords(value) : undefined;
  return {setting, ...(said ?? {text: otherWords(place, value)})};
}

function requestWords(text: string): {text: string; time?: number} {
  const {at, to, value} = (parse(text) ?? {}) as {[key: string]: unknown};
  const time = Number(/^(\d+)ns$/.exec(String(at))?.[1]) - 1, words = `Request to ${to}: write ${value}`;
  return Number.isNaN(time) ? {text: `${words} at ${at}`} : {text: `${words} at ${seconds(time)}`, time};
}

function faultWords(value: string): {text: string; time?: number} {
  const fault = parse(value) as {[key: string]: unknown} | undefined;
  const time = Number(/^(\d+)ns$/.exec(String(fault?.at))?.[1]);
  const text = fault && Object.entries(kFaults).flatMap(([kind, say]) =>
    kind in fault ? [say(fault[kind])] : [])[0];
  if (!text || Number.isNaN(time)) return {text: `Fault: ${value}`};
  return {text: `${text} at ${seconds(time - 1)}`, time: time - 1};
}
const kFaults: {[kind: string]: (value: unknown) => string} = {
  crash: node => `${node} crashes`,
  restart: node => `${node} restarts`,
  pause: node => `${node} pauses`,
  resume: node => `${node} resumes`,
  heal: () => 'The network heals',
  partition: shape => {
    const {groups: [side = [], rest = []] = [], one_way: way} = (shape ?? {}) as {groups?: string[][]; one_way?: {from: string; to: string}};
    if (way) return `The link from ${way.from} to ${way.to} is cut`;
    if (side.length === 1 && rest.length === 1) return `The link between ${side} and ${rest} is cut`;
    if (side.length > 1) return `${list(side)} are separated from the rest`;
    return side.length ? `${side[0]} is isolated` : 'The network is partitioned';
  },
};

function otherWords(place: string, value: string): string {
  const message = /^\/overrides\/(.+)>(.+)#(\d+) (drop|duplicate|delay)$/.exec(place);
  if (message) {
    const [, from, to, number, what] = message;
    const late = /^"?0/.test(value) ? 'has the minimum latency' : `is delayed by ${milliseconds(String(parse(value) ?? value))}`;
    return `Message ${number} from ${from} to ${to} ${{drop: 'is dropped', duplicate: 'is duplicated'}[what] ?? late}`;
  }
  const timer = /^\/overrides\/clock (.+)#(\d+) after$/.exec(place);
  if (timer) return `${timer[1]}\u2019s timer ${timer[2]} fires after ${milliseconds(String(parse(value)))}`;
  if (`${place}=${value}` === kNoHealing) return 'No automatic healing';
  if (`${place}=` === kRules) return `Rules of engine ${value}`;
  if (place === '/mutants') {
    const names = parse(value) as string[];
    return names?.length ? `Mutant${names.length > 1 ? 's' : ''}: ${names.join(', ')}` : 'No mutants';
  }
  return `${place.slice(1).replaceAll('/', ' ')}: ${value}`;
}
// "40ms" and "40000000ns" alike.
function milliseconds(text: string): string {
  const ns = /^(\d+)ns$/.exec(text)?.[1];
  return ns === undefined ? text.replace(/(?<=\d)(?=[a-z])/, ' ') : `${(Number(ns) / 1e6).toLocaleString('en', {maximumFractionDigits: 1})} ms`;
}
function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const quoted = (text: string) => (/^[\w./=:,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
const options = (seed: string | undefined, changes: Change[]) =>
  `${seed ? ` --seed ${seed}` : ''}${changes.map(c => ` --set ${quoted(c.setting)}`).join('')}`;

// The command that makes the same run outside the page.
export function command(file: string, seed: string | undefined, changes: Change[]): string {
  return `ordain run ${quoted(file.startsWith('-') ? `./${file}` : file)}${options(seed, changes)}`;
}
// The same for a scenario that is in no file.
export function pipedCommand(scenario: string, seed: string | undefined, changes: Change[]): string {
  return `printf %s ${quoted(scenario)} | ordain run -${options(seed, changes)}`;
}
