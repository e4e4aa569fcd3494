<!-- The pictures over time, of which the user chooses one. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Compare from '../../ui/Compare.svelte';
  import Events from '../../ui/Events.svelte';
  import Timeline from '../../ui/Timeline.svelte';
  import {timeViewsOf} from '../../views';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, zoom, experiment, editor} = explorer;
  const kMessages = {name: 'Messages', view: Timeline, leads: () => explorer.isPlayground};
  const views = $derived([
    ...timeViewsOf(explorer.family, focus.run!, kMessages),
    {name: 'Events', view: Events},
    ...((experiment.plan!.changes.length && !explorer.isPlayground) || editor.versions.earlier.length ? [{name: 'Compare', view: Compare}] : []),
  ]);
  const {name: shown, view: View} = $derived(views.find(v => v.name === explorer.lens) ?? views[0]);
  const isLogical = $derived(View === Timeline && !!explorer.logical.kind);
</script>

<section aria-label="Timeline">
  <div class="top">
    <div role="group" aria-label="Timeline view">
      {#each views as {name} (name)}
        <button class="tool" aria-pressed={name === shown} onclick={() => (explorer.lens = name)}>{name === 'Events' ? 'Full trace' : name}</button>
      {/each}
    </div>
    {#if !isLogical && View !== Events}
      <div role="group" aria-label="Timeline controls">
        <button class="tool" aria-pressed={explorer.traced} title="Highlight this step’s message exchange (c)" onclick={() => (explorer.traced = !explorer.traced)}
          >Trace this step</button
        >
        <button class="tool" aria-label="Zoom out" onclick={() => zoom.by(1 / 1.6)}>−</button>
        <button class="tool" title="Fit the whole run (0)" onclick={() => zoom.fit()}>Fit</button>
        <button class="tool" aria-label="Zoom in" onclick={() => zoom.by(1.6)}>+</button>
      </div>
    {/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class={['line', {tall: isLogical || View === Compare}]} role="group" aria-label={shown} tabindex="0"><View {explorer} /></div>
</section>

<style>
  section { grid-area: time; min-width: 0; padding: 1px 16px 0; border-top: 1px solid var(--line); --map: clamp(156px, 50 * var(--vh) - 210px, 220px); --tallest: 190px; }
  .top, .top div { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 2px; font-size: 13px; }
  .tool { height: 24px; margin-bottom: 3px; }
  .line { min-height: var(--map); max-height: 220px; overflow-y: auto; }
  .tall { max-height: 300px; }
  @media (max-width: 1000px) {
    section { --map: 200px; --tallest: none; padding-block: 8px; }
    .line { max-height: none; }
  }
</style>
