<!-- One run, whole: the cluster, the sentence with what stands under it, the panel, and the time line. -->
<script lang="ts">
  import {type Place, writePlace} from '../../model/address';
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Library} from '../../model/library';
  import {kReplacedFolder} from '../../model/links';
  import {protocolTitle} from '../../model/scenario_list';
  import {title} from '../../model/story';
  import Actions from '../../ui/Actions.svelte';
  import Chips from '../../ui/Chips.svelte';
  import Cluster from '../../ui/cluster/Cluster.svelte';
  import Groups from '../../ui/cluster/Groups.svelte';
  import Compare from '../../ui/Compare.svelte';
  import Cut from '../../ui/Cut.svelte';
  import Events from '../../ui/Events.svelte';
  import Header from '../../ui/Header.svelte';
  import Icon from '../../ui/Icon.svelte';
  import Keys from '../../ui/Keys.svelte';
  import {handle} from '../../ui/keys.svelte';
  import Panel from '../../ui/panel/Panel.svelte';
  import Refusal from '../../ui/Refusal.svelte';
  import Sentence from '../../ui/Sentence.svelte';
  import Timeline from '../../ui/Timeline.svelte';
  import Transport from '../../ui/Transport.svelte';
  import {timeViewsOf} from '../../views';
  import {runKeys} from './keys';
  import Recorded from './Recorded.svelte';
  import Seed from './Seed.svelte';
  import Setup from './Setup.svelte';
  import Tools from './Tools.svelte';

  const {explorer, library, other}: {explorer: Explorer; library: Library; other?: Place} = $props();
  let dialog = $state<'keys' | 'cut' | 'setup' | 'search' | null>(null);
  const close = () => (dialog = null);
  const scenario = $derived(explorer.experiment.plan?.scenario);
  $effect(() => void (scenario && close())); // a dialog does not outlive its scenario
  const commands = $derived(runKeys(explorer, () => (dialog = 'keys')));
  const opened = $derived(explorer.focus.run!.opened);
  const name = $derived(title(opened.name)), protocol = $derived(protocolTitle(opened.protocol));
  const Below = $derived(explorer.family.below), Stage = $derived(explorer.family.stage ?? Cluster);
  const views = $derived([
    ...timeViewsOf(explorer.family, explorer.focus.run!, {name: 'Messages', view: Timeline}),
    {name: 'Events', view: Events},
    ...(explorer.experiment.plan?.changes.length || explorer.experiment.earlier.length ? [{name: 'Compare', view: Compare}] : []),
  ]);
  const shown = $derived(views.find(v => v.name === explorer.lens) ?? views[0]);
  const violated = $derived(explorer.focus.run!.opened.violations.length > 0);
</script>

<svelte:head><title>{protocol}: {name} – Ordain</title></svelte:head>
<svelte:window onkeydown={event => handle(event, commands)} />

<div class={['page', {violated}]}>
  <Header>
    <h1>
      <button class="tool" aria-haspopup="dialog" title="Scenario, mutants and sharing" onclick={() => (dialog = 'setup')}
        ><span><span class="protocol">{protocol}:</span> {name}</span><Icon name="more" size={12} /></button
      >
    </h1>
    <div class="roomy seeds">
      <Seed {explorer} />
      {#if !opened.recording}<button class="tool" title="Find a failing seed" onclick={() => (dialog = 'search')}>Search seeds</button>{/if}
    </div>
    <Chips {explorer} />
    {#snippet tools()}
      <span class="roomy"><Tools {explorer} {library} /></span>
      <button class="tool" aria-label="Keyboard shortcuts" onclick={() => (dialog = 'keys')}>?</button>
    {/snippet}
  </Header>
  <main>
    <section class="stage" aria-label="Cluster">
      <Groups {explorer} />
      <Stage {explorer} />
      <Actions {explorer} cut={() => (dialog = 'cut')} />
    </section>
    <section class="story" aria-label="Current event">
      <Sentence {explorer} />
      {#if Below}<div class="below"><Below {explorer} /></div>{/if}
    </section>
    <aside class="panel" aria-label="Details">
      {#if other}
        <p role="note">
          This scenario changed in Ordain 0.11, and the link fits both versions.
          <a href={writePlace(other)}>Open the {other.scenario!.startsWith(kReplacedFolder) ? 'earlier' : 'current'} version</a>
        </p>
      {/if}
      <Recorded {explorer} /><Panel {explorer} />
    </aside>
    <section class="time" aria-label="Timeline">
      <Transport {explorer}>
        {#if views.length > 1}
          <div class="views" role="group" aria-label="Timeline view">
            {#each views as {name} (name)}
              <button class="tool" aria-pressed={name === shown.name} onclick={() => (explorer.lens = name)}>{name}</button>
            {/each}
          </div>
        {/if}
      </Transport>
      <div class="line"><shown.view {explorer} /></div>
    </section>
  </main>
</div>
{#if dialog === 'keys'}<Keys {commands} {close} />{/if}
{#if dialog === 'setup' || dialog === 'search'}<Setup {explorer} {library} {close} searches={dialog === 'search'} />
{:else}<Refusal {explorer} />{/if}
{#if dialog === 'cut'}<Cut {explorer} {close} />{/if}

<style>
  .page {
    display: grid; height: 100%; min-height: 820px;
    grid-template: auto minmax(0, 1fr) auto / minmax(440px, 5fr) minmax(400px, 4.3fr) 336px;
    grid-template-areas: 'head head head' 'stage story panel' 'time time time';
  }
  main { display: contents; }
  .page :global(header .here) { flex-wrap: wrap; gap: 4px 12px; padding: 4px 0; }
  .page :global(.chips:not(:empty)) { flex: 0 1 auto; flex-wrap: wrap; gap: 4px 8px; max-height: 80px; overflow-y: auto; scrollbar-width: thin; }
  .page :global(.chips:empty) { display: none; }
  h1 { font: inherit; max-width: 100%; }
  h1 button { color: var(--ink); font-weight: 560; gap: 8px; max-width: 100%; }
  h1 button > span { overflow: hidden; text-overflow: ellipsis; }
  .protocol { color: var(--ink-2); }
  .seeds { display: flex; gap: 2px; }
  .stage { grid-area: stage; display: flex; flex-direction: column; min-height: 0; padding: 12px 0 0 var(--gap); }
  .story { grid-area: story; padding: 28px 12px 0; min-width: 0; min-height: 0; overflow: auto; }
  .panel { grid-area: panel; border-left: 1px solid var(--line); padding: 22px var(--gap) 12px 22px; min-height: 0; overflow: auto; margin-left: 12px; }
  .panel > :global(p[role=note]) { margin-bottom: 14px; padding: 8px 10px; border-radius: 7px; background: var(--sunken); font-size: 12.5px; line-height: 17px; color: var(--ink-2); }
  .line { max-height: 50vh; overflow-y: auto; }
  .views { display: flex; gap: 4px; }
  .time { grid-area: time; border-top: 1px solid var(--line); padding: 0 var(--gap) 10px; min-width: 0; }
  @media (min-width: 1121px) and (max-height: 870px) {
    .page { min-height: 796px; }
    .story { padding-top: 22px; }
  }
  @media (min-width: 1360px) {
    .page.violated { grid-template-areas: 'head head head' 'stage story panel' 'time time panel'; }
    .violated .time :global(.bar) { gap: 8px; }
  }
  @media (min-width: 1121px) and (max-height: 795px) {
    .page { min-height: 620px; --map: clamp(156px, 100vh - 500px, 214px); --log-row: clamp(27px, 5vh - 5px, 38px); }
    .story { padding-top: 10px; }
    .story :global(.sentence) { min-height: 112px; }
    .story :global(.say) { font-size: 19px; line-height: 24px; margin-top: 0; }
    .story :global(.why) { font-size: 14px; line-height: 19px; margin-top: 4px; }
    .story :global(.logs) { margin-top: 6px; }
    .stage { padding-top: 4px; }
  }
  @media (min-width: 720px) and (max-width: 1120px) { .stage > :global(:not(.cluster, .under)) { padding-left: var(--gap); } }
  @media (max-width: 1120px) {
    .page {
      min-height: 0; height: auto; padding-bottom: 112px;
      grid-template: none / minmax(0, 1fr) minmax(0, 1fr);
      grid-template-areas: 'head head' 'stage story' 'time time' 'panel panel';
    }
    .page.violated { grid-template-areas: 'head head' 'stage story' 'panel panel' 'time time'; }
    .stage { height: 476px; padding: 0; }
    .story { padding: 20px var(--gap) 0 0; overflow: visible; }
    .time { border: 0; margin-top: 16px; }
    .panel { border: 0; border-top: 1px solid var(--line); margin: 20px 0 0; padding: 20px var(--gap); overflow: visible; }
  }
  @media (min-width: 720px) and (max-width: 1120px) and (min-height: 481px) and (max-height: 870px) {
    .page { --map: 180px; --log-row: 32px; }
    .stage { height: 408px; }
    .time { margin-top: 0; }
  }
  @media (max-height: 480px) { .line { max-height: none; } }
  @media (max-width: 960px) { .roomy { display: none; } }
  @media (max-width: 719px) {
    .page, .page.violated { display: flex; flex-direction: column; }
    main, .story { display: contents; }
    .page > :global(*), main > :global(*) { order: 5; }
    .page :global(header) { order: 0; }
    .story > :global(.sentence) { order: 1; padding: 14px var(--gap) 0; }
    .stage { order: 2; height: 432px; padding-top: 8px; }
    .below { order: 3; padding: 0 var(--gap); }
    .time { order: 4; }
    .violated .panel { order: 2; }
  }
</style>
