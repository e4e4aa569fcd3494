<script lang="ts">
  import type {Snippet} from 'svelte';

  interface Props {
    tabs: {name: string; title: string}[];
    chosen: string;
    choose: (name: string) => void;
    children: Snippet;
  }
  const {tabs, chosen, choose, children}: Props = $props();
  const id = $props.id();

  function key(event: KeyboardEvent) {
    const way = {ArrowRight: 1, ArrowLeft: -1}[event.key];
    if (!way) return;
    event.preventDefault();
    event.stopPropagation();
    const next = tabs[(tabs.findIndex(t => t.name === chosen) + way + tabs.length) % tabs.length];
    choose(next.name);
    document.getElementById(`${id}-${next.name}`)?.focus();
  }
</script>

<div class="tabs" role="tablist" aria-label="Details">
  {#each tabs as {name, title} (name)}
    <button
      role="tab"
      id="{id}-{name}"
      aria-selected={name === chosen}
      aria-controls="{id}-panel"
      tabindex={name === chosen ? 0 : -1}
      onclick={() => choose(name)}
      onkeydown={key}>{title}</button
    >
  {/each}
</div>
<div role="tabpanel" id="{id}-panel" aria-labelledby="{id}-{chosen}">{@render children()}</div>

<style>
  .tabs { display: flex; gap: 14px; white-space: nowrap; margin: -4px 0 8px; border-bottom: 1px solid var(--line); }
  button { padding: 4px 0 9px; color: var(--ink-2); font-size: 13px; margin-bottom: -1px; border-bottom: 2px solid transparent; }
  button:hover { color: var(--ink); }
  [aria-selected='true'] { color: var(--ink); font-weight: 600; border-color: var(--ink); }
</style>
