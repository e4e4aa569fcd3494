<!-- The latest events and results of a playground, the newest first. -->
<script lang="ts">
  import {seconds} from '../../model/changes';
  import type {Playground} from '../../model/play/playground.svelte';
  import {linesOf} from '../../model/play/log';
  import {sentence} from '../../model/story';

  const {playground}: {playground: Playground} = $props();
  const kShown = 100;
  const all = $derived(playground.explorer.focus.run!.story);
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Events" tabindex="0">
  <h2>Events, newest first</h2>
  {#each linesOf(all.slice(-kShown)).reverse() as {moment, text} (moment)}
    <p class={{key: moment.weight > 1}} title={moment.why}><span>{seconds(moment.time_ns)}</span> {sentence(text).replace(' -> ', ' → ')}</p>
  {:else}
    <p>None yet.</p>
  {/each}
</section>

<style>
  section { padding: 14px 16px 8px; overflow-y: auto; outline-offset: -2px; }
  h2 { margin-bottom: 6px; }
  p { display: flex; gap: 8px; padding: 2px 0; font-size: 13px; line-height: 18px; color: var(--ink-2); overflow-wrap: anywhere; }
  .key { color: var(--ink); }
  .key:first-of-type { font-weight: 600; }
  span { flex: none; font-size: 12px; font-weight: 400; color: var(--ink-3); }
</style>
