<!-- One protocol's run of the booking: the state of each site over time, and what came of it. -->
<script lang="ts">
  import {onDestroy, untrack} from 'svelte';
  import {startCore} from '../../core/client';
  import {kKinds} from '../../core/protocol';
  import {pack, writePlace} from '../../model/address';
  import {Axis} from '../../model/axis';
  import {change} from '../../model/changes';
  import {asFailed} from '../../model/experiment.svelte';
  import {Explorer} from '../../model/explorer.svelte';
  import type {Focus} from '../../model/focus.svelte';
  import {sentence} from '../../model/story';
  import {transactionsIn, transactionsUntil} from '../../views/commit/chosen.svelte';
  import {drawSites, drawStrips} from '../../views/commit/strips';
  import {verdictOf} from '../../views/commit/verdict';
  import TimePicture from '../../views/picture/TimePicture.svelte';
  import {familyOf} from '../../views';
  import {kEnd, kSites, named, outcomeOf, type Protocol, scenarioOf, type Trial} from './commit';

  const {title, protocol, trial, time}: {title: string; protocol: Protocol; trial: Trial; time: number} = $props();
  const kAxis = Axis.honest(kEnd);
  const kUnchecked = change('/properties=[]'); // a violation would end the run before the picture does
  const kRepairs = [kKinds.indexOf('start'), kKinds.indexOf('heal')];

  let explorer = $state.raw<Explorer>(), trouble = $state(''), height = $state(0);
  const started = startCore().then(core => (explorer = new Explorer(core, familyOf)));
  started.catch(error => (trouble = asFailed(error).error));
  onDestroy(() => void started.then(made => made.close()));

  const scenario = $derived(scenarioOf(protocol, trial));
  let shown = $state.raw<Trial>(); // whose run is open
  $effect(() => {
    const plan = {scenario, changes: [kUnchecked]}, open = explorer;
    untrack(async () => {
      const asked = trial;
      shown = undefined;
      if (await open?.open(plan, 0)) shown = asked;
    });
  });
  $effect(() => {
    const to = time;
    if (shown) untrack(() => void explorer!.focus.toTime(to));
  });

  const run = $derived(shown && explorer!.focus.run), known = $derived(run && transactionsIn(run)), txn = $derived(known?.all[0]);
  const repaired = $derived(run?.columns.time.find((at, i) => at > 0 && kRepairs.includes(run.columns.kind[i])) ?? Infinity);
  const soFar = ({run, at, time}: Focus) => verdictOf(transactionsUntil(run!, at!.step).all[0], at!, time);
  const verdict = $derived(txn && (time < kEnd ? soFar(explorer!.focus) : outcomeOf(txn, shown!, repaired)));
  const row = $derived(Math.max(36, Math.min(60, (height - 420) / 8)));
</script>

<svelte:window bind:innerHeight={height} />

<section aria-label={title}>
  <div class="strips" style:min-height="{52 + 4 * row}px" inert>
    {#if explorer && known && txn}
      <TimePicture
        {explorer}
        {row}
        rows={Object.values(kSites)}
        axis={kAxis}
        from={0}
        to={kEnd}
        says="State of each site over time"
        draw={(pen, scene, at) => drawStrips(pen, scene, at, txn, known.downs)}
        names={(pen, scene, at) => drawSites(pen, scene, at, txn, known.downs, time, named)}
      />
    {/if}
  </div>
  <div class="verdict">
    <h2>{title}</h2>
    <div role="status">
      {#if verdict}<h3 class={{bad: verdict.broken}}>{sentence(named(verdict.text))}</h3><p>{sentence(named(verdict.why))}</p>{/if}
      {#if trouble}<p class="bad">{trouble}</p>{/if}
    </div>
    {#await pack(scenario) then text}<a href={writePlace({text, changes: []})}>Explore this run</a>{/await}
  </div>
</section>

<style>
  section { display: grid; grid-template: 'strips verdict' / minmax(0, 1fr) clamp(210px, 23%, 340px); gap: 0 20px; padding: 6px 0; border-top: 1px solid var(--line); }
  .strips { grid-area: strips; }
  .verdict { grid-area: verdict; padding-top: 4px; }
  h2 { font-size: 14px; line-height: 20px; }
  h3 { font-size: 18px; line-height: 24px; font-weight: 600; margin-top: 4px; }
  p { color: var(--ink-2); margin: 4px 0; }
  a { font-size: 13px; color: var(--ink-2); text-underline-offset: 3px; }
  @media (max-width: 899px) { section { grid-template: 'verdict' 'strips' / minmax(0, 1fr); } }
</style>
