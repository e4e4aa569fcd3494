<!-- What `ordain serve` does for a run that would take a page too long: many runs, every schedule, the
     shortest way to a failure. What it finds is opened. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {pack, writePlace} from '../../model/address';
  import {type Done, Errand, type What} from '../../model/errand.svelte';
  import {asFailed} from '../../model/experiment.svelte';
  import type {Explorer} from '../../model/explorer.svelte';

  const {explorer, close}: {explorer: Explorer; close: () => void} = $props();
  const errand = new Errand();
  onDestroy(() => void errand.stop());
  const kMostSeconds = 3600;
  let seconds = $state(10), ended = $state('');
  const opened = $derived(explorer.focus.run!.opened);

  async function start(what: What) {
    const isAllowed = Number.isInteger(seconds) && seconds >= 1 && seconds <= kMostSeconds;
    ended = isAllowed ? '' : `Enter a whole number of seconds from 1 to ${kMostSeconds}.`;
    if (!isAllowed) return;
    try {
      const plan = what === 'shrink' && opened.resolved ? {scenario: opened.resolved, changes: []} : explorer.experiment.exact;
      const done = await errand.do(what, plan, opened.seed, seconds);
      const [found] = done.found ?? [];
      if (!found) return void (ended = said(what, done));
      location.hash = writePlace({text: await pack(found.text), changes: []});
      close();
    } catch (error) {
      ended = asFailed(error).error;
    }
  }
  function said(what: What, {error, result}: Done): string {
    if (error || !result) return error ?? 'Stopped.';
    const many = (result.runs ?? result.states ?? 0).toLocaleString('en');
    if (result.undecided) return `Undecided: ${result.undecided}.`;
    return what === 'fuzz' ? `No violation in ${many} runs.`
      : what === 'explore' ? `No violation in ${many} states.` : 'Cannot shrink: the failure did not reproduce.';
  }
</script>

<div class="work">
  {#if errand.running}
    <!-- The second click of a double click on Fuzz would hit this button. -->
    <button class="act" onclick={event => event.detail > 1 || errand.stop()}>Stop</button>
  {:else}
    <button class="act" onclick={() => start('fuzz')}>Fuzz</button>
    <button class="act" onclick={() => start('explore')}>Explore all schedules</button>
    <label>for <input type="number" min="1" max={kMostSeconds} bind:value={seconds} /> s</label>
    {#if opened.violations.length}<button class="act" onclick={() => start('shrink')}>Shrink this failure</button>{/if}
  {/if}
  <span role="status">{errand.running ? errand.progress : ended}</span>
</div>

<style>
  .work { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 10px; color: var(--ink-2); min-width: 0; }
  input { width: 62px; height: 30px; padding: 0 6px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); color: var(--ink); }
  span { line-height: 20px; overflow-wrap: anywhere; }
</style>
