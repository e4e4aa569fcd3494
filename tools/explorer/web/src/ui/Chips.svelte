<!-- What the reader changed; each can be taken back. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import Icon from './Icon.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const changes = $derived(explorer.experiment.plan?.changes ?? []);
</script>

<ul class="chips" aria-label="Your changes">
  {#each changes as change (change)}
    <li>
      <span title={change.setting}>{change.text}</span>
      <button aria-label="Undo: {change.text}" onclick={() => explorer.undo(change)}><Icon name="close" size={10} /></button>
    </li>
  {/each}
</ul>

<style>
  .chips { list-style: none; padding: 0; display: flex; gap: 8px; align-items: center; min-width: 0; overflow-x: auto; scrollbar-width: none; white-space: nowrap; }
  li { display: inline-flex; max-width: 100%; align-items: center; gap: 6px; height: 30px; padding: 0 3px 0 12px; border-radius: 15px; border: 1px solid var(--line-2); font-size: 13px; }
  span { overflow: hidden; text-overflow: ellipsis; max-width: 300px; }
  button { flex: none; width: 24px; height: 24px; border-radius: 12px; color: var(--ink-2); display: grid; place-items: center; }
  button:hover { background: var(--sunken); color: var(--ink); }
</style>
