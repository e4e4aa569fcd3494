<!-- The message diagram with its options, and the calculation of the selected event's logical clock. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import {kMostEvents, kMostNodes} from '../model/logical/clocks';
  import Diagram from './Diagram.svelte';
  import {diagramOf} from './picture';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, logical} = $derived(explorer);
  const diagram = $derived(diagramOf(explorer));
  const {clocks, selected} = $derived(diagram);
  const kFewRows = 4; // of more, the order of a vector's entries is spelled out
  const kZoom = 1.6;
  let focused = $state(false);
</script>

<div class="options">
  {#if !explorer.live}
    <button
      class="tool"
      aria-pressed={!!clocks}
      disabled={!diagram.canShowClocks}
      title={diagram.canShowClocks ? 'Show Lamport or vector clocks' : `Logical clocks are shown for at most ${kMostNodes} nodes`}
      onclick={() => logical.show(clocks ? undefined : 'lamport')}>Clocks</button
    >
  {/if}
  {#if clocks}
    <div role="group" aria-label="Kind of clock">
      <button class="tool" aria-pressed={clocks.kind === 'lamport'} onclick={() => (logical.kind = 'lamport')}>Lamport</button>
      <button class="tool" aria-pressed={clocks.kind === 'vector'} onclick={() => (logical.kind = 'vector')}>Vector</button>
    </div>
  {:else}
    {#if !explorer.live}
      <button class="tool" aria-pressed={focus.honest} title="Space the events by their times (t)" onclick={() => explorer.toggleHonest()}>To scale</button>
    {/if}
    <button class="tool" aria-pressed={explorer.diagram.unfolded} title="Show repeated messages too, such as heartbeats"
      onclick={() => (explorer.diagram.unfolded = !explorer.diagram.unfolded)}>Unfold</button
    >
    <button class="tool" aria-pressed={explorer.traced} title="Highlight this step’s message exchange (c)"
      onclick={() => (explorer.traced = !explorer.traced)}>Trace</button
    >
    <div class="zoom">
      <button class="tool" aria-label="Zoom out" onclick={() => explorer.zoomBy(1 / kZoom)}>−</button>
      <button class="tool" aria-label="Zoom in" onclick={() => explorer.zoomBy(kZoom)}>+</button>
    </div>
  {/if}
</div>
{#if clocks}
  <div class="selection" aria-live={focused ? 'polite' : 'off'} aria-atomic="true">
    <p>
      {#if selected}{clocks.sentence(selected)}: <b>{clocks.calculation(selected)}</b>{:else}No event has happened yet.{/if}
      {#if clocks.kind === 'vector' && clocks.rows.length > kFewRows}for [{diagram.rows.join()}]{/if}
      {#if clocks.clocks.events.length >= kMostEvents}(Clocks end after {kMostEvents.toLocaleString('en')} events.){/if}
    </p>
    <p class="totals">
      {#each Object.entries(selected ? clocks.totals(selected) : {}) as [name, count] (name)}<span class={name}>{count} {name}</span>{/each}
    </p>
  </div>
{/if}
<div class="rows" onfocusin={() => (focused = true)} onfocusout={() => (focused = false)}><Diagram {explorer} {diagram} /></div>

<style>
  .options, .options div { flex: none; display: flex; flex-wrap: wrap; gap: 2px; font-size: 15px; }
  .tool { height: 28px; min-width: 28px; padding: 0 7px; }
  .zoom { margin-left: auto; }
  .selection { flex: none; margin: 4px 0; font-size: 16px; line-height: 22px; overflow-wrap: anywhere; }
  b { display: inline-block; font-weight: 600; }
  .totals { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; min-height: 24px; margin-top: 2px; font-size: 14px; line-height: 18px; }
  span { padding: 0 7px; border: 2px solid; border-radius: 3px; white-space: nowrap; }
  .past { background: var(--t1); border-color: var(--t1); color: var(--bg); }
  .concurrent { border: 1.5px dashed var(--ink-2); border-radius: 1em; }
  .future { border-color: var(--t3); }
  .rows { flex: 1 1 0; min-height: 120px; display: flex; flex-direction: column; overflow-y: auto; padding: 2px; }
</style>
