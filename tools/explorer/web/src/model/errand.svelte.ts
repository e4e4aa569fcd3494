// Long work that `ordain serve` has done by the program itself, with all of this machine's processors
// (tools/explorer/server/work.h).
import type {Failed} from '../core/protocol';
import type {Plan} from './experiment.svelte';

export type What = 'fuzz' | 'shrink' | 'explore';
export interface Done {
  state: 'running' | 'done' | 'stopped' | 'failed';
  progress?: string; // a line
  error?: string;
  result?: {runs?: number; states?: number; verdict?: string; undecided?: string}; // as --format json has it
  found?: {file: string; text: string}[]; // scenarios that fail
}
const kAgain = 400; // ms until it is asked how far it is

export class Errand {
  running = $state<What | null>(null);
  progress = $state('');
  private started?: Promise<{work: string}>;

  async do(what: What, {scenario, changes}: Plan, seed: string, seconds: number): Promise<Done> {
    const settings = [...changes.map(c => c.setting), ...(what === 'fuzz' ? [] : [`/seed=${JSON.stringify(seed)}`])];
    const asked = {do: what, scenario, settings, ...(what !== 'shrink' && {seconds}), ...(what === 'fuzz' && {seed})};
    this.progress = '';
    this.running = what;
    try {
      const {work} = await (this.started = ask<{work: string}>('POST', '', asked));
      for (;;) {
        const now = await ask<Done>('GET', work);
        if (now.state !== 'running') return now;
        this.progress = now.progress ?? '';
        await new Promise(resolve => setTimeout(resolve, kAgain));
      }
    } finally {
      this.running = null;
      void this.stop(); // and the server forgets it
      this.started = undefined;
    }
  }
  // It ends soon, with what it has.
  async stop(): Promise<void> {
    await this.started?.then(({work}) => ask('DELETE', work)).catch(() => {});
  }
}

export async function ask<T>(method: string, number: string, question?: object): Promise<T> {
  const answer = await fetch(`tasks${number && `/${number}`}`, {method, body: question && JSON.stringify(question)});
  const text = await answer.text();
  if (!answer.ok) throw (text ? JSON.parse(text) : {error: answer.statusText}) as Failed;
  return (text ? JSON.parse(text) : {}) as T;
}
