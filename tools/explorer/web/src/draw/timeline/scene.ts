// What the time line is drawn from, and where things lie in it: a row for each node, time to the right.
import type {Axis} from '../../model/axis';
import type {CutSpan} from '../../model/cuts';
import type {Run} from '../../model/run';
import type {Palette} from '../palette';

export interface Scene {
  run: Run;
  cuts: CutSpan[];
  rows: string[]; // names of the nodes, from top to bottom
  axis: Axis;
  from: number; // places of the axis
  to: number;
  width: number;
  height: number;
  palette: Palette;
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
}
