// A playground's trace as the views read it. Each update fetches only the new events.
import type {Played} from '../../core/play_protocol';
import {type At, type Columns, type Core, kKinds, kNever, type Moment, type TraceEvent} from '../../core/protocol';
import {Run} from '../run';
import {kFactKinds, sourceOf} from '../source';

const kColumns = ['time', 'step', 'kind', 'node', 'peer', 'what', 'pair'] as const;
const kSendKinds = ['send', 'duplicate'], kDrop = kKinds.indexOf('drop');
const kRecent = 400; // events, among which lost messages are still drawn

export class GrowingRun {
  run?: Run;
  readonly sends = new Map<number, TraceEvent>(); // of recent messages, and of those in flight
  private store?: Columns; // with spare capacity
  private facts: TraceEvent[] = [];
  private moments: Moment[] = [];
  private start?: Promise<At>;

  constructor(private readonly core: Core) {}

  // Pictures over time reach to `horizon`, which is after the current time and seldom changes.
  async update({opened, first_event: first, moments, messages}: Played, horizon: number): Promise<Run> {
    const count = opened.events, source = sourceOf(this.core, {...opened, end_ns: horizon});
    if (this.run?.end === horizon && first === count && !moments.length) return this.run;
    if (first < count) {
      const recent = Math.max(first, count - kRecent);
      const [columns, older, newer] = await Promise.all([
        source.columns(first, count - 1),
        first < recent ? source.events(first, recent - 1, kFactKinds) : [],
        source.events(recent, count - 1, [...kFactKinds, ...kSendKinds]),
      ]);
      this.append(columns);
      const facts = [...older, ...newer.filter(event => kFactKinds.includes(event.kind))];
      if (facts.length) this.facts = this.facts.concat(facts);
      for (const event of newer) if (kSendKinds.includes(event.kind)) this.sends.set(event.event, event);
    }
    const flying = new Set(messages.map(message => message.event));
    for (const event of this.sends.keys()) if (event < count - kRecent && !flying.has(event)) this.sends.delete(event);
    for (const {event} of messages.slice(-kRecent))
      if (!this.sends.has(event)) this.sends.set(event, (await source.events(event, event))[0]);
    if (this.run?.end !== horizon) this.facts = [...this.facts]; // views cache by this list, and use the run's end
    if (moments.length) this.moments = this.moments.concat(moments);
    const at = (step: number, asText?: boolean) => (step || asText ? source.at(step, asText) : (this.start ??= source.at(0)));
    const columns = {first: 0, ...Object.fromEntries(kColumns.map(name => [name, this.store![name].subarray(0, count)]))};
    return (this.run = new Run({...source, at, facts: this.facts}, columns as Columns, this.moments));
  }

  // Returns the recent messages that the network dropped as they were sent.
  lost(): TraceEvent[] {
    const {pair, kind, step} = this.store!;
    return [...this.sends.values()].filter(({event}) => kind[pair[event]] === kDrop && step[pair[event]] === step[event]);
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
      if (other !== kNever && other < more.first) store.pair[other] = more.first + i;
    });
  }
}
