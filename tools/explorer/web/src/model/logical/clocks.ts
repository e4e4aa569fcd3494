// Lamport clocks (Lamport 1978) and vector clocks (Fidge 1988, Mattern 1989) of a run's events.
//
// - An event is a receive, a send, a timer that fires, a crash or a restart, at a server or a client.
//   The messages that a node sends in one step are one event, like a broadcast.
// - Clocks start at 0, and each event adds 1. A receive first takes the maximum with its send's clock.
// - Each delivered copy of a message is a receive. A lost message has only its send.
// - Clocks survive a crash, as if they were on disk.
// - Nothing else counts: not the first start, disk writes, facts, or a node's messages to itself.
//   The diagram draws every event that counts, so its numbers can be computed by hand.
// - In a recording that lacks its beginning, the receive of an earlier message is a local event.
//
// The ShiViz export (sim/core/vector_clock.h) has the same order, but counts every line of the trace.
// These clocks need only the columns, because a recording has no core to ask.
import {countWhile} from '../../../../../report/pages/diagram/chart.js';
import {type Columns, kKinds, kNever, kNobody} from '../../core/protocol';
import type {Run} from '../run';

// These bound time and memory.
export const kMostEvents = 200_000, kMostNodes = 64;

export interface LogicalEvent {
  number: number; // in the trace; of a broadcast, that of its first message
  step: number;
  node: number;
  kind: 'send' | 'receive' | 'timer' | 'crash' | 'restart';
  lamport: number;
  vector: number[]; // by the numbers of the nodes
  previous?: LogicalEvent; // at the same node
  send?: LogicalEvent; // of a receive
  messages?: number[]; // of a send: their numbers in the trace
  receives?: LogicalEvent[]; // of a send
}

export type Relation = 'selected' | 'past' | 'future' | 'concurrent';

export function relation(event: LogicalEvent, selected: LogicalEvent): Relation {
  if (event === selected) return 'selected';
  if (event.vector[event.node] <= selected.vector[event.node]) return 'past';
  return selected.vector[selected.node] <= event.vector[selected.node] ? 'future' : 'concurrent';
}

function kindOf({kind, node, peer, step}: Columns, i: number): LogicalEvent['kind'] | undefined {
  if (node[i] === kNobody) return undefined;
  switch (kKinds[kind[i]]) {
    case 'send': return node[i] === peer[i] ? undefined : 'send';
    case 'deliver': return node[i] === peer[i] ? undefined : 'receive';
    case 'start': return step[i] === 0 ? undefined : 'restart';
    case 'timer': return 'timer';
    case 'crash': return 'crash';
    default: return undefined;
  }
}

export class Clocks {
  readonly events: LogicalEvent[] = []; // in the order of the trace
  readonly byNode: LogicalEvent[][];
  read = 0; // lines of the trace

  constructor(nodes: number) {
    this.byNode = Array.from({length: nodes}, () => []);
  }

  // Requires that the columns begin with those of the previous call.
  extend(columns: Columns): void {
    for (; this.read < columns.time.length && this.events.length < kMostEvents; ++this.read) {
      const kind = kindOf(columns, this.read);
      if (kind) this.add(kind, this.read, columns);
    }
  }

  private add(kind: LogicalEvent['kind'], number: number, columns: Columns): void {
    const node = columns.node[number], step = columns.step[number], previous = this.byNode[node].at(-1);
    if (kind === 'send' && previous?.messages && previous.step === step) {
      previous.messages.push(number);
      return;
    }
    const send = kind === 'receive' ? this.sendOf(columns.pair[number], columns) : undefined;
    const lamport = Math.max(previous?.lamport ?? 0, send?.lamport ?? 0) + 1;
    const vector = this.byNode.map((_, n) => Math.max(previous?.vector[n] ?? 0, send?.vector[n] ?? 0));
    ++vector[node];

    const messages = kind === 'send' ? [number] : undefined;
    const event: LogicalEvent = {number, step, node, kind, lamport, vector, previous, send, messages, receives: messages && []};
    send?.receives!.push(event);
    this.events.push(event);
    this.byNode[node].push(event);
  }

  private sendOf(message: number, columns: Columns): LogicalEvent | undefined {
    if (message === kNever) return undefined;
    const events = this.byNode[columns.node[message]];
    return events[countWhile(events, event => event.number <= message) - 1];
  }
}

// The versions of a growing run share their columns' memory, so only their new events are read.
const known = new WeakMap<ArrayBufferLike, Clocks>();

export function clocksOf({columns, opened: {nodes}}: Run): Clocks {
  let clocks = known.get(columns.time.buffer);
  if (!clocks || clocks.read > columns.time.length || clocks.byNode.length !== nodes.length) {
    clocks = new Clocks(nodes.length);
    known.set(columns.time.buffer, clocks);
  }
  clocks.extend(columns);
  return clocks;
}
