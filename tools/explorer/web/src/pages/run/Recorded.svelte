<!-- Says that the run is a recording, and what the recording lacks. -->
<script lang="ts">
  import {seconds} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const recording = $derived(explorer.focus.run!.opened.recording);
  const count = (n: number) => n.toLocaleString('en');
</script>

{#if recording}
  <p role="note">
    This file is a recording. To change the run or search for a cause, use the <code>serve</code> subcommand of the
    program that wrote it.
    {#if recording.skipped_events}
      <b>To limit its size, it leaves out the {count(recording.skipped_events)} events before {seconds(recording.start_ns)}.</b>
    {/if}
    {#if recording.omitted}
      <b>Message bodies and states that were too large to record: {count(recording.omitted)}.</b>
    {/if}
  </p>
{/if}

<style>
  p { margin-bottom: 8px; padding: 8px 10px; border-radius: 7px; background: var(--sunken); font-size: 13px; line-height: 18px; color: var(--ink-2); }
  b { color: var(--ink); font-weight: 560; }
</style>
