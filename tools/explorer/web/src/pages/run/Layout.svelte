<!-- A run's screen: the cluster and its state, the diagram and the clock below them, and the events and the
     user's story at the side. -->
<script lang="ts">
  import {onMount} from 'svelte';
  import {linkNote, writePlace} from '../../model/address';
  import type {Library} from '../../model/library';
  import {kReplacedFolder} from '../../model/links';
  import {kSystems} from '../../model/play/systems';
  import {protocolTitle} from '../../model/scenario_list';
  import {title} from '../../model/story';
  import Board from '../../ui/board/Board.svelte';
  import ClockBar from '../../ui/ClockBar.svelte';
  import Copy from '../../ui/Copy.svelte';
  import Header from '../../ui/Header.svelte';
  import Icon from '../../ui/Icon.svelte';
  import Keys from '../../ui/Keys.svelte';
  import {handle} from '../../ui/keys.svelte';
  import Panel from '../../ui/panel/Panel.svelte';
  import Refusal from '../../ui/Refusal.svelte';
  import {fillWindow} from '../../ui/scale.svelte';
  import Sentence from '../../ui/Sentence.svelte';
  import CopyCommand from './CopyCommand.svelte';
  import Diagram from './Diagram.svelte';
  import Edit from './Edit.svelte';
  import Goal from './Goal.svelte';
  import {runKeys} from './keys';
  import {addressOf, type Visit} from './visit';
  import Recorded from './Recorded.svelte';
  import Rerun from './Rerun.svelte';
  import Seed from './Seed.svelte';
  import Settings from './Settings.svelte';
  import Setup from './Setup.svelte';
  import Story from './Story.svelte';

  const {visit, library}: {visit: Visit; library: Library} = $props();
  const {explorer, challenge, other} = visit, {focus, experiment} = explorer;
  onMount(fillWindow);

  let dialog = $state<'keys' | 'setup' | 'search' | 'settings' | 'edit' | null>(null);
  const close = () => (dialog = null), commands = runKeys(explorer, () => (dialog = 'keys'));
  const link = () => new URL(addressOf(visit), location.href).href;
  const {opened} = $derived(focus.run!), {isPlayground} = $derived(explorer);
  const program = $derived(opened.protocol === 'maelstrom' ? library.program : undefined);
  const system = $derived(program?.title || (isPlayground && kSystems.find(one => one.system === opened.protocol)?.title) || protocolTitle(opened.protocol));
  const subject = $derived([opened.protocol, 'scenario'].includes(opened.name) ? '' : `: ${title(opened.name)}`);
  const name = $derived(isPlayground ? `${system} ${challenge ? 'challenge' : 'playground'}` : system + subject);
  const {stage: Stage, below: Below} = $derived(explorer.family);
  const ownStage = $derived(explorer.shown.length < 2);
  const narrates = $derived(!isPlayground || opened.violations.some(({step}) => step <= focus.step));
</script>

<svelte:head><title>{name} – Ordain</title></svelte:head>
<svelte:window onkeydown={event => handle(event, commands)} />

<div class={['page', {program}]}>
  <Header>
    <h1>
      {#if challenge}{name}
      {:else}
        <button class="tool" aria-haspopup="dialog" title="Scenario, seed, mutants and exports" onclick={() => (dialog = 'setup')}
          ><span>{name}</span><Icon name="more" size={12} /></button
        >
      {/if}
    </h1>
    {#if !isPlayground}
      <div class="roomy seeds">
        <Seed {explorer} />
        {#if !opened.recording}<button class="tool" title="Find a failing seed" onclick={() => (dialog = 'search')}>Search seeds</button>{/if}
      </div>
    {:else if !challenge}<p class="roomy about" title={opened.about}>{opened.about}</p>{/if}
    {#snippet tools()}
      {#if opened.recording}<Copy what="link" text={link} note={linkNote()} />{/if}
      {#if !isPlayground}<span class="roomy"><CopyCommand {explorer} {library} /></span>
      {:else if !challenge && experiment.offer.settings.length + experiment.offer.bugs.length}
        <button class="act" onclick={() => (dialog = 'settings')}>Settings{#if !program}<span class="roomy">&nbsp;and bugs</span>{/if}</button>
      {/if}
      <button class="tool roomy" aria-label="Keyboard shortcuts" onclick={() => (dialog = 'keys')}>?</button>
    {/snippet}
  </Header>
  <main aria-busy={explorer.pending > 0 && !explorer.player.playing}>
    {#if isPlayground && !challenge}<p class="intro">{opened.about}</p>{/if}
    <div class="stage"><Board {explorer} {ownStage} /></div>
    <div class="controls"><ClockBar {explorer} /></div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <section class="state" aria-label="State" tabindex="0">
      {#if program}<Rerun {explorer} />{/if}
      {#if narrates}<Sentence {explorer} />{/if}
      {#if Stage && !ownStage}<div class="picture"><Stage {explorer} /></div>{/if}
      {#if Below}<div class="below"><Below {explorer} /></div>{/if}
    </section>
    <Diagram {explorer} />
    <div class="side">
      {#if challenge}<Goal {explorer} {challenge} />{/if}
      <aside aria-label="Details">
        {#if other}
          <p role="note">
            This scenario changed in Ordain 0.11, and the link fits both versions.
            <a href={writePlace(other)}>Open the {other.scenario!.startsWith(kReplacedFolder) ? 'earlier' : 'current'} version</a>
          </p>
        {/if}
        <Recorded {explorer} /><Panel {explorer} />
      </aside>
      {#if !opened.recording}<Story {explorer} {link} options={program?.options} edit={() => (dialog = 'edit')} />{/if}
    </div>
  </main>
</div>
{#if dialog === 'keys'}<Keys {commands} {close} />
{:else if dialog === 'settings'}<Settings {explorer} {close} />
{:else if dialog === 'edit'}<Edit {explorer} {close} />
{:else if dialog}<Setup {explorer} {library} {close} searches={dialog === 'search'} />
{:else}<Refusal {explorer} />{/if}

<style>
  .page {
    display: grid; height: 100%; min-height: 600px; --gap: 16px;
    grid-template:
      'head head head' auto 'stage state side' minmax(0, 1fr) 'time time side' auto 'clock clock side' auto
      / minmax(0, 50fr) minmax(0, 47fr) minmax(296px, 31fr);
  }
  .program { grid-template-columns: minmax(0, 40fr) minmax(0, 57fr) minmax(296px, 31fr); } /* for its variables */
  .program :global(.sentence) { min-height: 64px; }
  .program :global(.say) { font-size: 14px; line-height: 19px; }
  main { display: contents; }
  .page > :global(header) { min-height: 46px; column-gap: 10px; }
  h1 { flex: none; font: inherit; font-weight: 600; max-width: 100%; }
  h1 button { color: var(--ink); gap: 8px; max-width: min(100%, 440px); }
  h1 span { overflow: hidden; text-overflow: ellipsis; }
  .seeds { display: flex; gap: 2px; }
  .about { max-height: 34px; overflow: hidden; font-size: 13px; line-height: 17px; color: var(--ink-2); }
  .intro { display: none; padding: 6px var(--gap); background: var(--sunken); color: var(--ink-2); }
  .stage { grid-area: stage; display: flex; min-height: 0; padding: 4px 8px 2px var(--gap); }
  .controls { grid-area: clock; padding: 0 var(--gap); border-top: 1px solid var(--line); background: var(--bg); }
  .state { grid-area: state; position: relative; display: flex; flex-direction: column; padding: 8px 12px 4px 8px; overflow: auto; outline-offset: -2px; }
  .picture { flex: 1 0 auto; display: flex; flex-direction: column; }
  .side { grid-area: side; display: flex; flex-direction: column; min-height: 0; border-left: 1px solid var(--line); }
  aside { flex: 1; min-height: 0; padding: 8px 14px; overflow: auto; }
  aside > :global(p[role=note]) { margin-bottom: 8px; padding: 8px 10px; border-radius: 7px; background: var(--sunken); font-size: 12.5px; line-height: 17px; color: var(--ink-2); }
  /* A tall diagram leaves room for two of the clients' rows; the others scroll. */
  @media (min-width: 1001px) { .page:has(:global(.tall)) .stage :global(.clients) { max-height: 53px; } }
  @media (max-width: 1000px) {
    .page { display: flex; flex-direction: column; height: auto; padding-bottom: 90px; }
    .page > :global(header) { order: -2; }
    .roomy { display: none; }
    .intro { display: block; }
    .stage, .state { padding: 8px var(--gap); }
    .stage :global(.cluster) { flex: none; height: min(88vw, 420px); }
    .controls { position: fixed; z-index: 3; inset: auto 0 0; }
    .side { display: contents; }
    aside { flex: none; max-height: 380px; border-top: 1px solid var(--line); }
  }
  @media (max-width: 1000px) and (max-height: 480px) { .controls { position: static; } } /* magnified: it would hide the rest */
</style>
