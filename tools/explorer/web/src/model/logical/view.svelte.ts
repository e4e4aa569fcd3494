// Which logical clocks the message diagram shows, and which event the user has selected.
import type {Place} from '../address';

export type ClockKind = 'lamport' | 'vector';

export class ClockView {
  kind = $state<ClockKind>(); // none: the diagram has no clocks
  event = $state<number>(); // its number in the trace; none: the selection follows the current step

  get place(): Pick<Place, 'clocks' | 'event'> {
    return {clocks: this.kind, event: this.event};
  }
  // Any other word turns the clocks off.
  show(kind?: string, event?: number): void {
    const known = kind === 'lamport' || kind === 'vector';
    this.kind = known ? kind : undefined;
    this.event = known ? event : undefined;
  }
}
