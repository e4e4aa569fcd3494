<!-- Real processes while they run: the cluster as they tell it, the story as it happens, and the hand that
     kills them. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {title} from '../../model/story';
  import Board from '../../ui/board/Board.svelte';
  import Header from '../../ui/Header.svelte';
  import Keys from '../../ui/Keys.svelte';
  import {handle} from '../../ui/keys.svelte';
  import Sentence from '../../ui/Sentence.svelte';
  import Timeline from '../../ui/Timeline.svelte';
  import {runKeys} from '../run/keys';
  import Begin from './Begin.svelte';
  import Going from './Going.svelte';
  import Verdict from './Verdict.svelte';

  const {explorer, library}: {explorer: Explorer; library: Library} = $props();
  let dialog = $state<'keys' | null>(null);
  const {focus} = explorer, live = $derived(explorer.live);
  const commands = $derived(runKeys(explorer, () => (dialog = 'keys')));
  const Below = $derived(explorer.family.below);
  $effect.pre(() => void (explorer.readOnly = true)); // only the processes take faults
</script>

<svelte:window onkeydown={event => live && handle(event, commands)} />

<div class="page">
  <Header>
    <h1>{title(focus.run!.opened.name)}</h1>
    <span class="small">live mode</span>
    {#snippet tools()}<button class="tool" aria-label="Keyboard shortcuts" onclick={() => (dialog = 'keys')}>?</button>{/snippet}
  </Header>
  <main>
    <div class="stage"><Board {explorer} ownStage /></div>
    <section class="story" aria-label="Current event">
      {#if live && !focus.run!.source.simulated}<Sentence {explorer} />{:else}<Begin {explorer} {library} />{/if}
      {#if Below}<div class="below"><Below {explorer} /></div>{/if}
    </section>
    <aside aria-label="Live run status">
      {#if live?.result}<Verdict {explorer} result={live.result} />{:else}<Going {explorer} />{/if}
    </aside>
    <section class="time" aria-label="Timeline"><Timeline {explorer} /></section>
  </main>
</div>
{#if explorer.experiment.failed}
  {const {place, error} = $derived(explorer.experiment.failed)}
  <div class="refused" role="alert">
    <button onclick={() => (explorer.experiment.failed = null)}>{[place, error].filter(Boolean).join(': ')}</button>
  </div>
{/if}
{#if dialog === 'keys'}<Keys {commands} close={() => (dialog = null)} />{/if}

<style>
  .page {
    display: grid; height: 100%; min-height: 820px;
    grid-template: 56px minmax(0, 1fr) auto / minmax(440px, 5fr) minmax(400px, 4.3fr) 336px;
    grid-template-areas: 'head head head' 'stage story panel' 'time time time';
  }
  main { display: contents; }
  h1 { font-size: 14px; line-height: 20px; font-weight: 560; }
  .small { font-size: 13px; color: var(--ink-2); }
  .stage { grid-area: stage; display: flex; flex-direction: column; min-height: 0; padding: 12px 0 0 var(--gap); }
  .story { grid-area: story; padding: 28px 12px 0; min-width: 0; min-height: 0; overflow: auto; }
  aside { grid-area: panel; border-left: 1px solid var(--line); padding: 22px var(--gap) 12px 22px; min-height: 0; overflow: auto; margin-left: 12px; }
  .time { grid-area: time; border-top: 1px solid var(--line); padding: 10px var(--gap); min-width: 0; }
  .refused {
    position: fixed; z-index: 4; top: 64px; left: 50%; transform: translateX(-50%); max-width: min(92vw, 640px);
    padding: 10px 14px; border: 1px solid var(--fault); border-radius: 9px; background: var(--surface); color: var(--fault);
  }
  @media (max-width: 1120px) {
    .page { height: auto; min-height: 0; grid-template: none / minmax(0, 1fr) minmax(0, 1fr); grid-template-areas: 'head head' 'stage story' 'panel panel' 'time time'; }
    .stage { height: 476px; padding: 0; }
    .story { padding: 20px var(--gap) 0 0; overflow: visible; }
    aside { border: 0; border-top: 1px solid var(--line); margin: 20px 0 0; padding: 20px var(--gap); overflow: visible; }
  }
  @media (max-width: 719px) {
    .page { display: flex; flex-direction: column; }
    main, .story { display: contents; }
    .page > :global(*), main > :global(*) { order: 5; }
    .page :global(header) { order: 0; }
    .story > :global(:first-child) { order: 1; padding: 14px var(--gap) 0; }
    .stage { order: 2; height: 432px; padding-top: 8px; }
    aside { order: 3; }
    .below { order: 4; padding: 0 var(--gap); }
  }
</style>
