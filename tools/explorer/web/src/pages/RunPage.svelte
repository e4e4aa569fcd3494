<!-- One run: opened from what the address says; the address then follows the reader to each place.
     Each change of the run is an entry of the browser's history, so that Back undoes it. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../core/client';
  import type {Failed} from '../core/protocol';
  import {engineOf, type Place, readPlace, unpack, writePlace} from '../model/address';
  import {Explorer} from '../model/explorer.svelte';
  import {asFailed, type Plan} from '../model/experiment.svelte';
  import {recordAddress} from '../model/history';
  import {plansOfLink} from '../model/links';
  import Header from '../ui/Header.svelte';
  import type {PageProps} from '.';
  import Layout from './run/Layout.svelte';

  const {about, library}: PageProps = $props();
  const kFirst = 'raft/leader_crash.json';
  const kSettled = 250; // ms until the address follows: browsers allow only so many changes

  let explorer = $state.raw<Explorer | null>(null);
  let failed = $state.raw<Failed | null>(null);
  let place = $state.raw<Place>({changes: []}); // that the address asked for
  let opening = $state(true), shown = $state(false);
  let left: Plan | null | undefined; // the run that was shown when the address changed
  let listed = $state.raw<Plan | null>(null); // the run of the current history entry
  let other = $state.raw<Place>(); // another run that the address may mean
  let core: ReturnType<typeof startCore> | undefined;
  onDestroy(() => explorer?.close());

  async function open(given: URLSearchParams) {
    const asked = String(given) ? given : (library.first ?? given);
    const mine = readPlace(asked), {seed, changes, text: packed, step} = mine;
    let refused: Failed | null;
    place = mine;
    opening = true;
    left = untrack(() => explorer?.experiment.plan);
    try {
      const file = mine.scenario ?? (packed ? undefined : kFirst);
      const scenario = packed ? await unpack(packed) : await library.text(file!), started = await (core ??= startCore());
      const [meant, second] = await plansOfLink({file, packed, scenario, seed, changes}, {engine: engineOf(asked), step}, library, startCore);
      if (place !== mine) return;
      other = second && {...mine, scenario: second.file, changes: second.changes};
      explorer ??= new Explorer(started);
      explorer.lastingFaults = true;
      left = explorer.experiment.plan; // an earlier address may have opened meanwhile
      listed = meant;
      if (await explorer.open(listed, step)) await explorer.restore(mine);
      refused = explorer.experiment.failed;
    } catch (error) {
      refused = asFailed(error);
    }
    if (place !== mine) return;
    shown = true;
    failed = refused;
    opening = false;
  }
  $effect(() => void open(about));

  const plan = $derived(explorer?.experiment.plan);
  // A change that is made while a run opens supersedes the opening, which then never ends.
  const follows = $derived(!opening || (plan !== left && plan !== listed));
  const here = $derived(plan && follows && !failed && !explorer!.player.playing ? writePlace(explorer!.place) : null);
  $effect(() => {
    if (!here) return;
    if (listed !== plan) recordAddress(here, 'pushState');
    listed = plan!;
    opening = false;
    const later = setTimeout(() => recordAddress(here), kSettled);
    return () => clearTimeout(later);
  });
</script>

{#if failed}
  <main class="failed">
    <h1>Cannot open this run</h1>
    <p>{failed.place ? `${failed.place}: ` : ''}{failed.error}</p>
    {#if failed.suggestion}<p>{failed.suggestion}</p>{/if}
    <p class="ways">
      {#if place.changes.length}<a href={writePlace({...place, changes: []})}>Open it without the changes</a>{/if}
      {#if failed.place}<a href={writePlace(place, 'edit')}>Edit the scenario</a>{/if}
      <a href="#/">Home</a>
    </p>
  </main>
{:else if explorer?.focus.at && shown}
  <Layout {explorer} {library} {other} />
{:else}
  <Header />
  <p class="waiting" role="status">Simulating…</p>
{/if}

<style>
  .failed { max-width: 60ch; padding: 72px var(--gap); margin: auto; }
  h1 { font-size: 25px; line-height: 32px; font-weight: 580; margin-bottom: 10px; }
  p { margin-top: 8px; }
  .ways { display: flex; flex-wrap: wrap; gap: 8px 20px; }
  .waiting { padding: 24px var(--gap); color: var(--ink-2); animation: late 0.4s step-end; } /* short runs need no words */
  @keyframes late { from { opacity: 0; } }
</style>
