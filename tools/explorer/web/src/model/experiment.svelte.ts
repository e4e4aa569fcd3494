// What is looked at: a scenario, a seed, and the user's settings and entries. Its run is always one that
// the command line can make again. A method that the core refuses throws, and changes nothing. Call only
// one at a time, as Explorer does.
import type {Entry, Offer, PlayAnswers, Played, PlayRequest, StoryLine} from '../core/play_protocol';
import type {Failed, Opened} from '../core/protocol';
import type {Core} from '../core/questions';
import {pack} from './address';
import {type Change, change, continuation, isContinuation} from './changes';
import {GrowingRun} from './play/growing_run';
import type {Run} from './run';

export interface Plan {
  file?: string; // of the library: "raft/leader_crash.json"
  packed?: string; // its text as an address holds it, unless that is the file's
  scenario: string; // the file's text
  seed?: string; // absent: the scenario's own
  changes: Change[];
}
export type Advance = Extract<PlayRequest, {do: 'advance' | 'next_event'}>;

export class Experiment {
  plan = $state.raw<Plan | null>(null);
  run = $state.raw<Run | null>(null);
  offer = $state.raw<Offer>()!; // this and the next two are set once a run is open
  opened = $state.raw<Opened>()!; // when the plan was opened
  now = $state.raw<Played>()!; // at the end of the run so far
  story = $state.raw<StoryLine[]>([]); // the user's entries
  until = $state<number>(); // ns, if the run has been played beyond its plan's end
  failed = $state.raw<Failed | null>(null);
  needsBuild = false; // the next run that opens uses the user's current code
  private trace?: GrowingRun;

  constructor(readonly core: Core, private readonly isChallenge = false) {}

  // The plan that ends where this run does.
  get exact(): Plan {
    const plan = this.plan!;
    if (this.until === undefined) return plan;
    const others = plan.changes.filter(({setting}) => !setting.startsWith(this.endKey));
    return {...plan, changes: [...others, change(`${this.endKey}${this.until}ns`)]};
  }
  // The changes other than the story and its end.
  get settings(): Change[] {
    return this.plan!.changes.filter(one => !isContinuation(one) && !one.setting.startsWith(this.endKey));
  }
  private get endKey(): string {
    return this.offer.is_playground ? '/duration=' : '/continuation/until=';
  }

  async open(plan: Plan, until?: number): Promise<void> {
    const played = await this.play(plan, until);
    await this.take(played, played, plan, until);
  }
  // Replaces the user's entries and settings.
  async rewrite(entries: Entry[], settings: Change[], until?: number): Promise<void> {
    const cleared = this.offer.is_playground ? [change('/events=[]')] : []; // the old entries may not suit the settings
    const played = await this.play({...this.plan!, changes: [...cleared, ...settings]}, until, entries);
    await this.take(played, played, await this.planOf(played.entries, settings), until);
  }
  // Adds an entry in place of all later ones. A playground then ends at that time. Any other run goes on
  // to its end, with these settings.
  async act(entry: Entry, time: number, settings: Change[]): Promise<void> {
    const played = await this.replacing(() => this.core.ask({do: 'act', entry, at_ns: time}));
    const plan = await this.planOf(this.storyAfter(played), settings);
    if (this.offer.is_playground) return this.take(played, this.offer, plan);
    await this.open(plan).catch(async error => {
      await this.open(this.plan!, this.until);
      throw error;
    });
  }
  async advance(request: Advance): Promise<PlayAnswers['next_event']> {
    const played = await this.core.ask(request);
    await this.take(played, this.offer, this.plan!, played.opened.end_ns);
    return played;
  }

  private play({scenario, seed, changes}: Plan, until_ns?: number, entries?: Entry[]): Promise<Played & Offer> {
    const settings = changes.map(c => c.setting), rebuild = this.needsBuild || undefined;
    this.needsBuild = false;
    return this.replacing(() => this.core.ask({do: 'play', scenario, seed, settings, entries, until_ns, rebuild, challenge: this.isChallenge}));
  }
  // Holds back the views' requests until it is known whether their run still exists.
  private async replacing<T extends Played>(ask: () => Promise<T>): Promise<T> {
    const {trace} = this;
    if (!trace || !(await trace.isCurrent)) return ask();
    const answer = ask();
    trace.isCurrent = answer.then(played => played.first_event > 0, () => true);
    return answer;
  }
  // A playground's file holds its story. Any other scenario stays as it is, and gets the story as settings.
  private async planOf(story: StoryLine[], settings: Change[]): Promise<Plan> {
    const plan = this.plan!;
    if (!this.offer.is_playground) return {...plan, changes: [...settings, ...continuation(plan.scenario, story.map(line => line.entry))]};
    const {scenario} = await this.core.ask({do: 'saved'});
    return {file: plan.file, scenario, packed: await pack(scenario), changes: []};
  }
  private storyAfter({first_event, entries}: Played): StoryLine[] {
    if (first_event === 0) return entries;
    return entries.length ? [...this.story, ...entries] : this.story;
  }
  private async take(now: Played, offer: Offer, plan: Plan, until?: number): Promise<void> {
    const isNew = now.first_event === 0, trace = isNew ? (this.trace = new GrowingRun(this.core, offer)) : this.trace!;
    now.state.nodes = now.state.nodes.map((node, i) => node ?? this.now.state.nodes[i]);
    const run = await (isNew && !offer.is_playground ? trace.whole(now) : trace.extended(now));
    if (isNew) this.opened = now.opened;
    Object.assign(this, {plan, run, offer, now, story: this.storyAfter(now), until: until && Math.max(until, now.opened.end_ns)});
  }
}

export function asFailed(error: unknown): Failed {
  if (error && typeof error === 'object' && 'error' in error) return error as Failed;
  return {error: error instanceof Error ? error.message : String(error)};
}
