<!-- The meaning of the messages' shapes. -->
<script lang="ts">
  import type {Legend} from '../../model/family';
  import Mark from '../Mark.svelte';

  const {entries}: {entries: Legend[]} = $props();
</script>

{#each entries as {shape, text, says} (says)}
  <span class="entry">
    {const half = $derived(shape === 'wide cell' ? 17 : 12.5)}
    <svg height={text && text.length > 1 ? 21 : 17} viewBox="{-half} -12.5 {2 * half} 25" aria-hidden="true">
      <Mark {shape} {text} tone="var(--ink-2)" scale={shape.includes('dot') || shape.includes('square') ? 1.4 : 0.95} />
    </svg><span class="meaning">{says}</span>
  </span>
{/each}

<style>
  .entry { display: inline-flex; align-items: center; gap: 5px; max-width: 100%; white-space: nowrap; }
  .meaning { overflow: hidden; text-overflow: ellipsis; }
  svg { flex: none; }
</style>
