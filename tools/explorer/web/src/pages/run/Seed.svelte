<!-- The seed: all that is left to chance in a run follows from it. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {nextSeed} from '../../model/seed_search.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const seed = $derived(explorer.focus.run!.opened.seed);
  const shown = $derived(explorer.experiment.opened.seed_token ?? seed);

  function enter(event: Event & {currentTarget: HTMLInputElement}) {
    const asked = event.currentTarget.value.trim();
    if (/^\d{1,20}(-\w+)?$/.test(asked)) void explorer.editor.setSeed(asked);
    else event.currentTarget.value = shown;
  }
</script>

<div class="seed">
  {#if explorer.focus.run!.opened.recording}<span>Recording of seed {seed}</span>
  {:else}
    <label>seed <input value={shown} size={Math.max(2, shown.length)} onchange={enter} /></label>
    <button class="tool" title="Run the same scenario with the next random seed" onclick={() => explorer.editor.setSeed(nextSeed(seed))}>Next seed</button>
  {/if}
</div>

<style>
  .seed { display: flex; align-items: center; gap: 2px; white-space: nowrap; }
  label, span { color: var(--ink-2); }
  input {
    height: 32px; padding: 0 8px; margin-left: 4px; border: 1px solid var(--line-2); border-radius: 7px;
    background: var(--surface); color: var(--ink); box-sizing: content-box; height: 30px; max-width: 12em;
  }
</style>
