<!-- The buttons in a lesson's header. Presenting leaves only those that a lecture needs. -->
<script lang="ts">
  import {pack, writePlace} from '../../model/address';
  import {change} from '../../model/changes';
  import type {Reading} from '../../model/lesson.svelte';
  import type {Library} from '../../model/library';
  import {LiveRun} from '../../model/live.svelte';
  import Speed from '../../ui/Speed.svelte';

  const {reading, library}: {reading: Reading; library: Library} = $props();
  const {explorer, presenting, teaching} = $derived(reading);
  const run = $derived(reading.lesson.runs[reading.current.run]), packed = $derived(pack(run.scenario));
</script>

{#if explorer.live}
  <button class="tool" onclick={() => void reading.show(reading.part)}>Back to the simulation</button>
{:else if library.serves && !reading.isChallenge}
  <button class="tool live" title="Run the same servers and clients as real processes on this machine" onclick={() => void new LiveRun(explorer).run()}>Live mode</button>
{/if}
{#if !presenting}
  <span class="speed"><Speed {explorer} /></span>
  {#await packed then text}
    <a class="tool" href={writePlace({text, seed: run.seed, changes: reading.settings.map(change), step: explorer.focus.step})}
      title="Open this run, with your changes, in the full explorer">Explore</a
    >
  {/await}
  <button class="tool" aria-pressed={teaching} onclick={() => (reading.teaching = !teaching)}>For teachers</button>
{/if}
<button class="tool" aria-pressed={presenting} title="Show one part at a time (p)" onclick={() => (reading.presenting = !presenting)}>Present</button>

<style>
  a { text-decoration: none; }
  @media (max-width: 479px) { .live, .speed { display: none; } }
</style>
