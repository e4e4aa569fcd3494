// Where events lie in the diagram of logical time. Columns are evenly spaced, because on a scale of
// time a receive and its reply would cover each other.
import type {LogicalEvent} from '../../model/logical/clocks';
import type {Diagram} from '../../model/logical/diagram';

export const kAxis = 22, kLeastRow = 36; // pixels
const kDigit = 0.7, kPunctuation = 0.38, kGap = 2.2, kRoomyGap = 5, kLeastPitch = 4.6; // widths, in font sizes

export class Grid {
  readonly row: number; // height
  readonly font: number; // size of a label
  readonly left: number;
  readonly pitch: number; // from one column to the next
  readonly span: number; // columns in sight
  readonly first: number; // the column at the left edge; fractional after scrolling

  // `centre`: the column in the middle, as far as the ends of the run allow.
  constructor(readonly diagram: Diagram, readonly width: number, readonly height: number, centre: number) {
    const {rows, run} = diagram, columns = diagram.columns + 0.5; // with room for the last messages
    this.row = (height - kAxis) / rows.length;
    this.font = Math.max(14, Math.min(20, this.row * 0.33, width / (diagram.kind === 'vector' ? 64 : 40)));
    this.left = (Math.max(...rows.map(node => run.name(node).length)) * kDigit + 0.8) * this.font;
    const room = Math.max(1, width - this.left);
    // Labels only grow along a row, so the last column in sight has the widest.
    const widest = (column: number) => 2 * Math.max(...rows.map(node => this.halfWidth(diagram.upTo(node, column))));
    const label = widest(centre + room / (widest(centre) + kGap * this.font));
    this.pitch = Math.max(kLeastPitch * this.font, label + kGap * this.font, Math.min(label + kRoomyGap * this.font, room / columns));
    this.span = room / this.pitch;
    this.first = Math.max(0, Math.min(columns - this.span, centre + 0.5 - this.span / 2));
  }

  get centre(): number {
    return this.first + this.span / 2 - 0.5;
  }
  get halfHeight(): number {
    return this.font * 0.72;
  }
  halfWidth(event?: LogicalEvent): number {
    const text = this.diagram.label(event), digits = text.replace(/\D/g, '').length;
    return ((digits * kDigit + (text.length - digits) * kPunctuation + 0.9) * this.font) / 2;
  }
  x(column: number): number {
    return this.left + (column - this.first + 0.5) * this.pitch;
  }
  y(node: number): number {
    return kAxis + (this.diagram.rows.indexOf(node) + 0.6) * this.row;
  }
  contains(column: number): boolean {
    return column >= this.first && column + 1 <= this.first + this.span;
  }
  // The events in sight, and those of so many columns before them.
  events(before = 2): LogicalEvent[] {
    return this.diagram.between(this.first - before, this.first + this.span);
  }
  eventAt(x: number, y: number): LogicalEvent | undefined {
    if (x < this.left) return undefined;
    return this.events().find(({column, node}) =>
      Math.abs(this.x(column) - x) <= this.pitch / 2 && Math.abs(this.y(node) - y) <= this.row / 2);
  }
}
