<!-- The run of a lesson: the pictures that the current part names, and the clock. -->
<script lang="ts">
  import type {Reading} from '../../model/lesson.svelte';
  import ClockBar from '../../ui/ClockBar.svelte';
  import Frames from '../../ui/Frames.svelte';
  import Sentence from '../../ui/Sentence.svelte';
  import Rate from '../live/Rate.svelte';
  import {picturesOf} from '../run_pictures';
  import {framesOf, namedPictures} from './part_pictures';

  let {reading, filling = $bindable()}: {reading: Reading; filling?: number} = $props();
  const {explorer} = $derived(reading), {focus, experiment} = $derived(explorer);

  const isUnplayed = $derived(reading.isChallenge && focus.end <= 1e6); // a playground starts at 1 ms
  // A challenge's opening is not its subject, and the logical clocks have their own caption.
  const clocks = $derived(reading.current.show.find(word => word === 'lamport' || word === 'vector'));
  const isNarrated = $derived(!(reading.isChallenge && !reading.settings.length) && !clocks && !explorer.family.hasCaptions);
  const all = $derived(picturesOf(explorer)), named = $derived(namedPictures(reading.current.show, all));
  const frames = $derived(framesOf(named, reading.presenting ? named : all));
  // A picture over time needs the whole width.
  const isStacked = $derived(named.some(({kind}) => kind !== 'cluster' && kind !== 'state'));
  let held = $state(-1);

  $effect.pre(() => {
    explorer.lens = ''; // the reader's choice lasts for one part
    explorer.diagram.reset();
    void reading.current;
    explorer.logical.show(clocks);
  });
  $effect.pre(() => void (explorer.hidesFuture = reading.hidesFuture));
  $effect.pre(() => void (explorer.readOnly = explorer.isPlayground)); // a challenge is played on its own page
  $effect.pre(() => {
    const {limit} = reading;
    if (!limit || focus.step <= limit.step!) return;
    held = reading.part;
    void reading.jump(limit);
  });
</script>

<section class={['run', {stacked: isStacked}]} aria-label="Simulation" aria-busy={reading.loading}>
  {#if explorer.live}<Rate live={explorer.live} />{/if}
  {#if isNarrated}<Sentence {explorer} isLesson />{/if}
  <Frames {explorer} {frames} bind:filling />
  {#if !isUnplayed}<ClockBar {explorer} canSkip={false} />{/if}
  <div class="notes">
    {#if held === reading.part && reading.limit?.step === focus.step}<p role="status">The run waits here until you have made the prediction.</p>{/if}
    {#if explorer.live?.result}<p role="status">{explorer.live.verdict} (live mode)</p>{/if}
    {#if explorer.live?.failed ?? experiment.failed}<p class="bad" role="alert">{(explorer.live?.failed ?? experiment.failed)!.error}</p>{/if}
    {#if !experiment.opened.expected && !experiment.plan!.changes.length}
      <p class="bad" role="alert">The result of this run differs from the one that the lesson expects.</p>
    {/if}
  </div>
</section>

<style>
  .run { grid-area: run; position: relative; display: flex; flex-direction: column; min-width: 0; min-height: 0; padding: 10px var(--gap) 4px 0; }
  .run[aria-busy='true'] > :global(*) { visibility: hidden; }
  .run[aria-busy='true']::after { content: 'Loading the run…'; position: absolute; inset: 45% 0 auto; text-align: center; color: var(--ink-2); }
  .stacked :global(.frames) { flex-direction: column; }
  .notes { font-size: 16px; line-height: 22px; color: var(--ink-2); }
  .bad { color: var(--fault); font-weight: 600; }

  @media (max-width: 899px) {
    .run { flex: 1 0 auto; padding: 4px 8px 0; border-top: 1px solid var(--line); }
    /* A picture takes the height that it needs, so that nothing scrolls inside it. */
    .run :global(.frame:not(.filling) > .picture) { height: auto; min-height: 360px; }
    .run :global(:is(.sheet, .flow)) { flex: 1 0 auto; display: grid; container-type: inline-size; }
    .run :global(:is(.sheet, .flow) > .content) { height: auto; }
  }
  @media (max-width: 899px) and (min-height: 600px) {
    .run > :global([aria-label='Clock']) { position: sticky; z-index: 2; bottom: var(--footer); background: var(--bg); }
  }
</style>
