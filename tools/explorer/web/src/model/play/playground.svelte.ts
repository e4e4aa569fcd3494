// A cluster that runs while the user acts on it. The core holds the story; this class orders the
// requests, and shows each response through an explorer, so that the protocols' views can draw it.
import type {Entry, Offer, PlayAnswers, Played, StoryLine} from '../../core/play_protocol';
import type {Core, Failed} from '../../core/protocol';
import {asFailed} from '../experiment.svelte';
import {Explorer} from '../explorer.svelte';
import type {Flight} from '../flights';
import {GrowingRun} from './growing_run';

const kHorizon = 15; // real seconds by which pictures over time are extended
const kHeadStart = 0.15; // of a message's way, so that its tail shows its direction from the start
const kLongestStep = 5e9, kMostSteps = 400; // how far a step looks for an event

const duration = (ns: number) => (ns % 1e6 ? (ns % 1e3 ? `${ns}ns` : `${ns / 1e3}us`) : `${ns / 1e6}ms`);
export const timed = ({at_ns, entry}: StoryLine): Entry => (at_ns === undefined ? entry : {at: duration(at_ns), ...entry});
const untimed = ({entry}: StoryLine): Entry => Object.fromEntries(Object.entries(entry).filter(([key]) => key !== 'at'));

export class Playground {
  readonly explorer: Explorer;
  offer = $state.raw<Offer>()!; // this and `now` are set once `open` has succeeded
  now = $state.raw<Played>()!;
  flying = $state.raw<Flight[]>([]);
  story = $state.raw<StoryLine[]>([]);
  upcoming = $state.raw<StoryLine[]>([]); // after a rewind; the clock applies them again
  undone = $state.raw<StoryLine[]>([]);
  reached = $state(0); // the latest time of this story so far
  revision = $state(0); // counts the user's changes
  start = $state.raw({entries: 0, time: 1e6}); // a challenge's opening, which the user cannot change

  private trace: GrowingRun;
  private scenario = '';
  private queue: Promise<unknown> = Promise.resolve();
  private sought = 0;

  constructor(private readonly core: Core, private readonly isChallenge = false) {
    this.trace = new GrowingRun(core);
    this.explorer = new Explorer(core);
    this.explorer.hidden = this.explorer.focus.honest = true;
    this.explorer.focus.seek = time => void this.seek(time);
  }

  get time(): number {
    return this.now.opened.end_ns;
  }
  get failed(): Failed | null {
    return this.explorer.experiment.failed;
  }
  get own(): StoryLine[] {
    return this.story.slice(this.start.entries);
  }
  // The servers that a request may name.
  get receivers(): string[] {
    const {shown, family} = this.explorer;
    return shown.filter(name => name !== family.controller);
  }
  get canRewind(): boolean {
    return this.story.every(line => line.at_ns !== undefined);
  }

  // These return false if the core refuses the change, and `failed` then says why.
  open(scenario: string, settings: string[] = []): Promise<boolean> {
    return this.change(() => this.load(scenario, settings));
  }
  act(entry: Entry): Promise<boolean> {
    return this.change(async () => this.show(await this.core.ask({do: 'act', entry})));
  }
  // Replaces the user's entries, and runs them until `time` or the last of them.
  rewrite(entries: Entry[], settings: string[] = [], time = this.reached): Promise<boolean> {
    return this.change(async () => {
      const all = [...this.story.slice(0, this.start.entries).map(timed), ...entries];
      await this.load(JSON.stringify({...JSON.parse(this.scenario), duration: undefined, events: all}), settings);
      if (!this.now.stopped) await this.show(await this.core.ask({do: 'advance', until_ns: time}));
    });
  }
  reset(settings: string[] = []): Promise<boolean> {
    return this.rewrite([], settings, this.start.time);
  }
  undo(): Promise<boolean> {
    return this.change(async () => {
      const last = this.own.at(-1);
      if (!last) return this.undone;
      await this.show(await this.core.ask({do: 'undo'}));
      return last.at_ns === undefined ? [] : [...this.undone, last];
    });
  }
  redo(): Promise<boolean> {
    return this.change(async () => {
      if (this.undone.length) await this.apply(this.undone.at(-1)!);
      return this.undone.slice(0, -1);
    });
  }

  advance(by: number): Promise<boolean> {
    return this.attempt(() => this.runUntil(this.time + by));
  }
  // Runs to the next delivery or timer, or to the next event that the protocol reports.
  step(to: 'step' | 'event'): Promise<boolean> {
    return this.attempt(async () => {
      const limit = this.time + kLongestStep;
      for (let left = to === 'step' ? 1 : kMostSteps; left && this.time < limit && !this.now.stopped; --left) {
        await this.runUntil(limit, true);
        if (this.now.moments.length) break;
      }
    });
  }
  stepBack(): Promise<boolean> {
    const run = this.trace.run!;
    return this.seek(run.timeOf(run.stepAt(this.time - 1)));
  }
  // Moves the clock without changing the story. Of several waiting calls, only the last one runs.
  seek(wanted: number): Promise<boolean> {
    const mine = ++this.sought, time = Math.round(Math.max(this.start.time, Math.min(this.reached, wanted)));
    return this.attempt(async () => {
      if (mine !== this.sought || !this.canRewind) return;
      if (time >= this.time) return this.runUntil(time);
      const past = this.story.filter(line => line.at_ns! <= time), later = this.story.slice(past.length);
      await this.load(this.scenario, [`/events=${JSON.stringify(past.map(timed))}`, `/duration="${duration(time)}"`]);
      this.upcoming = [...later, ...this.upcoming];
    });
  }
  saved(): Promise<PlayAnswers['saved']> {
    return this.inTurn(() => this.core.ask({do: 'saved'}));
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => {});
    return result;
  }
  private attempt(work: () => Promise<void>): Promise<boolean> {
    return this.inTurn(work).then(() => true, error => {
      this.explorer.experiment.failed = asFailed(error);
      return false;
    });
  }
  // `work` returns the entries that can be redone after it, if any.
  private change(work: () => Promise<StoryLine[] | void>): Promise<boolean> {
    return this.attempt(async () => {
      this.undone = (await work()) ?? [];
      this.upcoming = [];
      this.reached = this.time;
      this.explorer.experiment.failed = null;
      ++this.revision;
    });
  }
  private async load(scenario: string, settings: string[]): Promise<void> {
    const played = await this.core.ask({do: 'play', scenario, settings, challenge: this.isChallenge});
    this.scenario = (await this.core.ask({do: 'saved'})).scenario;
    await this.show(played, played);
    this.explorer.experiment.plan = {scenario: this.scenario, changes: []};
  }
  private async apply(line: StoryLine): Promise<void> {
    await this.show(await this.core.ask({do: 'act', entry: untimed(line), at_ns: line.at_ns}));
  }
  private async runUntil(time: number, oneStep = false): Promise<void> {
    while (!this.now.stopped) {
      const until = Math.min(time, this.upcoming[0]?.at_ns ?? time);
      await this.show(await this.core.ask({do: 'advance', until_ns: until, one_step: oneStep}));
      while (!this.now.stopped && this.upcoming[0]?.at_ns === this.time) {
        const [next, ...rest] = this.upcoming;
        this.upcoming = rest;
        await this.apply(next);
      }
      if (oneStep || until === time) return;
    }
  }

  private async show(played: Played, offer = this.offer): Promise<void> {
    const time = played.opened.end_ns, stride = kHorizon * offer.speed, restarts = played.first_event === 0;
    played.state.nodes = played.state.nodes.map((node, i) => node ?? this.now.state.nodes[i]);
    if (restarts) this.trace = new GrowingRun(this.core);
    const run = await this.trace.update(played, (Math.floor(time / stride) + 1) * stride);
    if (restarts || played.entries.length) this.story = [...(restarts ? [] : this.story), ...played.entries];
    this.offer = offer;
    this.now = played;
    this.reached = Math.max(this.reached, time);
    this.explorer.focus.present(run, played.state, time);
    const lost = this.trace.lost().map(event => ({
      message: event.event, event, from: event.node!, to: event.peer!, sent: event.time_ns, lost: true,
      share: (time - event.time_ns) / run.flights.delay,
    }));
    this.flying = [
      ...lost.filter(({share}) => share < 1),
      ...played.messages.map(({event, from, to, sent_ns: sent, due_ns: due, held}) => ({
        message: event, event: this.trace.sends.get(event), from, to, sent, held, lost: false,
        share: held ? 0.4 : kHeadStart + ((1 - kHeadStart) * (time - sent)) / Math.max(1, due - sent),
      })),
    ];
  }
}
