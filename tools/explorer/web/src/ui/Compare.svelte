<!-- Another run of this scenario above the one that is looked at, on one axis, and where they part: the
     run without the reader's changes, or one that they looked at before. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../core/client';
  import {seconds} from '../model/changes';
  import {Explorer} from '../model/explorer.svelte';
  import {partingOf, sharedAxis} from '../model/parting';
  import type {Version} from '../model/play/versions.svelte';
  import {Zoom} from '../model/zoom.svelte';
  import Diagram from './Diagram.svelte';
  import {diagramOf} from './picture';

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
  const kMost = 8; // earlier versions
  const plain: Version = $derived({plan: {...experiment.plan!, changes: []}, name: '', time: 0});
  const all = $derived([...(experiment.plan!.changes.length && !explorer.isPlayground ? [plain] : []), ...explorer.editor.versions.earlier.slice(0, kMost)]
    .filter((one, i, others) => others.findIndex(first => nameOf(first) === nameOf(one)) === i));
  let chosen = $state(0);
  const beside = $derived(all[chosen] ?? all[0]);
  function nameOf({name, plan: {seed}}: Version): string {
    const what = name || 'Without your changes';
    return (seed ?? '') === (plain.plan.seed ?? '') ? what : `${seed ? `Seed ${seed}` : 'Default seed'}: ${what}`;
  }
  async function load({plan, until}: Version) {
    const made = other ?? new Explorer(await startCore(), explorer.familyOf);
    Object.assign(made, {zoom: new Zoom(made.focus)}); // opening a run moves its zoom
    await made.open(plan, 0, explorer.isPlayground ? focus.end : until);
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
      <span><button onclick={() => explorer.editor.load(beside.plan, beside.until, focus.time)}>Switch to this run</button></span>
    </h2>
    <Diagram explorer={other} diagram={diagramOf(other)} {parting} />
    <h2>
      Current run
      {#if parting === undefined}<span>the runs are identical</span>
      {:else}<span>the runs diverge at <button onclick={() => focus.toTime(parting)}>{seconds(parting)}</button></span>{/if}
    </h2>
    <Diagram {explorer} diagram={diagramOf(explorer)} {parting} />
  {/if}
</div>

<style>
  .both { flex: 1 1 0; display: flex; flex-direction: column; }
  h2 { flex: none; font-size: 15px; height: 24px; display: flex; align-items: center; white-space: nowrap; }
  select { font: inherit; color: inherit; background: none; border: 0; max-width: 60%; padding: 0; height: 24px; }
  select:only-child { appearance: none; }
  span { font-weight: 400; margin-left: 10px; }
  button { text-decoration: underline; text-underline-offset: 3px; }
</style>
