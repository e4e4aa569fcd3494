<!-- A fault or late message without which the run passes, and when the violation became unavoidable. -->
<script lang="ts">
  import {onDestroy} from 'svelte';
  import {change, seconds} from '../../model/changes';
  import {asFailed} from '../../model/experiment.svelte';
  import type {Explorer} from '../../model/explorer.svelte';
  import {Inquiry} from '../../model/inquiry.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;
  const inquiry = new Inquiry();
  onDestroy(() => inquiry.stop());
  let failed = $state('');

  const found = $derived(inquiry.found);
  const late = $derived(found?.done ? found.unavoidable_step : undefined);
  const kWide = 280, kHigh = 44;
  // The share of continuations from each moment that still fail, over the time until the violation.
  const curve = $derived.by(() => {
    const points = [...(found?.curve ?? [])].sort((a, b) => a.step - b.step), end = focus.run!.opened.violations[0].time_ns;
    return points.map(p => `${((kWide * p.time_ns) / end).toFixed(1)},${(kHigh - 2 - ((kHigh - 4) * p.violated) / p.continuations).toFixed(1)}`).join(' ');
  });

  function ask() {
    failed = '';
    inquiry.ask(explorer.experiment.exact).catch(error => (failed = asFailed(error).error));
  }
</script>

<section>
  {#if inquiry.running}
    <p>Rerunning with other seeds: {found?.progress ?? 0}%</p>
    <button class="act" onclick={() => inquiry.stop()}>Stop</button>
  {:else if !found}
    <button class="act" onclick={ask}>Try without single faults</button>
  {/if}
  {#if found?.cause}
    {const {cause} = found}
    <p class="cause">The run passes without <button onclick={() => player.toStep(cause.step)}>{cause.text}</button>.
      That event may only expose the bug or shift the schedule.</p>
    <button class="act" onclick={() => explorer.editor.set(change(cause.setting))}>Run without it</button>
  {:else if found?.done}<p>Ordain found no single fault or late message without which the run passes.</p>{/if}
  {#if curve && late !== 0}
    <svg viewBox="0 0 {kWide} {kHigh}" role="img" aria-label="Share of reruns that fail, by the time at which they branch from this run">
      <path d="M0 {kHigh - 1}H{kWide}" stroke="var(--line)" />
      <polyline points={curve} fill="none" stroke="var(--fault)" stroke-width="2" stroke-linejoin="round" />
    </svg>
  {/if}
  {#if late === 0}<p>The scenario also fails with other seeds.</p>
  {:else if late !== undefined}
    <p>Every rerun that branched at <button onclick={() => player.toStep(late)}>{seconds(focus.run!.timeOf(late))}</button> or later also failed.</p>
  {/if}
  <p role="alert">{failed}</p>
</section>

<style>
  section { font-size: 13px; line-height: 18px; color: var(--ink-2); }
  p:not(:empty) { margin: 6px 0; text-wrap: pretty; }
  p button { color: var(--ink); text-decoration: underline; text-underline-offset: 3px; text-align: left; }
  svg { display: block; width: 100%; margin-top: 10px; }
</style>
