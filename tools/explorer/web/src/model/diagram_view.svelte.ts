// How the user has set the message diagram, while it is spaced by events.

// The diagram's left edge lies `offset` columns from the step with this event.
export interface Pin {
  event: number;
  time: number;
  row?: number;
  offset: number;
  pitch: number; // pixels per column, before zooming
}

const kLeastZoom = 0.04, kMostZoom = 8;

export class DiagramView {
  unfolded = $state(false); // periodic messages are drawn too
  zoom = $state(1);
  pin = $state.raw<Pin>(); // none: the diagram follows the current step

  zoomBy(factor: number): void {
    this.zoom = Math.max(kLeastZoom, Math.min(kMostZoom, this.zoom * factor));
  }
  reset(): void {
    this.zoom = 1;
    this.pin = undefined;
  }
}
