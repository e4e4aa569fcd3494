<!-- While the processes run: how much they get done, and the story so far. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Rate from './Rate.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kTold = 12;
  const simulated = $derived(focus.run!.source.simulated);
  const told = $derived(simulated ? [] : focus.run!.story.filter(m => m.weight > 1).slice(-kTold).reverse());
</script>

<Rate live={explorer.live} />
{#if explorer.live?.judging}<p role="status">The run has ended. Simulating it 20 times for comparison…</p>{/if}
<h2>Recent events</h2>
<ol>
  {#each told as {event, step, time_ns, text, kind} (event)}
    <li class={{bad: kind === 'crash'}}>
      <button onclick={() => explorer.player.toStep(step)}><small>{(time_ns / 1e9).toFixed(1)} s</small>{text}</button>
    </li>
  {:else}<li>No events yet.</li>{/each}
</ol>
{#if !simulated && focus.time < focus.run!.end}
  <button class="act now" onclick={() => void focus.toTime(focus.run!.end)}>Jump to latest</button>
{/if}

<style>
  h2 { margin-top: 22px; }
  p { margin-top: 12px; color: var(--ink-2); }
  ol { list-style: none; padding: 0; margin-top: 6px; }
  li { border-top: 1px solid var(--line); padding: 6px 0; line-height: 19px; color: var(--ink-2); }
  li:first-child { color: var(--ink); }
  li button { display: grid; grid-template-columns: 52px minmax(0, 1fr); text-align: left; width: 100%; }
  li button:hover { color: var(--ink); }
  small { font-size: 12px; color: var(--ink-2); }
  .bad, .bad:first-child { color: var(--fault); }
  .now { margin-top: 12px; }
</style>
