// The successive values of one thing in a recording, such as a node. Each is a difference from the one before
// (tools/api/text_delta.h).
import type {NodeAt} from './protocol';

export type Delta = (string | [first: number, count: number])[];

const kSpacing = 64; // between the states that are kept whole

export class RecordedStates<T = NodeAt> {
  readonly steps: number[] = [];
  private readonly deltas: Delta[] = [];
  private readonly kept: string[][] = [[]]; // the pieces after each multiple of kSpacing deltas
  private applied = 0;
  private pieces: string[] = [];
  private parsed?: T;

  add(step: number, delta: Delta): void {
    this.steps.push(step);
    this.deltas.push(delta);
  }

  // Returns the value after `step`.
  at(step: number): T {
    const wanted = Math.max(1, countUpTo(this.steps, step));
    if (wanted === this.applied) return this.parsed!;
    const nearest = Math.min(Math.floor(wanted / kSpacing), this.kept.length - 1);
    if (wanted < this.applied || nearest * kSpacing > this.applied) {
      this.applied = nearest * kSpacing;
      this.pieces = this.kept[nearest];
    }
    while (this.applied < wanted) {
      const before = this.pieces;
      this.pieces = ([] as string[]).concat(...this.deltas[this.applied++].map(item =>
        (typeof item === 'string' ? item.split(',') : before.slice(item[0], item[0] + item[1]))));
      if (this.applied === this.kept.length * kSpacing) this.kept.push(this.pieces);
    }
    return (this.parsed = JSON.parse(this.pieces.join()) as T);
  }
}

// Returns how many of the ascending numbers are at most `limit`.
export function countUpTo(numbers: ArrayLike<number>, limit: number): number {
  let low = 0, high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
