// Payloads and fields of single events, asked of the source by blocks as a view needs them. A view that
// asks for one that is not here yet is drawn again when it is.
import type {At, Columns, TraceEvent} from '../core/protocol';
import type {Source} from './source';

type Run = {readonly source: Source; readonly columns: Columns};

const kBlock = 512, kBlocks = 200, kStates = 16;

export class Details {
  private version = $state(0);
  private blocks = new Map<number, TraceEvent[]>(); // one may lack the events by which the run has grown
  private asked: {[block: number]: boolean} = {};
  private states: {step: number; at?: At}[] = []; // the latest asked for first

  constructor(private run: Run) {}

  get(event: number): TraceEvent | undefined {
    const known = this.known(event);
    if (known) return known;
    void this.version; // whoever reads this is told when more is known
    this.want(event, event);
    return undefined;
  }
  // The nodes after another step than the shown one.
  stateAt(step: number): At | undefined {
    void this.version;
    const known = this.states.find(state => state.step === step);
    if (known) return known.at;
    const asked: Details['states'][number] = {step};
    this.states = [asked, ...this.states].slice(0, kStates);
    void this.run.source.at(step).then(at => {
      asked.at = at;
      ++this.version;
    });
    return undefined;
  }
  async wait(event: number): Promise<TraceEvent> {
    const block = event / kBlock | 0;
    if (!this.known(event)) await this.load(block, block);
    return this.known(event)!;
  }
  // Follows a run that has grown, and keeps its latest events.
  extend(run: Run, latest: TraceEvent[]): void {
    this.run = run;
    for (const one of latest) {
      const block = one.event / kBlock | 0, place = one.event % kBlock;
      if (place === 0) this.keep(block, [one]);
      else if (this.blocks.get(block)?.length === place) this.blocks.get(block)!.push(one);
    }
  }
  // Asks at once for all that is not known between two events.
  want(first: number, last: number): void {
    let from = first / kBlock | 0, to = last / kBlock | 0;
    while (from <= to && !this.lacks(from)) ++from;
    while (from <= to && !this.lacks(to)) --to;
    if (from <= to) void this.load(from, to);
  }

  private known(event: number): TraceEvent | undefined {
    return this.blocks.get(event / kBlock | 0)?.[event % kBlock];
  }
  private lacks(block: number): boolean {
    const size = Math.min(kBlock, this.run.columns.time.length - block * kBlock);
    return !this.asked[block] && (this.blocks.get(block)?.length ?? 0) < size;
  }
  private keep(block: number, events: TraceEvent[]): void {
    if (this.blocks.size > kBlocks) this.blocks.delete(this.blocks.keys().next().value!);
    this.blocks.set(block, events);
  }
  private async load(from: number, to: number): Promise<void> {
    for (let block = from; block <= to; ++block) this.asked[block] = true;
    const first = from * kBlock, last = Math.min((to + 1) * kBlock, this.run.columns.time.length) - 1;
    const events = await this.run.source.events(first, last);
    for (let block = from; block <= to; ++block) {
      this.asked[block] = false;
      this.keep(block, events.slice((block - from) * kBlock, (block - from + 1) * kBlock));
    }
    ++this.version;
  }
}
