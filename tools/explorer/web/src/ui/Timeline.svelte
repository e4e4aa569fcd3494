<!-- The message diagram: to the scale of time, or with logical clocks. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import {kMostNodes} from '../model/logical/clocks';
  import LogicalTime from './LogicalTime.svelte';
  import PhysicalTime from './PhysicalTime.svelte';
  import {diagramOf} from './picture';

  const {explorer}: {explorer: Explorer} = $props();
  const diagram = $derived(diagramOf(explorer));
  const tooLarge = $derived(explorer.focus.run!.opened.nodes.length > kMostNodes);
</script>

<div class={['messages', {logical: diagram}]}>
  {#if !explorer.live}
    <button
      class="act"
      aria-pressed={!!diagram}
      disabled={tooLarge}
      title={tooLarge ? `Logical clocks are shown for at most ${kMostNodes} nodes` : 'Show Lamport or vector clocks'}
      onclick={() => explorer.logical.show(diagram ? undefined : 'lamport')}>Clocks</button
    >
  {/if}
  {#if diagram}<LogicalTime {explorer} {diagram} />{:else}<PhysicalTime {explorer} />{/if}
</div>

<style>
  .messages { position: relative; }
  button { position: absolute; z-index: 1; height: 26px; padding: 0 3px; font-size: 12px; outline-offset: -2px; }
  .logical button { position: static; background: var(--ink); color: var(--bg); outline-color: var(--arc); }
  .logical {
    display: grid; gap: 3px 8px; align-items: center; min-height: max(var(--map, 0px), 240px);
    grid-template: 'switch kinds totals' auto 'calculation calculation calculation' auto 'events events events' 1fr / auto 1fr auto;
  }
  @media (max-width: 719px) {
    .logical { grid-template: 'switch kinds' auto 'events events' 1fr 'totals totals' auto 'calculation calculation' minmax(34px, auto) / auto 1fr; }
  }
</style>
