// How each node's look changed over the run: what the time line draws as lines and bars. Asked for by
// windows of steps, so that a long run shows its beginning before its end is known.
import type {Change} from '../core/protocol';
import type {Family, Fields, LaneLook} from './family';
import type {Run} from './run';

export interface Span {
  start: number; // ns
  end: number;
  look: LaneLook | null; // null: crashed
}
export type Lanes = ReadonlyMap<string, Span[]>;

const kFirstWindow = 8192; // steps

// Reads one run. After it has grown, only the new steps are read.
export class LaneReader {
  private nodes?: Map<string, Lane>;
  private first = 0;

  async *read(run: Run, family: Family): AsyncGenerator<Lanes> {
    let size = kFirstWindow;
    do {
      const last = Math.min(run.lastStep, this.first + size);
      const {start, changes} = await run.source.changes(this.first, last, family.fields);
      if (!this.nodes) {
        this.nodes = new Map(run.servers.map(name => [name, new Lane(family)]));
        for (const [name, lane] of this.nodes) lane.take({step: 0, node: name, fields: start[name] as Fields}, 0);
      }
      for (const change of changes) this.nodes.get(change.node)?.take(change, run.timeOf(change.step));
      this.first = last;
      size *= 2;
      yield new Map([...this.nodes].map(([name, lane]) => [name, lane.until(run.end)]));
    } while (this.first < run.lastStep);
  }
}

class Lane {
  private fields: Fields = {};
  private up = true;
  private readonly spans: Span[] = [];

  constructor(private readonly family: Family) {}

  take(change: Change, time: number): void {
    Object.assign(this.fields, change.fields);
    this.up = change.up ?? this.up;
    const look = this.up ? this.family.lane(this.fields) : null, now = this.spans.at(-1);
    if (now && same(now.look, look)) return;
    if (now) now.end = time;
    if (now?.start === time) this.spans.pop();
    this.spans.push({start: time, end: time, look});
  }
  until(end: number): Span[] {
    const last = this.spans.at(-1);
    if (last) last.end = end;
    return [...this.spans];
  }
}

const same = (a: LaneLook | null, b: LaneLook | null) =>
  a === b || (!!a && !!b && a.shape === b.shape && a.tone === b.tone && a.label === b.label);
