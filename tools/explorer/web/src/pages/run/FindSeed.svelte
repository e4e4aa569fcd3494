<!-- Runs one seed after another until one breaks a property, and opens that run at its violation. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import type {Explorer} from '../../model/explorer.svelte';
  import {asFailed} from '../../model/experiment.svelte';
  import {SeedSearch} from '../../model/seed_search.svelte';

  const {explorer, close}: {explorer: Explorer; close: () => void} = $props();
  const search = new SeedSearch();
  onDestroy(() => search.stop());
  let ended = $state('');
  const planted = $derived(explorer.focus.run!.opened.mutants.length > 0);

  // A result says nothing about a run with other mutants or settings.
  let searched: unknown;
  $effect(() => {
    const {plan} = explorer.experiment;
    if (!searched || plan === searched) return;
    search.stop();
    ended = '';
  });

  async function find() {
    ended = '';
    try {
      const plan = (searched = explorer.experiment.plan!), found = await search.find(explorer.experiment.exact, explorer.focus.run!.opened.seed);
      if (plan !== explorer.experiment.plan) return;
      if (found) {
        close();
        await explorer.editor.setSeed(found.seed!);
      } else ended = `No violation in ${search.runs.toLocaleString('en')} seeds.${planted ? ' “Show failure” opens a scenario that exposes the mutant.' : ''}`;
    } catch (error) {
      ended = asFailed(error).error;
    }
  }
</script>

<div class="find">
  {#if search.running}
    <button class="act" onclick={() => search.stop()}>Stop</button>
    <span>{search.runs.toLocaleString('en')} seeds tried</span>
  {:else}
    <button class="act" onclick={find}>Find a failing seed</button>
  {/if}
  <span role="status">{ended}</span>
</div>

<style>
  .find { display: flex; align-items: center; gap: 12px; color: var(--ink-2); }
</style>
