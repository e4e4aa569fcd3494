<!-- Play, back, speed and scrub. -->
<script lang="ts">
  import type {Snippet} from 'svelte';
  import {seconds} from '../model/changes';
  import type {Explorer} from '../model/explorer.svelte';
  import {kSpeeds} from '../model/player.svelte';
  import Icon from './Icon.svelte';
  import Scrub from './Scrub.svelte';

  interface Props {
    explorer: Explorer;
    zoomers?: boolean;
    children?: Snippet; // beside them
  }
  const {explorer, zoomers = true, children}: Props = $props();
  const {focus, player, zoom} = explorer;
</script>

<div class="bar">
  <div class="play" role="group" aria-label="Playback">
    <button aria-label="Previous key event" title="Previous key event (j)" onclick={() => player.toMoment(-1)}><Icon name="first" /></button>
    <button aria-label="Step back" title="Step back (,)" onclick={() => player.back()}><Icon name="back" /></button>
    <button class="toggle" aria-label={player.playing ? 'Pause' : 'Play'} title="Play or pause (space)" onclick={() => player.toggle()}
      ><Icon name={player.playing ? 'pause' : 'play'} /></button
    >
    <button aria-label="Step forward" title="Step forward (.)" onclick={() => player.toStep(focus.step + 1)}><Icon name="next" /></button>
    <button aria-label="Next key event" title="Next key event (l)" onclick={() => player.toMoment(1)}><Icon name="last" /></button>
  </div>
  <div class="clock">{seconds(focus.time)}</div>
  <Scrub {explorer} />
  <select class="tool speed" aria-label="Speed" bind:value={player.speed}>
    {#each kSpeeds as speed (speed)}<option value={speed}>{speed}×</option>{/each}
  </select>
  {@render children?.()}
  {#if zoomers}
    <div class="zoomers" role="group" aria-label="Timeline controls">
      <button
        class="tool"
        aria-pressed={explorer.traced}
        title="Highlight this step’s message exchange (c)"
        onclick={() => (explorer.traced = !explorer.traced)}>Trace this step</button
      >
      <button class="tool" aria-label="Zoom out" onclick={() => zoom.by(1 / 1.6)}>−</button>
      <button class="tool" title="Fit the whole run (0)" onclick={() => zoom.fit()}>Fit</button>
      <button class="tool" aria-label="Zoom in" onclick={() => zoom.by(1.6)}>+</button>
    </div>
  {/if}
</div>

<style>
  .bar { display: flex; align-items: center; gap: 16px; height: 56px; }
  .play { display: flex; align-items: center; gap: 2px; }
  .play button { width: 34px; height: 34px; border-radius: 8px; display: grid; place-items: center; color: var(--ink-2); }
  .play button:hover { background: var(--sunken); color: var(--ink); }
  .play .toggle, .play .toggle:hover { width: 40px; height: 36px; background: var(--ink); color: var(--bg); margin: 0 4px; }
  .clock { font-weight: 600; min-width: 66px; }
  .speed { appearance: none; border: 0; background: none; text-align: center; cursor: pointer; }
  .speed option { background: var(--surface); color: var(--ink); }
  .zoomers { display: flex; gap: 4px; align-items: center; }
  @media (max-width: 1120px) {
    .bar {
      position: fixed; z-index: 3; left: 0; right: 0; bottom: 0; height: auto; flex-wrap: wrap; gap: 2px 0;
      justify-content: space-between; background: var(--bg); border-top: 1px solid var(--line); padding: 8px var(--gap) 10px;
    }
    .play { gap: 0; }
    .play button { width: 42px; height: 44px; }
    .play .toggle, .play .toggle:hover { width: 54px; height: 44px; }
    .clock { order: -1; min-width: 58px; }
    .speed { width: 48px; height: 44px; padding: 0; }
    .zoomers { display: none; }
  }
  @media (max-width: 1120px) and (max-height: 480px) { .bar { position: static; } } /* magnified: it would hide the rest */
</style>
