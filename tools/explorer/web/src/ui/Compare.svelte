<!-- Another run of this scenario above the one that is looked at, on one axis, and where they part: the
     run without the reader's changes, or one that they looked at before. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../core/client';
  import {seconds} from '../model/changes';
  import type {Plan} from '../model/experiment.svelte';
  import {Explorer} from '../model/explorer.svelte';
  import {partingOf, sharedAxis} from '../model/parting';
  import {Zoom} from '../model/zoom.svelte';
  import PhysicalTime from './PhysicalTime.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, zoom, experiment} = explorer;
  let other = $state.raw<Explorer | null>(null);

  let gone = false;
  onDestroy(() => {
    gone = true;
    other?.close();
    focus.shared = null;
    zoom.enter(false);
  });
  const plain = $derived({...experiment.plan!, changes: []});
  const all = $derived([...(experiment.plan!.changes.length ? [plain] : []), ...experiment.earlier.filter(p => p.changes.length || p.seed !== plain.seed)]);
  let chosen = $state(0);
  const beside = $derived(all[chosen] ?? all[0]);
  function nameOf({changes, seed}: Plan): string {
    const what = changes.map(c => c.text).join('; ') || 'Without your changes';
    return (seed ?? '') === (plain.seed ?? '') ? what : `${seed ? `Seed ${seed}` : 'Default seed'}: ${what}`;
  }
  async function load(plan: Plan) {
    const made = other ?? new Explorer(await startCore());
    Object.assign(made, {zoom: new Zoom(made.focus)}); // opening a run moves its zoom
    await made.open(plan, 0);
    Object.assign(made, {zoom}); // one window for both, even where one run has ended
    if (gone) made.close();
    else other = made;
  }
  $effect(() => {
    const plan = beside;
    if (plan) untrack(() => void load(plan));
  });

  const before = $derived(other?.focus.run);
  const parting = $derived(before ? partingOf(before, focus.run!) : undefined);
  $effect(() => {
    if (!before) return;
    focus.shared = other!.focus.shared = sharedAxis(before, focus.run!);
    untrack(() => zoom.enter(false));
  });
  $effect(() => void other?.focus.toTime(focus.time));
</script>

<div class="both">
  {#if other?.focus.at}
    <h2>
      <select aria-label="Run to compare with" bind:value={chosen}>
        {#each all as plan, i (plan)}<option value={i}>{nameOf(plan)}</option>{/each}
      </select>
      <span><button onclick={() => explorer.turnTo(beside)}>Switch to this run</button></span>
    </h2>
    <PhysicalTime explorer={other} mark={parting} />
    <h2>
      Current run
      {#if parting === undefined}<span>the runs are identical</span>
      {:else}<span>the runs diverge at <button onclick={() => focus.toTime(parting)}>{seconds(parting)}</button></span>{/if}
    </h2>
    <PhysicalTime {explorer} mark={parting} />
  {/if}
</div>

<style>
  .both { --map: 150px; min-height: 348px; }
  :global(.page:has(.both) .sentence) { min-height: 0; }
  :global(.page:has(.both) .story) { padding-top: 12px; }
  h2 { height: 24px; display: flex; align-items: center; white-space: nowrap; }
  select { font: inherit; color: inherit; background: none; border: 0; max-width: 60%; padding: 0; height: 24px; }
  select:only-child { appearance: none; }
  span { font-weight: 400; margin-left: 10px; }
  button { text-decoration: underline; text-underline-offset: 3px; }
</style>
