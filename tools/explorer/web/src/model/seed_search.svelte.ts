// Looks for the next seed whose run breaks something.
import type {Searched} from '../core/protocol';
import type {Core} from '../core/questions';
import {Aside} from './aside.svelte';
import type {Plan} from './experiment.svelte';

const kSlice = 200; // ms that one question should take
const kMost = 100_000; // runs

export class SeedSearch extends Aside {
  runs = $state(0);

  find({scenario, changes}: Plan, after: string): Promise<Searched | undefined> {
    this.runs = 0;
    const about = {scenario, settings: changes.map(c => c.setting)};
    return this.do(core => this.search(core, about, nextSeed(after)));
  }
  private async search(
    core: Core, about: {scenario: string; settings: string[]}, from: string,
  ): Promise<Searched | undefined> {
    for (let slice = 4; this.runs < kMost; ) {
      const began = performance.now(), found = await core.ask({do: 'search', ...about, from, runs: slice});
      this.runs += found.runs;
      if (found.seed !== undefined) return found;
      from = found.next;
      const fitting = Math.round((slice * kSlice) / (performance.now() - began + 1));
      slice = Math.max(1, Math.min(4 * slice, fitting));
    }
    return undefined;
  }
}

export const nextSeed = (seed: string) => String(BigInt.asUintN(64, BigInt(seed) + 1n));
