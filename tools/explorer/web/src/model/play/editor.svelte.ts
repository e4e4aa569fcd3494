// The user's changes to the open run. Each makes a new version, and returns false if it is refused.
import type {Entry, StoryLine} from '../../core/play_protocol';
import {type Change, change, isAction, isFault, isMutants, kNoHealing, mutants, needed} from '../changes';
import type {Experiment, Plan} from '../experiment.svelte';
import type {Focus} from '../focus.svelte';
import {toStrictJson} from '../scenario_json';
import {describe} from './requests';
import {type Version, Versions} from './versions.svelte';

export const kGrain = 100_000; // ns; keeps the times of a story short
const kPlaygroundStart = 1e6; // ns
const kMostEventsToSettle = 50; // some clusters never become quiet
const kProgramStartup = 1e9; // ns

// What the editor needs of the explorer.
interface Explorer {
  readonly experiment: Experiment;
  readonly focus: Focus;
  readonly player: {stop(): Promise<void>; land(): Promise<void>};
  readonly live: {strike(fault: Entry): Promise<boolean>} | null;
  readonly isPlayground: boolean;
  attempt(work: () => Promise<void>): Promise<boolean>;
  enter(time?: number): Promise<void>;
}

export class Editor {
  readonly versions = new Versions();
  opening = $state.raw<{entries: number; time: number}>(); // of a challenge; the user cannot change it
  lastingFaults = false; // the user's first fault turns the liveness phase off

  constructor(private readonly explorer: Explorer) {}

  get own(): StoryLine[] {
    return this.experiment.story.slice(this.opening?.entries);
  }
  // The time of the earliest possible entry.
  get earliest(): number {
    return this.opening?.time ?? (this.explorer.isPlayground ? kPlaygroundStart : 0);
  }

  // Adds a request or a fault at the shown time.
  act(entry: Entry): Promise<boolean> {
    if (this.explorer.live) return this.explorer.live.strike(entry);
    return this.edit(async shown => {
      const time = this.entryTime(shown), {settings} = this.experiment;
      await this.experiment.act(entry, time, this.endsHealing(entry, time) ? [...settings, change(kNoHealing)] : settings);
      return time;
    });
  }
  // Adds requests to a playground from the shown time on, each when the cluster has become quiet: once Raft
  // has a leader, or the previous request is done. Shows the time of the last one.
  actInTurn(entries: Entry[]): Promise<boolean> {
    return this.edit(async shown => {
      const {experiment} = this;
      if (shown < experiment.now.opened.end_ns) await experiment.open(experiment.plan!, this.entryTime(shown));
      for (const entry of entries) {
        await this.settle();
        if (experiment.now.stopped) break;
        await experiment.act(entry, experiment.now.opened.end_ns, experiment.settings);
      }
      return experiment.now.opened.end_ns;
    });
  }
  rewrite(entries: Entry[]): Promise<boolean> {
    return this.edit(async shown => {
      await this.replace(entries, this.experiment.settings, this.until);
      return this.explorer.isPlayground ? Infinity : shown;
    });
  }
  remove(line: StoryLine): Promise<boolean> {
    return this.edit(async shown => {
      // An earlier change in the queue may have replaced the line with an equal one.
      const {own} = this, {settings} = this.experiment;
      const removed = own.includes(line) ? line : own.find(({entry}) => JSON.stringify(entry) === JSON.stringify(line.entry));
      const rest = own.filter(other => other !== removed).map(({entry}) => entry);
      await this.replace(rest, rest.length || settings.some(isFault) ? settings : this.settingsWithHealing, this.until);
      return shown;
    });
  }
  // Starts again without the user's entries.
  reset(...added: Change[]): Promise<boolean> {
    return this.edit(async () => {
      await this.replace([], [...this.settingsWithHealing.filter(one => !isAction(one)), ...added], this.earliest || undefined);
      return this.earliest;
    });
  }

  set(added: Change): Promise<boolean> {
    return this.withChanges(all => [...all.filter(other => !(isMutants(added) && isMutants(other))), added]);
  }
  unset(removed: Change): Promise<boolean> {
    return this.withChanges(all => all.filter(other => other !== removed && !(isMutants(removed) && other.needed)));
  }
  setMutants(names: string[], needs: string[] = []): Promise<boolean> {
    const others = this.experiment.plan!.changes.filter(c => !isMutants(c) && !c.needed);
    return this.load({...this.experiment.plan!, changes: [...others, mutants(names), ...needs.map(needed)]}, this.until);
  }
  setSeed(seed: string): Promise<boolean> {
    return this.load({...this.experiment.plan!, seed}, this.until);
  }
  // Opens a plan at `time`, or else where a new run opens.
  load(plan: Plan, until?: number, time?: number): Promise<boolean> {
    return this.edit(() => this.experiment.open(plan, until).then(() => time));
  }

  // Repeats the story with the user's current code. The story is the same, so this makes no version.
  rerun(): Promise<boolean> {
    const {explorer, experiment} = this, {focus} = explorer;
    return explorer.attempt(async () => {
      await explorer.player.stop();
      const shown = focus.time >= focus.end ? Infinity : focus.time;
      experiment.needsBuild = true;
      await experiment.open(experiment.plan!, this.until);
      await explorer.enter(experiment.opened.violations.length ? undefined : shown);
    });
  }

  undo(): Promise<boolean> {
    return this.move('earlier');
  }
  redo(): Promise<boolean> {
    return this.move('later');
  }

  private get experiment(): Experiment {
    return this.explorer.experiment;
  }
  private get until(): number | undefined {
    return this.experiment.until ?? (this.explorer.isPlayground ? this.experiment.now.opened.end_ns : undefined);
  }
  private get settingsWithHealing(): Change[] {
    return this.experiment.settings.filter(({setting}) => setting !== kNoHealing);
  }
  private get current(): Version {
    const {plan, until, settings, offer} = this.experiment;
    const name = [...settings.map(({text}) => text), ...this.own.map(line => describe(line, offer))].join('; ');
    return {plan: plan!, until, name, time: this.explorer.focus.target.time};
  }
  // Runs the clock past all coming events, to a round time. A program gets a fixed time instead, because it
  // need not report its election, and each search for an event runs it again.
  private async settle(): Promise<void> {
    const {experiment} = this, isProgram = experiment.opened.protocol === 'maelstrom';
    for (let left = isProgram ? 0 : kMostEventsToSettle; left > 0 && !experiment.now.stopped; --left)
      if ((await experiment.advance({do: 'next_event'})).idle_ns) break;
    const {end_ns: end} = experiment.now.opened, round = Math.max(isProgram ? kProgramStartup : this.earliest, Math.ceil(end / kGrain) * kGrain);
    if (round > end && !experiment.now.stopped) await experiment.advance({do: 'advance', until_ns: round});
  }
  // Returns a round time if nothing happens until then.
  private entryTime(shown: number): number {
    const {run, end} = this.explorer.focus, round = Math.ceil(shown / kGrain) * kGrain;
    return Math.max(this.earliest, round <= end && run!.stepAt(round) === run!.stepAt(shown) ? round : Math.floor(shown));
  }
  // The liveness phase would end the user's fault. It stays if its check is what fails, and in a swarm,
  // whose sample depends on it.
  private endsHealing(entry: Entry, time: number): boolean {
    const {run, offer, story} = this.experiment, {healed, end, opened} = run!;
    const {scenario, changes} = this.experiment.plan!;
    if (JSON.parse(toStrictJson(scenario)).swarm || changes.some(({setting}) => /^\/?swarm/.test(setting))) return false;
    const harms = (one: Entry) => !offer.actions.some(({name}) => name in one);
    const isFirst = harms(entry) && !story.some(line => harms(line.entry));
    return this.lastingFaults && isFirst && time < healed && healed < end && !opened.violations.some(v => v.time_ns >= healed);
  }
  private replace(entries: Entry[], settings: Change[], until?: number): Promise<void> {
    const fixed = this.experiment.story.slice(0, this.opening?.entries ?? 0).map(({entry}) => entry);
    return this.experiment.rewrite([...fixed, ...entries], settings, until);
  }
  private withChanges(changed: (all: Change[]) => Change[]): Promise<boolean> {
    return this.edit(async shown => {
      const plan = this.experiment.plan!;
      await this.experiment.open({...plan, changes: changed(plan.changes)}, this.until);
      return shown;
    });
  }
  // `work` gets the shown time, and returns the one to show after it.
  private edit(work: (shown: number) => Promise<number | undefined>): Promise<boolean> {
    return this.explorer.attempt(async () => {
      await this.explorer.player.land();
      const left = this.current, time = await work(left.time);
      this.versions.changedFrom(left);
      await this.explorer.enter(time);
    });
  }
  private move(to: 'earlier' | 'later'): Promise<boolean> {
    return this.explorer.attempt(async () => {
      await this.explorer.player.stop();
      const left = this.current, [wanted] = this.versions[to];
      if (!wanted || this.explorer.live) return;
      await this.experiment.open(wanted.plan, wanted.until);
      this.versions.movedFrom(left, to);
      await this.explorer.enter(wanted.time);
    });
  }
}
