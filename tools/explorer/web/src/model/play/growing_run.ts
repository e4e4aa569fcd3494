// A played run as the views read it. When it grows, only the new events are fetched.
import type {Offer, Played} from '../../core/play_protocol';
import {type At, type Columns, kKinds, kNever, type Moment, type Opened, type TraceEvent} from '../../core/protocol';
import type {Core} from '../../core/questions';
import {endsFlight} from '../flights';
import {loadRun, Run} from '../run';
import {kFactKinds, type Source, sourceOf} from '../source';

const kColumns = ['time', 'step', 'kind', 'node', 'peer', 'what', 'pair'] as const;
const kDrop = kKinds.indexOf('drop');
const kRecent = 512; // new events whose details are fetched at once
const kStride = 2; // real seconds by which pictures over time are extended

export class GrowingRun {
  isCurrent = Promise.resolve(true); // whether the core holds this run; pending while it may replace it
  private run?: Run;
  private store?: Columns; // with spare capacity
  private facts: TraceEvent[] = [];
  private eventsRead = 0; // for their facts
  private moments: Moment[] = [];
  private start?: Promise<At>;

  constructor(private readonly core: Core, private readonly offer: Offer) {}

  // Reads a run that has reached its scenario's end. Its views fetch the rest on demand.
  async whole({opened}: Played): Promise<Run> {
    const run = await loadRun(this.source(opened));
    this.store = {...run.columns};
    this.moments = run.story.filter(({kind}) => kind !== 'verdict');
    return (this.run = run);
  }

  // The run's `end` lies ahead of the clock and seldom changes, so that most frames need no new run.
  async extended({opened, first_event: first, moments, messages, stopped}: Played): Promise<Run> {
    const stride = kStride * this.offer.speed, count = opened.events;
    const end = stopped ? opened.end_ns : (Math.floor(opened.end_ns / stride) + 2) * stride;
    if (this.run?.end === end && first === count && !moments.length) return this.run;

    const source = this.source({...opened, end_ns: end}), recent = await this.fetch(source, first, count);
    if (this.run?.end !== end) this.facts = [...this.facts]; // views cache by this list, and use the run's end
    if (moments.length) this.moments = this.moments.concat(moments);
    const columns = {first: 0, ...Object.fromEntries(kColumns.map(name => [name, this.store![name].subarray(0, count)]))};
    const arrivals = new Map(messages.filter(({held}) => !held).map(({event, due_ns}) => [event, due_ns]));
    const growth = {arrivals, delay: this.offer.speed / 2, details: this.run?.details};
    this.run = new Run({...source, facts: this.facts}, columns as Columns, this.moments, growth);
    this.run.details.extend(this.run, recent);
    return this.run;
  }

  private source(opened: Opened): Source {
    const source = sourceOf(this.core, opened, () => this.isCurrent);
    return {...source, at: (step, asText) => (step || asText ? source.at(step, asText) : (this.start ??= source.at(0)))};
  }
  // Stores the new columns and facts, and returns the latest events.
  private async fetch(source: Source, first: number, count: number): Promise<TraceEvent[]> {
    const recent = Math.max(first, count - kRecent);
    const [columns, older, newer] = await Promise.all([
      first < count ? source.columns(first, count - 1) : undefined,
      this.eventsRead < recent ? source.events(this.eventsRead, recent - 1, kFactKinds) : [],
      recent < count ? source.events(recent, count - 1) : [],
    ]);
    if (columns) this.append(columns);
    const facts = [...older, ...newer.filter(event => kFactKinds.includes(event.kind))];
    if (facts.length) this.facts = this.facts.concat(facts);
    this.eventsRead = count;
    return newer;
  }
  private append(more: Columns): void {
    const store = (this.store ??= more), count = more.first + more.time.length;
    for (const name of kColumns) {
      const old = store[name];
      if (old.length < count) {
        const larger = new (old.constructor as new (length: number) => typeof old)(2 * count);
        larger.set(old);
        Object.assign(store, {[name]: larger});
      }
      store[name].set(more[name], more.first);
    }
    more.pair.forEach((other, i) => {
      if (other >= more.first || !endsFlight(more.kind[i])) return;
      const known = store.pair[other]; // as in the core, a copy's arrival replaces a loss
      if (known === kNever || (store.kind[known] === kDrop && more.kind[i] !== kDrop)) store.pair[other] = more.first + i;
    });
  }
}
