// A core without a simulator: it answers from the recording in the page (tools/explorer/recorder.h).
// The recording of a long run lacks its beginning; the answers number steps and events from what is left.
import {columnsOf} from './columns';
import {CoreError} from './core_error';
import type {PlayAnswers} from './play_protocol';
import type {At, Catalogue, Change, Changes, Columns, Cut, History, Json, Moment, Opened, Reach, Statement, Story, TraceEvent} from './protocol';
import type {Answer, Core, Question} from './questions';
import {countUpTo, type Delta, RecordedStates} from './recorded_states';

export interface Recorded {
  custom?: boolean; // a protocol of the run is not a bundled one, whatever its name
  first_step: number; // the states begin after this step
  first_event: number;
  start_ns: number;
  omitted: number; // message bodies and states that were too large
  events: TraceEvent[];
  states: [step: number, node: number, delta: Delta][]; // of the node's `NodeAt` as JSON
  cuts: [step: number, cuts: Cut[], reach: Reach][];
  truth?: [step: number, delta: Delta][]; // recordings of earlier releases lack this, and `reach`
  opened: Opened;
  story: Story;
  history: History;
  catalogue: Catalogue;
}

const kRefusal = {
  error: 'This file is a recording of one run, which cannot be changed',
  suggestion: 'to change the run, use the serve subcommand of the program that wrote the file',
};
const kNothingToPlay: Omit<PlayAnswers['play'], 'opened' | 'state'> = {
  first_event: 0, moments: [], entries: [], not_acted: [], controls: [], messages: [], why_not: [], chosen: [],
  is_playground: false, written: [], speed: 0, can_slow: false, actions: [], settings: [], properties: [], bugs: [],
};
const kStatesPerSlice = 500; // then the page gets a turn

export function recordingInPage(): Recorded | undefined {
  const element = document.getElementById('ordain-recording');
  return element ? JSON.parse(element.textContent!) : undefined;
}

export class RecordedCore implements Core {
  private readonly opened: Opened;
  private readonly events: TraceEvent[];
  private readonly eventSteps: number[];
  private readonly nodes: RecordedStates[];
  private readonly truth = new RecordedStates<Statement[]>();

  constructor(private readonly recorded: Recorded) {
    const {opened, first_step, first_event, start_ns, omitted, custom = false} = recorded;
    this.events = recorded.events.map(({pair = -1, ...event}) =>
      ({...this.renumber(event as TraceEvent), ...(pair >= first_event && {pair: pair - first_event})}));
    this.eventSteps = this.events.map(e => e.step);
    this.nodes = opened.nodes.map(() => new RecordedStates());
    for (const [step, node, delta] of recorded.states) this.nodes[node].add(step - first_step, delta);
    for (const [step, delta] of recorded.truth ?? [[first_step, ['[]']]]) this.truth.add(step - first_step, delta);
    const note = (moment: Moment) =>
      (moment.event < first_event ? {...moment, text: `${moment.text} (before the recording begins)`} : moment);
    this.opened = {
      ...opened, steps: opened.steps - first_step, events: this.events.length,
      violations: opened.violations.map(v => ({...this.renumber(v), moments: v.moments.map(m => this.renumber(note(m)))})),
      counterexample: opened.counterexample &&
        {...opened.counterexample, steps: opened.counterexample.steps.map(s => ({...s, event: s.event - first_event}))},
      recording: {custom, start_ns, skipped_events: first_event, omitted},
    };
  }

  async ask<Q extends Question>(question: Q): Promise<Answer<Q>> {
    return (await this.answer(question)) as Answer<Q>;
  }
  async columns(first: number, last: number): Promise<Columns> {
    return columnsOf(this.events.slice(first, last + 1), first, this.opened.nodes, this.opened.words);
  }
  close(): void {}

  private answer(q: Question): unknown {
    const {recorded, opened} = this;
    switch (q.do) {
      case 'open':
        if (q.settings?.length || (q.seed ?? opened.seed) !== opened.seed) break;
        return opened;
      case 'play':
        if (q.entries) break;
        return {...kNothingToPlay, opened: this.answer({...q, do: 'open'}), state: this.at(opened.steps)};
      case 'story': return {moments: recorded.story.moments.map(m => this.renumber(m))};
      case 'events': return {events: this.events.slice(q.first, q.last + 1).filter(e => q.kinds?.includes(e.kind) ?? true)};
      case 'at': return this.at(q.step);
      case 'changes': return this.changes(q.first, q.last, q.fields);
      case 'history': return this.history();
      case 'catalogue': return recorded.catalogue;
    }
    throw new CoreError(kRefusal);
  }

  private event(number: number): number {
    return Math.max(0, number - this.recorded.first_event);
  }
  private renumber<T extends {event: number; step: number}>(item: T): T {
    return {...item, event: this.event(item.event), step: Math.max(0, item.step - this.recorded.first_step)};
  }

  private at(step: number): At {
    const {cuts, first_step, start_ns} = this.recorded, event = countUpTo(this.eventSteps, step);
    const [, inForce = [], reach = {sides: [], isolated: []}] = cuts.findLast(([from]) => from - first_step <= step) ?? [];
    return {
      step, event, time_ns: this.events[event - 1]?.time_ns ?? start_ns,
      cuts: inForce, reach, truth: this.truth.at(step),
      nodes: this.nodes.map(node => node.at(step)),
    };
  }

  private async changes(first: number, last: number, only?: string[]): Promise<Changes> {
    const fieldsOf = (state: Json) => Object.entries(state && typeof state === 'object' ? state : {state})
      .filter(([name]) => !only?.length || only.includes(name));
    const start: Changes['start'] = {}, changes: Change[] = [];
    let read = 0;
    for (const states of this.nodes) {
      let before = states.at(first);
      start[before.node] = Object.fromEntries(fieldsOf(before.state));
      for (const step of states.steps.filter(s => s > first && s <= last)) {
        const now = states.at(step), old = new Map(fieldsOf(before.state));
        const fields = fieldsOf(now.state).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(old.get(name)));
        const up = now.up === before.up ? undefined : now.up;
        if (fields.length || up !== undefined) changes.push({step, node: now.node, up, fields: Object.fromEntries(fields)});
        before = now;
        if (++read % kStatesPerSlice === 0) await new Promise(resume => setTimeout(resume));
      }
    }
    return {start, changes: changes.sort((a, b) => a.step - b.step)};
  }

  private history(): History {
    const {history} = this.recorded;
    const operations = history.operations.map(o =>
      ({...o, begin_event: this.event(o.begin_event), end_event: o.end_event && this.event(o.end_event)}));
    return {...history, operations};
  }
}
