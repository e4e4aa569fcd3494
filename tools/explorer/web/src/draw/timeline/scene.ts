// What the time line is drawn from, and where things lie in it: a row for each node, time to the right.
import type {Axis} from '../../model/axis';
import type {CutSpan} from '../../model/cuts';
import type {Details} from '../../model/details.svelte';
import type {Lanes} from '../../model/lanes';
import type {Run} from '../../model/run';
import type {Exchange} from '../../model/trace';
import type {Palette} from '../palette';
import type {Family} from '../../model/family';

export interface Scene {
  run: Run;
  details: Details;
  family: Family;
  lanes: Lanes;
  cuts: CutSpan[];
  rows: string[]; // names of the nodes, from top to bottom
  axis: Axis;
  from: number; // places of the axis
  to: number;
  width: number;
  height: number;
  palette: Palette;
  near: Exchange | null; // the rest is pale
  chosen: number | null; // a message
  mark?: number; // ns: where this run and another one part
}

export const kTop = 46; // room for the axis
const kNarrow = 700;

export class Layout {
  readonly small: boolean;
  readonly left: number;
  readonly right: number;
  readonly row: number; // height
  private readonly places = new Map<string, number>();

  constructor(private readonly scene: Scene) {
    this.small = scene.width < kNarrow;
    this.left = this.small ? 46 : 144;
    this.right = scene.width - 14;
    this.row = (scene.height - kTop - 6) / Math.max(1, scene.rows.length);
    scene.rows.forEach((name, i) => this.places.set(name, kTop + this.row * (i + 0.5)));
  }
  x(time: number): number {
    const {axis, from, to} = this.scene;
    return this.left + ((axis.place(time) - from) / (to - from)) * (this.right - this.left);
  }
  time(x: number): number {
    const {axis, from, to} = this.scene;
    return axis.time(from + ((x - this.left) / (this.right - this.left)) * (to - from));
  }
  y(node: string): number | undefined {
    return this.places.get(node);
  }
  node(y: number): string | undefined {
    return y < kTop ? undefined : this.scene.rows[Math.floor((y - kTop) / this.row)];
  }
  // Pixels that a usual message takes.
  get reach(): number {
    const {run, from, to} = this.scene;
    return (run.flights.delay / (to - from)) * (this.right - this.left);
  }
  // First and last event that can be seen, with those messages that began a little before.
  events(): [number, number] {
    const {flights, columns} = this.scene.run;
    const first = flights.before(this.time(this.left) - 1) + 1, last = flights.before(this.time(this.right));
    return [first, Math.min(last, columns.time.length - 1)];
  }
}
