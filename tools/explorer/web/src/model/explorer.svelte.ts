// All that a page about one run shares. Views take an `explorer` and draw what is in focus; a lesson
// may hold several, each with a core of its own.
import {type Core, kNever, type NodeAt, type Timer} from '../core/protocol';
import {familyOf} from '../views';
import type {Family, NodeLook, Shown} from '../views/family';
import type {Place} from './address';
import {type Change, change, isFault, isMutants, kNoHealing, mutants, needed} from './changes';
import {type CutSpan, loadCuts} from './cuts';
import type {Details} from './details.svelte';
import {Experiment, type Plan} from './experiment.svelte';
import {Focus} from './focus.svelte';
import {type Lanes, loadLanes} from './lanes';
import {ClockView} from './logical/view.svelte';
import {Player} from './player.svelte';
import type {LiveRun} from './live.svelte';
import type {Run} from './run';
import {Zoom} from './zoom.svelte';

export class Explorer {
  readonly experiment: Experiment;
  readonly focus = new Focus();
  readonly player = new Player(this.focus);
  readonly zoom = new Zoom(this.focus);
  readonly logical = new ClockView();
  lanes = $state.raw<Lanes>(new Map());
  cuts = $state.raw<CutSpan[]>([]);
  readonly family: Family = $derived(familyOf(this.focus.run?.opened.protocol ?? '', this.focus.run ?? undefined));
  traced = $state(false); // only the exchange that the step belongs to
  hidden = $state(false); // what has not happened yet
  lastingFaults = false; // the reader's first fault turns the liveness phase off

  tab = $state(''); // of the panel
  lens = $state(''); // name of the chosen time view; else the first that fits
  group = $state<string | undefined>(); // that is shown, in worlds of several
  // Names of the servers and clients that are shown; where there are only clients, they stand for servers.
  readonly shown = $derived.by(() => this.members('server') || this.members('client') || []);
  readonly clients = $derived.by(() =>
    ((this.members('server') && this.members('client')) || []).filter(name => !this.family.idle?.includes(name)));

  constructor(core: Core) {
    this.experiment = new Experiment(core);
  }

  close(): void {
    this.leave();
    void this.player.stop();
    this.experiment.core.close();
  }

  // The node that the panel speaks of: the chosen one, else whose step it is, else who was last.
  readonly subject = $derived.by(() => {
    const here = this.focus.node ?? (this.player.playing ? undefined : this.focus.run?.nodeOf(this.focus.step));
    if (here !== undefined && (this.focus.node || this.shown.includes(here))) this.lastSubject = here;
    return this.shown.includes(this.lastSubject) ? this.lastSubject : (this.shown[0] ?? '');
  });
  private lastSubject = '';

  live = $state.raw<LiveRun | null>(null); // of real processes, while one is looked at
  get changeable(): boolean {
    return this.live ? this.live.running : this.focus.run!.source.simulated;
  }
  get whyNoFaults(): string | undefined {
    const {healed, end} = this.focus.run!;
    if (this.live || this.focus.time < healed) return undefined;
    return `${healed < end ? 'The liveness check has begun' : 'The run has ended'}. Go back to inject or end a fault.`;
  }

  get details(): Details {
    return this.focus.run!.details;
  }
  get groups(): string[] {
    const names = this.focus.run?.opened.nodes.flatMap(n => n.group ?? []) ?? [];
    return [...new Set(names)];
  }
  toggleHonest(): void {
    this.focus.honest = !this.focus.honest;
    this.zoom.fit();
  }
  // The first step that a message of this one led to.
  effectOf(step: number): number | undefined {
    const {stepEvent, flights, columns} = this.focus.run!;
    for (let i = stepEvent[step]; i < stepEvent[step + 1]; ++i)
      if (flights.isMessage(i) && columns.pair[i] !== kNever) return columns.step[columns.pair[i]];
    return undefined;
  }
  alongNode(way: 1 | -1): number | undefined {
    const run = this.focus.run!, name = this.subject;
    for (let s = this.focus.step + way; s > 0 && s <= run.lastStep; s += way)
      if (run.nodeOf(s) === name) return s;
    return undefined;
  }
  async chooseNext(what: 'node' | 'message'): Promise<void> {
    await this.player.stop();
    const {focus} = this, after = <T>(all: T[], now: T | null) => all[(all.indexOf(now!) + 1) % all.length];
    if (what === 'node') return focus.choose({node: after(this.shown, focus.node)});
    const names = new Set([...this.shown, ...this.clients]), {run} = focus;
    const flying = run!.flights.during(focus.time, focus.step)
      .filter(m => names.has(run!.name(run!.columns.node[m])));
    if (flying.length) focus.choose({message: after(flying, focus.message)});
  }
  // The timer that the family draws, else the next one to run out.
  timerOf({timers}: NodeAt): Timer | undefined {
    return timers.find(t => t.timer === this.family.timer) ?? [...timers].sort((a, b) => a.due_ns - b.due_ns)[0];
  }
  look(node: NodeAt, at = this.focus.at!): NodeLook | null {
    return node.state === null ? null : this.family.node(node, at, this.focus as Shown);
  }
  private members(role: 'server' | 'client'): string[] | null {
    const all = this.focus.run?.opened.nodes.filter(n => n.role === role) ?? [];
    const mine = this.group === undefined ? all : all.filter(n => n.group === this.group || !n.group);
    return mine.length ? mine.map(n => n.name) : null;
  }

  // Opens a run, at its violation if it has one and no other place is asked for.
  async open(plan: Plan, step?: number, node?: string): Promise<boolean> {
    this.leave();
    if (!(await this.experiment.open(plan))) return false;
    const run = this.experiment.run!, at = step ?? run.opened.violations[0]?.step ?? 0;
    await this.enter(run.timeOf(Math.min(at, run.lastStep)), true);
    if (node) this.focus.choose({node});
    return true;
  }
  // What an address says of this place.
  get place(): Place {
    const {file, packed, seed, changes} = this.experiment.plan!, {run, step, node, message} = this.focus;
    const time = Math.floor(this.focus.time);
    return {
      scenario: file, text: packed, seed, changes, step, node: node ?? undefined, message: message ?? undefined,
      time: run && time > run.timeOf(step) + 1 ? time : undefined,
      view: this.lens || undefined, tab: this.tab || undefined, group: this.group === this.groups[0] ? undefined : this.group,
      ...this.logical.place,
    };
  }
  // Goes to that place in the open run. It ignores what the run does not have.
  async restore({step, time = 0, node, message, view = '', tab = '', group = '', clocks, event}: Place): Promise<void> {
    const {focus} = this, run = focus.run!;
    Object.assign(this, {lens: view, tab, group: this.groups.includes(group) ? group : this.groups[0]});
    this.logical.show(clocks, event);
    focus.choose({
      node: run.opened.nodes.find(n => n.name === node)?.name,
      message: message !== undefined && run.flights.isMessage(message) ? message : undefined,
    });
    if (step === undefined || step > run.lastStep) return;
    await focus.show(step, run.stepAt(time) === step ? Math.min(Math.max(time, run.timeOf(step)), run.end) : run.timeOf(step));
  }
  // The same place in a run with these changes; a fault that was asked for here is the next step.
  async change(...changes: Change[]): Promise<boolean> {
    if (this.live) return this.live.strike(changes);
    if (changes.some(isFault)) {
      const {healed, end, opened} = this.focus.run!;
      if (this.whyNoFaults) {
        this.experiment.failed = {error: this.whyNoFaults};
        return false;
      }
      const first = !this.experiment.plan!.changes.some(isFault), failsLater = opened.violations.some(v => v.time_ns >= healed);
      if (this.lastingFaults && first && healed < end && !failsLater) changes.unshift(change(kNoHealing));
    }
    return this.again(() => this.experiment.change(...changes));
  }
  async undo(change: Change): Promise<boolean> {
    return this.again(() => this.experiment.undo(change));
  }
  // The same place in another run of this scenario.
  async turnTo(plan: Plan): Promise<boolean> {
    return this.again(() => this.experiment.open(plan));
  }
  // The same scenario with other planted bugs or another seed; it opens as a new run does.
  async plant(names: string[], needs: string[] = []): Promise<boolean> {
    const others = this.experiment.plan!.changes.filter(c => !isMutants(c) && !c.needed);
    return this.open({...this.experiment.plan!, changes: [...others, mutants(names), ...needs.map(needed)]});
  }
  async sow(seed: string): Promise<boolean> {
    return this.open({...this.experiment.plan!, seed});
  }

  // Nobody looks at the real processes any more.
  leave(): void {
    if (!this.live) return;
    void this.live.end();
    this.live = null;
    this.focus.honest = false;
  }
  // The run that is looked at has gone on: the same place in it, or again its end.
  async follow(run: Run): Promise<void> {
    const {focus} = this, {source, end} = focus.run!;
    focus.honest = true; // nothing is known of its messages, and so of quiet times
    const latest = source.simulated || focus.time >= end;
    await focus.enter(run, latest ? run.end : focus.time);
    latest ? this.zoom.fit() : this.zoom.enter(false);
    void this.loadRest(run);
  }
  private async again(how: () => Promise<boolean>): Promise<boolean> {
    await this.player.stop();
    if (!(await how())) {
      await this.focus.enter(this.focus.run!, this.focus.time);
      return false;
    }
    await this.enter(Math.round(this.focus.time) + 1, false);
    return true;
  }
  private async enter(time: number, whole: boolean): Promise<void> {
    const run = this.experiment.run!;
    void this.player.stop(); // it moves through the run before
    await this.focus.enter(run, time);
    if (this.group === undefined || !this.groups.includes(this.group)) this.group = this.groups[0];
    if (whole && this.family.opensWhole) this.zoom.fit();
    else this.zoom.enter(whole);
    void this.loadRest(run);
  }
  private async loadRest(run: Run): Promise<void> {
    for await (const lanes of loadLanes(run, this.family)) {
      if (this.focus.run !== run) return;
      this.lanes = lanes;
    }
    const cuts = await loadCuts(run);
    if (this.focus.run === run) this.cuts = cuts;
  }
}
