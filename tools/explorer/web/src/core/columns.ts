// Builds the columns of a run whose events the page already holds.
import {type Columns, kKinds, kNever, kNobody, type Node, type TraceEvent} from './protocol';

const numbered = (names: readonly string[]) => new Map(names.map((name, i) => [name, i]));
const kKindNumbers = numbered(kKinds);

// Appends to `words` the names of messages, facts and timers that it lacks.
export function columnsOf(events: TraceEvent[], first: number, nodes: Node[], words: string[]): Columns {
  const nodeNumbers = numbered(nodes.map(n => n.name)), wordNumbers = numbered(words);
  const node = (name = '') => nodeNumbers.get(name) ?? kNobody;
  const word = (name?: string) => {
    if (!name) return kNobody;
    if (!wordNumbers.has(name)) wordNumbers.set(name, words.push(name) - 1);
    return wordNumbers.get(name)!;
  };
  return {
    first,
    time: Float64Array.from(events, e => e.time_ns),
    step: Uint32Array.from(events, e => e.step),
    kind: Uint8Array.from(events, e => kKindNumbers.get(e.kind)!),
    node: Uint16Array.from(events, e => node(e.node)),
    peer: Uint16Array.from(events, e => node(e.peer)),
    what: Uint16Array.from(events, e => word(e.fact ?? e.type ?? (e.timer as string | undefined))),
    pair: Uint32Array.from(events, e => e.pair ?? kNever),
  };
}
