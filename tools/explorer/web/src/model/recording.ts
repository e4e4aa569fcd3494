// A run of real processes as a source: what they have told so far. It grows, and so each look at it is
// a source of its own. Of the nodes it knows what they were like now and then, not after each step.
import {columnsOf} from '../core/columns';
import type {At, Changes, Json, Moment, Opened, Statement, Told, TraceEvent, Violation} from '../core/protocol';
import type {Source} from './source';

interface Look {
  step: number; // from then on
  up: boolean;
  paused: boolean;
  state: Json;
}
const kLives: {[kind: string]: Partial<Look>} = {
  start: {up: true, paused: false}, crash: {up: false, paused: false}, pause: {paused: true}, resume: {paused: false},
};

export class Recording {
  time = 0; // ns
  private readonly events: TraceEvent[] = [];
  private readonly moments: Moment[] = [];
  private readonly looks: Map<string, Look[]>;
  private readonly cuts: Told['cuts'] = [];
  private readonly truths: {step: number; truth: Statement[]}[] = [];
  private readonly firstTruth: Statement[];
  private readonly words: string[] = [];

  // `twin`: of the same scenario, simulated; its nodes begin alike.
  constructor(private readonly twin: Opened, start: At) {
    this.looks = new Map(start.nodes.map(({node, state}) => [node, [{step: 0, up: true, paused: false, state}]]));
    this.firstTruth = start.truth.filter(({is}) => is !== 'role'); // a live run reports no roles
  }

  get steps(): number {
    return this.events.length;
  }
  take({time_ns, events, moments, states, cuts, truth}: Told): void {
    this.time = time_ns;
    this.events.push(...events);
    this.moments.push(...moments);
    this.cuts.push(...cuts);
    if (truth) this.truths.push({step: this.steps, truth});
    // In the order of their steps: a node that has died shows what it was like before.
    const lives = events.filter(e => e.node && e.kind in kLives).map(e => ({step: e.step, node: e.node!, ...kLives[e.kind]}));
    // A state is seen before its facts are told, which wait for the disk: it belongs to the next step.
    const seen = states.map(s => ({...s, step: s.step + 1}));
    for (const {node, ...look} of [...lives, ...seen].sort((a, b) => a.step - b.step)) {
      const known = this.looks.get(node)!;
      known.push({...known.at(-1)!, ...look});
    }
  }

  source(violations: Violation[] = [], undecided?: string): Source {
    const events = this.events.length, verdict = violations.length ? 'violation' : undecided ? 'undecided' : 'pass';
    const opened: Opened = {
      ...this.twin, nodes: this.twin.nodes.map(node => ({...node, has_log: false})), // processes report only their states
      digest: '', verdict, expected: !violations.length, undecided, violations, warnings: [],
      steps: events, events, end_ns: this.time, words: this.words,
    };
    return {
      opened,
      simulated: false,
      columns: async (first, last) => columnsOf(this.events.slice(first, last + 1), first, this.twin.nodes, this.words),
      events: async (first, last, kinds) => this.events.slice(first, last + 1).filter(e => !kinds || kinds.includes(e.kind)),
      story: async () => this.story(violations),
      at: async step => this.at(step),
      changes: async (first, last, fields) => this.changes(first, last, fields),
      history: async () => ({operations: [], verdict: 'not_judged'}),
    };
  }

  private story(violations: Violation[]): Moment[] {
    const turns = this.moments.map((m): Moment => (m.weight < 3 ? {...m, weight: 1} : m)); // the rest goes by too quickly
    return [...turns, ...violations.flatMap(v => v.moments)];
  }
  private look(node: string, step: number): Look {
    const looks = this.looks.get(node)!;
    return step >= this.steps ? looks.at(-1)! : looks.findLast(look => look.step <= step)!;
  }
  private at(step: number): At {
    const nodes = this.twin.nodes.map(({name: node}) => {
      const {up, paused, state} = this.look(node, step);
      return {node, up, paused, state, timers: []};
    });
    const time_ns = step ? (this.events[step - 1]?.time_ns ?? this.time) : 0;
    const {cuts = [], reach = {sides: [], isolated: []}} = this.cuts.findLast(c => c.step <= step) ?? {};
    return {step, event: step, time_ns, nodes, cuts, reach, truth: this.truths.findLast(t => t.step <= step)?.truth ?? this.firstTruth};
  }
  private changes(first: number, last: number, fields: string[]): Changes {
    const only = (state: Json) => Object.fromEntries(fields.map(f => [f, (state as {[f: string]: Json} | null)?.[f] ?? null]));
    const start = Object.fromEntries([...this.looks.keys()].map(node => [node, only(this.look(node, first).state)]));
    const changes = [...this.looks].flatMap(([node, looks]) => looks
      .filter(({step}) => step > first && step <= last)
      .map(({step, up, state}) => ({step, node, up, fields: only(state)})));
    return {start, changes: changes.sort((a, b) => a.step - b.step)};
  }
}
