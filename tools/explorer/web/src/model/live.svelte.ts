// Real processes on this machine, which `ordain serve` has started: followed while they run, and killed,
// cut off and restarted by hand. Whatever is done to them is a setting of the scenario, as on any run, so
// that the simulator can do the same again.
import type {Entry} from '../core/play_protocol';
import type {Failed, Told, Violation} from '../core/protocol';
import {change} from './changes';
import {ask, type Done} from './errand.svelte';
import {asFailed, type Experiment} from './experiment.svelte';
import {Recording} from './recording';
import {loadRun, type Run} from './run';
import {violated} from './story';

const kAgain = 250; // ms until it is asked what happened since
const kSilent = 1500; // ms after which they have ended: until then something is told all the time

export interface Figure {
  name: string; // "latency p50"
  unit: 'number' | 'tenths' | 'halves' | 'ns';
  least: number; // of the simulated runs
  most: number;
  real: number;
}
// As `ordain live --format json` has it.
export interface LiveResult {
  verdict: 'pass' | 'violation' | 'undecided';
  undecided?: string;
  violations: {property: string; reason: string; virtual_time_ns: number; node: string | null; fingerprint: string}[];
  operations: {ok: number; failed: number; indeterminate: number};
  by_hand?: string[];
  simulated?: {runs: number; figures: Figure[]; remark: string};
}

// What a live run needs of the explorer.
interface Explorer {
  readonly experiment: Experiment;
  live: LiveRun | null;
  follow(run: Run): Promise<void>;
}

export class LiveRun {
  running = $state(true); // its processes
  judging = $state(false); // they have ended, and there is no verdict yet
  time = $state(0); // ns
  answered = $state.raw<{time: number; operations: number}[]>([{time: 0, operations: 0}]); // so far, at each look
  result = $state.raw<LiveResult | null>(null);
  failed = $state.raw<Failed | null>(null);
  private number = '';
  private bytes = 0; // of what was told

  constructor(private readonly explorer: Explorer) {}

  // Starts what the explorer has simulated, and follows it to its verdict.
  async run(): Promise<void> {
    const {explorer} = this, {plan, run} = explorer.experiment, {scenario, seed, changes} = plan!;
    explorer.live = this;
    try {
      const recording = new Recording(run!.opened, await run!.source.at(0));
      const settings = [...changes.map(c => c.setting), ...(seed ? [`/seed=${JSON.stringify(run!.opened.seed)}`] : [])];
      this.number = (await ask<{work: string}>('POST', '', {do: 'live', scenario, settings})).work;
      for (let over = false, idle = 0; !over;) {
        const now = await ask<Done & {result?: LiveResult}>('GET', this.number);
        over = now.state !== 'running';
        if (over && !now.result) throw {error: now.error || 'The processes exited without a result.'};
        const news = await this.hear(recording);
        if (explorer.live !== this) return;
        if (news || over) {
          const {violations, undecided} = now.result ?? {};
          await explorer.follow(await loadRun(recording.source(violations?.map(v => broken(v, recording)), undecided)));
        }
        this.result = now.result ?? null;
        idle = news ? 0 : idle + 1;
        this.judging = !over && this.time > 0 && idle * kAgain > kSilent;
        if (!over) await new Promise(resolve => setTimeout(resolve, kAgain));
      }
      const done = this.result!.by_hand?.map(change) ?? [];
      explorer.experiment.plan = {...plan!, changes: [...changes, ...done]}; // with the times at which they struck
    } catch (error) {
      this.failed = asFailed(error);
    } finally {
      this.running = false;
      void this.end(); // and the server forgets it
      this.number = '';
    }
  }
  async strike(fault: Entry): Promise<boolean> {
    const {experiment} = this.explorer;
    try {
      await ask('POST', this.number, fault);
      return true;
    } catch (error) {
      experiment.failed = asFailed(error);
      return false;
    }
  }
  get verdict(): string {
    const [broken] = this.result?.violations ?? [];
    return broken ? violated(broken.property) : 'No violations';
  }
  // The processes are killed, and what they told until then is judged.
  async end(): Promise<void> {
    if (this.number) await ask('DELETE', this.number).catch(() => {});
  }

  private async hear(recording: Recording): Promise<boolean> {
    const answer = await fetch(`tasks/${this.number}/told/${this.bytes}`);
    const bytes = await answer.arrayBuffer();
    if (!answer.ok || !bytes.byteLength) return false;
    this.bytes += bytes.byteLength;
    const lines: Told[] = new TextDecoder().decode(bytes).trimEnd().split('\n').map(line => JSON.parse(line));
    for (const told of lines) recording.take(told);
    this.answered = [...this.answered, ...lines.map(l => ({time: l.time_ns, operations: l.ok + l.failed}))];
    this.time = recording.time;
    return true;
  }
}

// The end of the recording: there the processes were stopped.
function broken(v: LiveResult['violations'][number], recording: Recording): Violation {
  const step = recording.steps, {property, reason, virtual_time_ns: time_ns, fingerprint} = v, node = v.node ?? undefined;
  const moment = {event: step - 1, step, time_ns, node, kind: 'violation', text: reason, weight: 3 as const};
  return {property, about: '', reason, event: step - 1, step, time_ns, node, fingerprint, moments: [moment]};
}
