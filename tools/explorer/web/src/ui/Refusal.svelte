<!-- Says why a change was not made. Inside a dialog it must be the dialog's child, or the dialog covers it. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  // The user sees a list of entries, and not the file that holds them.
  function placeOf(place = ''): string {
    const index = /\/events\/(\d+)/.exec(place)?.[1];
    return index ? `entry ${Number(index) + 1}` : place;
  }
</script>

{#if explorer.experiment.failed}
  {const {place, error, allowed, suggestion} = $derived(explorer.experiment.failed)}
  <div role="alert">
    <button title="Dismiss" onclick={() => (explorer.experiment.failed = null)}
      >Not applied: {[placeOf(place), [error, allowed, suggestion].filter(Boolean).join('; ')].filter(Boolean).join(': ')}</button
    >
  </div>
{/if}

<style>
  div {
    position: fixed; z-index: 4; top: 64px; left: 50%; transform: translateX(-50%); width: max-content; max-width: min(92vw, 640px);
    padding: 10px 14px; border: 1px solid var(--fault); border-radius: 9px; background: var(--surface); color: var(--fault);
  }
  button { text-align: left; overflow-wrap: anywhere; }
</style>
