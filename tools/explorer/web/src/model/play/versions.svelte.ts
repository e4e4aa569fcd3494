// The versions of a story before and after the shown one. A change discards those after it.
import type {Plan} from '../experiment.svelte';

export interface Version {
  plan: Plan;
  until?: number; // ns to which it was played; absent: its scenario's end
  time: number; // ns at which the user left it
  name: string; // its changes and entries in words
}

export class Versions {
  earlier = $state.raw<Version[]>([]); // the nearest one first, here and below
  later = $state.raw<Version[]>([]);

  changedFrom(left: Version): void {
    this.earlier = [left, ...this.earlier];
    this.later = [];
  }
  movedFrom(left: Version, to: 'earlier' | 'later'): void {
    const behind = to === 'earlier' ? 'later' : 'earlier';
    this[to] = this[to].slice(1);
    this[behind] = [left, ...this[behind]];
  }
  clear(): void {
    this.earlier = this.later = [];
  }
}
