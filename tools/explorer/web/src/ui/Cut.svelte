<!-- Cutting the cluster without drawing across it. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import {partition} from '../model/faults';
  import Dialog from './Dialog.svelte';

  const {explorer, close}: {explorer: Explorer; close: () => void} = $props();
  let side = $state<string[]>(explorer.focus.node ? [explorer.focus.node] : []);
  const rest = $derived(explorer.shown.filter(name => !side.includes(name)));

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void explorer.editor.act(partition([...side], explorer.servers.filter(name => !side.includes(name))));
    close();
  }
</script>

<Dialog title="Partition the network" {close}>
  <form onsubmit={submit}>
    <fieldset>
      <legend>Servers to separate from the rest</legend>
      {#each explorer.shown as name (name)}
        <label><input type="checkbox" value={name} bind:group={side} />{name}</label>
      {/each}
    </fieldset>
    <p>You can also drag a line across the cluster.</p>
    <button class="act strong" disabled={!side.length || !rest.length}>Partition</button>
  </form>
</Dialog>

<style>
  fieldset { border: 0; padding: 0; display: flex; flex-wrap: wrap; gap: 4px 18px; }
  legend { padding: 0; margin-bottom: 8px; color: var(--ink-2); }
  label { display: inline-flex; gap: 7px; align-items: center; min-height: 32px; font-weight: 600; }
  p { margin: 12px 0 16px; color: var(--ink-2); font-size: 13px; }
</style>
