// One place in one run, from which every view is drawn and which every click moves. The nodes' states
// are asked of the source; the place moves only once they are there, so no two views can disagree.
import type {At} from '../core/protocol';
import type {Axis} from './axis';
import type {Link} from './faults';
import {useStoryWords} from './key_names';
import type {Run} from './run';

const kKept = 400; // states remembered
const kLongestHandler = 32; // steps

const isInHandler = (at: At | null, run: Run, step: number) => at?.nodes.some(n => n.in_handler && n.node === run.nodeOf(step));

export class Focus {
  run = $state.raw<Run | null>(null);
  step = $state(0);
  time = $state(0); // ns, at or after that of `step`
  at = $state.raw<At | null>(null); // all nodes after `step`
  before = $state.raw<At | null>(null); // and after the step before it
  beforeHandler = $state.raw<At | null>(null); // only if the step continues a program's handler
  node = $state<string | null>(null); // chosen
  message = $state<number | null>(null); // chosen: the event of its sending
  link = $state.raw<Link | null>(null); // chosen
  honest = $state(false); // true time, instead of quiet time shortened
  shared = $state.raw<Axis | null>(null); // while another run is shown beside this one
  menu = $state(false); // of what is chosen: whether it is open
  choices = 0; // counts the calls of `choose`
  end = $state(0); // ns up to which the run has been played

  private states = new Map<number, At>();
  private wanted: {step: number; time: number} | null = null;
  private loop = 0; // the number of the one that asks for states; 0: none
  private loops = 0;

  get axis(): Axis {
    return this.shared ?? (this.honest ? this.run!.honest : this.run!.quiet);
  }
  // The place that is shown once its states have arrived.
  get target(): {step: number; time: number} {
    return this.wanted ?? this;
  }
  // Shows another run at this place, or where it would be.
  async enter(run: Run, time: number, end = run.end): Promise<void> {
    useStoryWords(run.opened);
    this.states.clear();
    if (run.opened.name !== this.run?.opened.name) this.timers.clear();
    if (this.message !== null) this.choose();
    this.next = run;
    this.loop = 0;
    this.end = end;
    const step = run.stepAt(Math.min(time, end));
    await this.show(step, Math.max(run.timeOf(step), Math.min(time, end)));
  }
  // Stays at this place of a run that has grown.
  extend(run: Run, end: number): void {
    useStoryWords(run.opened);
    Object.assign(this, {run, end});
  }
  // Shows the run's end, whose state is known, without asking for that of the step before.
  present(at: At): void {
    const step = this.run!.lastStep;
    this.measure(at);
    if (step !== this.step) Object.assign(this, {step, at, before: at, beforeHandler: null});
    Object.assign(this, {time: this.end, wanted: null, loop: 0});
  }
  toStep(step: number): Promise<void> {
    const run = this.latest, to = Math.max(0, Math.min(run.lastStep, step));
    return this.show(to, run.timeOf(to));
  }
  toTime(time: number): Promise<void> {
    const run = this.latest, to = Math.max(0, Math.min(this.end, time));
    return this.show(run.stepAt(to), to);
  }
  choose(what: {node?: string; message?: number; link?: Link} = {}): void {
    ++this.choices;
    this.link = what.link ?? null;
    this.node = what.node ?? null;
    this.message = what.message ?? null;
    this.menu = (this.link ?? this.node ?? this.message) !== null;
  }

  // The longest that a timer of this name was ever set to, as far as was seen: one scale for all.
  longest(timer: string): number {
    return this.timers.get(timer) ?? 1;
  }
  private timers = new Map<string, number>();
  private measure(at: At): void {
    for (const {timer, set_ns, due_ns} of at.nodes.flatMap(n => n.timers))
      this.timers.set(timer, Math.max(due_ns - set_ns, this.longest(timer)));
  }

  private next: Run | null = null; // shown from the next place on
  private get latest(): Run {
    return this.next ?? this.run!;
  }
  async show(step: number, time: number): Promise<void> {
    // A caller may still have a step of the run before, which the latest run need not have.
    if (step > this.latest.opened.steps && step > this.latest.lastStep) return;
    this.wanted = {step, time};
    if (this.loop) return;
    const mine = (this.loop = ++this.loops);
    try {
      while (this.wanted) {
        const {step: s, time: t}: {step: number; time: number} = this.wanted, run = this.latest;
        const before = this.states.get(s - 1) ?? (s > 0 ? await this.ask(run, s - 1) : null);
        const beforeHandler = isInHandler(before, run, s) ? await this.startOfHandler(run, s) : null;
        const at = this.states.get(s) ?? await this.ask(run, s);
        if (mine !== this.loop) return; // another run was entered
        if (this.wanted?.step === s && this.wanted.time === t) this.wanted = null;
        Object.assign(this, {run: this.latest, step: s, time: t, at, before: before ?? at, beforeHandler, next: null});
      }
    } finally {
      if (mine === this.loop) this.loop = 0;
    }
  }
  private async startOfHandler(run: Run, step: number): Promise<At | null> {
    let at: At | null = null;
    for (let s = step - 1, left = kLongestHandler; s > 0 && left > 0; --s) {
      if (run.nodeOf(s) !== run.nodeOf(step)) continue;
      at = this.states.get(s - 1) ?? await this.ask(run, s - 1);
      left = isInHandler(at, run, step) ? left - 1 : 0;
    }
    return at;
  }
  private async ask(run: Run, step: number): Promise<At> {
    const at = await run.source.at(step);
    if (run === this.latest) {
      if (this.states.size >= kKept) this.states.delete(this.states.keys().next().value!);
      this.states.set(step, at);
      this.measure(at);
    }
    return at;
  }
}
