<!-- The run of a lesson. A wide screen shows the diagram, the state and a timeline together; a narrow
     one has a tab for each. -->
<script lang="ts">
  import {MediaQuery} from 'svelte/reactivity';
  import {pack, writePlace} from '../../model/address';
  import {change} from '../../model/changes';
  import type {Reading} from '../../model/lesson.svelte';
  import type {Library} from '../../model/library';
  import {LiveRun} from '../../model/live.svelte';
  import Board from '../../ui/board/Board.svelte';
  import ClockBar from '../../ui/ClockBar.svelte';
  import Timeline from '../../ui/Timeline.svelte';
  import {timeViewsOf} from '../../views';
  import Rate from '../live/Rate.svelte';

  const {reading, library}: {reading: Reading; library: Library} = $props();
  const {explorer, lesson} = $derived(reading);
  const {family, focus, experiment} = $derived(explorer);
  const kStateNames: {[family: string]: string} = {Raft: 'Logs', 'Multi-Paxos': 'Logs', Paxos: 'Ballots', 'Atomic commitment': 'Votes', Placement: 'Loads'};
  const narrow = new MediaQuery('max-width: 899px');

  const Below = $derived(family.below);
  const run = $derived(lesson.runs[reading.current.run]);
  const isUnplayed = $derived(reading.isChallenge && focus.end <= 1e6); // a playground starts at 1 ms
  const views = $derived(isUnplayed ? [] : timeViewsOf(family, focus.run!, {name: 'Messages', view: Timeline})
    .sort((a, b) => (run.view === 'diagram' ? 0 : Number(a.name === 'Clients') - Number(b.name === 'Clients'))));
  const stateName = $derived(Below || explorer.live ? (kStateNames[family.name] ?? 'State') : undefined);
  const tabs = $derived([...(narrow.current ? ['Diagram', ...(stateName ? [stateName] : [])] : []), ...views.map(v => v.name)]);

  // The reader's choice lasts until the lesson turns to another run.
  let chosen = $state.raw<{run: unknown; tab: string}>();
  const tab = $derived.by(() => {
    const wanted = {diagram: 'Diagram', state: stateName, timeline: views[0]?.name, clients: 'Clients', lamport: 'Messages', vector: 'Messages'}[run.view];
    return [chosen?.run === run ? chosen.tab : undefined, wanted].find(name => name && tabs.includes(name)) ?? tabs[0];
  });
  const View = $derived(views.find(v => v.name === tab)?.view);
  const packed = $derived(pack(run.scenario));
  let held = $state(-1);

  $effect.pre(() => explorer.logical.show(lesson.runs[reading.current.run].view)); // again for each part
  $effect.pre(() => void (explorer.hidesFuture = reading.hidesFuture));
  $effect.pre(() => void (explorer.readOnly = explorer.isPlayground)); // a challenge is played on its own page
  $effect.pre(() => {
    const {limit} = reading;
    if (!limit || focus.step <= limit.step!) return;
    held = reading.part;
    void reading.jump(limit);
  });
</script>

<section class="run" aria-label="Simulation" aria-busy={reading.loading}>
  <div class="seen" hidden={narrow.current && !!View}>
    {#if !narrow.current || tab === 'Diagram'}
      <div class={['stage', {own: family.stage}]}><Board {explorer} ownStage /></div>
    {/if}
    {#if stateName && (!narrow.current || tab === stateName)}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="below" tabindex="0" role="group" aria-label={stateName}>
        {#if explorer.live}<Rate live={explorer.live} />{/if}
        {#if Below}<Below {explorer} />{/if}
      </div>
    {/if}
  </div>
  {#if !isUnplayed}<ClockBar {explorer} />{/if}
  <div class="tabs">
    <div role="group" aria-label="Picture">
      {#each tabs as name (name)}
        <button class="tool" aria-pressed={name === tab} onclick={() => (chosen = {run, tab: name})}>{name}</button>
      {/each}
    </div>
    {#if explorer.live}
      <button class="tool" onclick={() => void reading.show(reading.part)}>Back to the simulation</button>
    {:else if library.serves && !reading.isChallenge}
      <button class="tool live" title="Run the same servers and clients as real processes on this machine" onclick={() => void new LiveRun(explorer).run()}>Live mode</button>
    {/if}
    {#await packed then text}
      <a class="tool" href={writePlace({text, seed: run.seed, changes: reading.settings.map(change), step: focus.step})}
        title="Open this run, with your changes, in the full explorer">Explore</a
      >
    {/await}
  </div>
  {#if View}<div class="line"><View {explorer} /></div>{/if}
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
  .run {
    grid-area: run; position: relative; display: flex; flex-direction: column; min-width: 0; min-height: 0; overflow-y: auto;
    padding: 8px var(--gap); border-left: 1px solid var(--line); --map: clamp(170px, 26 * var(--vh), 262px); --tallest: calc(27 * var(--vh));
  }
  .run[aria-busy='true'] > :global(*) { visibility: hidden; }
  .run[aria-busy='true']::after { content: 'Loading the run…'; position: absolute; inset: 45% 0 auto; text-align: center; color: var(--ink-2); }
  .seen { flex: 1 1 0; min-height: 270px; display: flex; gap: 16px; }
  .seen[hidden] { display: none; }
  .stage { flex: 1.1 1 0; min-width: 0; display: flex; flex-direction: column; }
  .stage.own { flex-grow: 1.25; }
  .own :global(.clients), .stage :global(.clients:has(li:nth-child(3))) { display: none; } /* the picture needs the room */
  .below { flex: 1 1 0; min-width: 0; overflow: auto; position: relative; }
  .below:has(:global(.logs)) { min-width: min(330px, 54%); }
  .below > :global(:first-child) { margin-top: 8px; }
  .tabs, .tabs div { display: flex; gap: 2px; font-size: 13px; }
  .tabs div { flex: 1; min-width: 0; overflow-x: auto; }
  .line, .tabs .tool { flex: none; }
  a { text-decoration: none; }
  .notes { font-size: 13px; color: var(--ink-2); }
  .bad { color: var(--fault); font-weight: 600; }

  :global(.presenting) .below :global(.detail) { display: none; }
  :global(.presenting) .below :global(.holdings + *) { margin-top: 6px; }
  :global(.presenting) .below :global(.holdings p) { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }

  @media (max-width: 1120px) { .run { padding: 4px 14px; } }
  @media (max-width: 899px) {
    .run { order: -1; overflow: visible; border: 0; border-bottom: 1px solid var(--line); padding: 4px 8px 0; --map: var(--pane); --tallest: none; --pane: clamp(230px, 36vh, 400px); }
    .stage :global(.clients) { display: none; } /* each client's menu has its requests */
    .tabs { order: -2; }
    .tabs .tool { padding: 0 6px; }
    .seen, .line { order: -1; flex: none; height: var(--pane); min-height: 0; }
    .line { overflow-y: auto; }
    .below { padding: 0 8px; }
  }
  @media (max-width: 479px) { .live { display: none; } }
</style>
