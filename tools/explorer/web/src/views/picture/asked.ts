// What is asked of a run's source once and kept with the run. Whoever reads `value` is told when there is
// more of it.
import {createSubscriber} from 'svelte/reactivity';
import type {Run} from '../../model/run';

export class Asked<T> {
  private tell = () => {};
  private readonly listen = createSubscriber(update => {
    this.tell = update;
    return () => (this.tell = () => {});
  });

  constructor(private known: T, load: (more: (value: T) => void) => Promise<void>) {
    void load(value => {
      this.known = value;
      this.tell();
    });
  }
  get value(): T {
    this.listen();
    return this.known;
  }
}

// A run that has grown keeps its earlier value until the new one has arrived.
export function oncePerRun<T>(start: (run: Run) => Asked<T>): (run: Run) => T {
  const kept = new WeakMap<Run, Asked<T>>(), latest = new WeakMap<Run['details'], T>();
  return run => {
    if (!kept.has(run)) kept.set(run, start(run));
    const {value} = kept.get(run)!;
    if (value !== null) latest.set(run.details, value);
    return latest.get(run.details) ?? value;
  };
}
