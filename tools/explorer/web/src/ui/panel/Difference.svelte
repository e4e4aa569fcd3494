<!-- What the reader's changes did: the first sentence of the story that is another one now. -->
<script lang="ts">
  import type {Moment} from '../../core/protocol';
  import {seconds} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {firstDifference} from '../../model/story';

  const {explorer}: {explorer: Explorer} = $props();
  const {experiment, focus} = explorer;
  const changes = $derived(experiment.plan?.changes ?? []);
  const warnings = $derived(changes.length ? focus.run!.opened.warnings : []); // settings that did nothing
  const times = $derived([...changes.flatMap(c => c.time ?? []), ...experiment.story.flatMap(line => line.at_ns ?? [])]);
  const found = $derived(experiment.before && changes.length && !focus.run!.growth
    ? firstDifference(experiment.before, focus.run!.story, times) : null);
</script>

{#snippet row(title: string, moment: Moment | undefined)}
  <dt>{title}{#if moment}<span>{seconds(moment.time_ns)}</span>{/if}</dt>
  <dd>{moment?.text ?? 'no such event'}</dd>
{/snippet}

{#if found || warnings.length}
  <section class="diff" aria-live="polite">
    <h2>Effect of your change</h2>
    {#each warnings as warning, i (i)}<p>Warning: {warning}.</p>{/each}
    {#if found?.was || found?.is}
      <dl>{@render row('Before', found.was)}{@render row('After', found.is)}</dl>
    {:else if found}
      <p>The key events are unchanged.</p>
    {/if}
  </section>
{/if}

<style>
  .diff { background: var(--sunken); border-radius: 9px; padding: 8px 10px; margin-bottom: 10px; font-size: 13px; }
  dl { display: grid; grid-template-columns: 62px 1fr; gap: 8px 6px; margin-top: 7px; font-size: 13px; line-height: 18px; }
  dt { font-weight: 560; }
  dt span { display: block; font-weight: 400; color: var(--ink-2); }
  p { margin-top: 7px; }
</style>
