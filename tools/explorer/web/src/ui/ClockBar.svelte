<!-- Runs, steps and rewinds a playground's clock. -->
<script lang="ts">
  import {seconds} from '../../model/changes';
  import type {Clock} from '../../model/play/clock.svelte';
  import type {Playground} from '../../model/play/playground.svelte';
  import {kSpeeds} from '../../model/player.svelte';
  import Icon from '../../ui/Icon.svelte';

  const {playground, clock}: {playground: Playground; clock: Clock} = $props();
  const stopped = $derived(playground.now.stopped?.text), runs = $derived(clock.running && !stopped);
  const {time, start, reached, canRewind} = $derived(playground);
  const forward = (title: string) => ({disabled: !!stopped, title: stopped ?? title});
</script>

<div class="bar" role="group" aria-label="Clock">
  <div class="buttons">
    <button class="act strong" {...forward('Run or pause the clock (space)')} aria-label="{runs ? 'Pause' : 'Run'} the clock" onclick={() => (clock.running = !runs)}
      ><Icon name={runs ? 'pause' : 'play'} size={13} />{runs ? 'Pause' : 'Run'}</button
    >
    {#if canRewind}
      <button class="act" disabled={time <= start.time} title="Go back one step (←)" onclick={() => clock.pauseFor(() => playground.stepBack())}>Back</button>
    {/if}
    <button class="act" {...forward('Run to the next delivery or timer (→)')} onclick={() => clock.pauseFor(() => playground.step('step'))}>Step</button>
    <button class="act" {...forward('Run to the next line of Events (l)')} onclick={() => clock.pauseFor(() => playground.step('event'))}>Next event</button>
    <button class="act" {...forward('Skip one second (s)')} onclick={() => playground.advance(1e9)}>+1 s</button>
  </div>
  <span class="clock">{seconds(time)}</span>
  {#if canRewind}
    <input
      type="range"
      aria-label="Time"
      aria-valuetext={seconds(time)}
      title="Drag to rewind"
      max="1000"
      value={reached > start.time ? (1000 * (time - start.time)) / (reached - start.time) : 1000}
      oninput={event => clock.pauseFor(() => playground.seek(start.time + ((reached - start.time) * event.currentTarget.valueAsNumber) / 1000))}
    />
  {/if}
  <label>Speed <select class="act" bind:value={clock.speed}>{#each kSpeeds as speed (speed)}<option value={speed}>{speed}×</option>{/each}</select></label>
</div>

<style>
  .bar { grid-area: clock; display: flex; align-items: center; gap: 6px 14px; padding: 10px var(--gap); border-top: 1px solid var(--line); background: var(--bg); }
  .buttons { display: flex; gap: 6px; }
  .strong { display: inline-flex; align-items: center; justify-content: center; gap: 6px; width: 82px; }
  .clock { font-weight: 600; min-width: 64px; white-space: nowrap; }
  input { flex: 1; width: 0; height: 32px; accent-color: var(--ink-2); }
  label { color: var(--ink-2); font-size: 13px; white-space: nowrap; }
  select { padding: 0 4px; }
  @media (max-width: 1000px) { .bar { grid-area: auto; position: fixed; z-index: 3; inset: auto 0 0; padding-block: 8px; } }
  @media (max-width: 719px) {
    .bar { flex-wrap: wrap-reverse; }
    .buttons { width: 100%; }
    button { flex: auto; height: 40px; padding: 0 6px; }
  }
</style>
