// One run as the views want it: the whole trace as columns, and what follows from them alone. What is
// large (payloads, states) is asked of the source as it is needed; see details.svelte.ts, lanes.ts.
import {type Columns, kKinds, kNever, kNobody, type Moment, type Opened} from '../core/protocol';
import {Axis, quietAxis} from './axis';
import {Details} from './details.svelte';
import {Flights, type Growth} from './flights';
import type {Source} from './source';

const kDeliver = kKinds.indexOf('deliver'), kCrash = kKinds.indexOf('crash'), kPhase = kKinds.indexOf('phase');

const kLongestQuiet = 3; // message delays that idle time takes in the picture of such a run

export class Run {
  readonly start: number; // ns; above 0 in a recording that lacks its beginning
  readonly end: number;
  readonly healed: number; // ns at which the liveness phase begins; else the end
  readonly lastStep: number;
  readonly flights: Flights;
  readonly honest: Axis;
  readonly details: Details;
  private firstEvents?: Uint32Array; // computed on demand, because a playground makes a Run for every step
  private quietAxis?: Axis;
  private readonly stops = new Map<string, number>(); // the step at which the liveness phase stops a node

  constructor(readonly source: Source, readonly columns: Columns, readonly story: Moment[], readonly growth?: Growth) {
    const {step, time} = columns, events = time.length;
    this.start = source.opened.recording?.start_ns ?? 0;
    this.end = Math.max(1, source.opened.end_ns, events ? time[events - 1] : 0);
    this.lastStep = events ? step[events - 1] : 0;
    this.flights = new Flights(columns, source.opened.nodes, this.end, growth);
    this.details = growth?.details ?? new Details(this);
    this.honest = Axis.honest(this.end, this.start);
    const healed = columns.kind.indexOf(kPhase);
    this.healed = healed < 0 ? this.end : time[healed];
    for (let i = healed; i >= 0 && i < events && time[i] === time[healed]; ++i)
      if (columns.kind[i] === kCrash) this.stops.set(this.name(columns.node[i]), step[i]);
  }

  // The first event of each step.
  get stepEvent(): Uint32Array {
    if (this.firstEvents) return this.firstEvents;
    const {step} = this.columns, out = new Uint32Array(this.lastStep + 2);
    for (let s = 0, i = 0; s < out.length; ++s) {
      while (i < step.length && step[i] < s) ++i;
      out[s] = i;
    }
    return (this.firstEvents = out);
  }
  get quiet(): Axis {
    return (this.quietAxis ??= quietAxis(this.flights.spans(), this.end, this.flights.delay, this.start, this.growth && kLongestQuiet));
  }
  get opened(): Opened {
    return this.source.opened;
  }
  // Says why a node that is down at this step is down.
  whyDown(node: string, step: number): 'stopped' | 'crashed' {
    return step >= (this.stops.get(node) ?? Infinity) ? 'stopped' : 'crashed';
  }
  timeOf(step: number): number {
    if (step <= 0) return this.start;
    const event = this.stepEvent[step];
    return event < this.columns.time.length ? this.columns.time[event] : this.end;
  }
  // The last step that has happened at `time`.
  stepAt(time: number): number {
    const event = this.flights.before(time);
    return event < 0 ? 0 : this.columns.step[event];
  }
  nodeOf(step: number): string | undefined {
    if (step <= 0) return undefined;
    for (let i = this.stepEvent[step]; i < this.stepEvent[step + 1]; ++i)
      if (this.columns.node[i] !== kNobody) return this.name(this.columns.node[i]);
    return undefined;
  }
  // The step that sent the message which `step` is about; -1 where a timer or a fault began it.
  causeOf(step: number): number {
    const {kind, pair} = this.columns, event = this.stepEvent[step];
    const caused = event < kind.length && step > 0 && kind[event] === kDeliver && pair[event] !== kNever;
    return caused ? this.columns.step[pair[event]] : -1;
  }
  name(number: number): string {
    return this.opened.nodes[number]?.name ?? '';
  }
  get servers(): string[] {
    return this.opened.nodes.filter(n => n.role === 'server').map(n => n.name);
  }
  get clients(): string[] {
    return this.opened.nodes.filter(n => n.role === 'client').map(n => n.name);
  }
}

export async function loadRun(source: Source): Promise<Run> {
  const last = source.opened.events - 1;
  const [columns, story] = await Promise.all([source.columns(0, last), source.story()]);
  return new Run(source, columns, story);
}
