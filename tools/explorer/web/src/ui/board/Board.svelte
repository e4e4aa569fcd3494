<!-- The cluster and its clients, with a menu on each server, client, link and message. -->
<script lang="ts">
  import {untrack} from 'svelte';
  import type {Entry} from '../../core/play_protocol';
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {healChoices} from '../../model/faults';
  import Choices from '../Choices.svelte';
  import Cluster from '../cluster/Cluster.svelte';
  import Groups from '../cluster/Groups.svelte';
  import {shownSides} from '../cluster/sides';
  import Cut from '../Cut.svelte';
  import Hand from '../Hand.svelte';
  import InFlight from './InFlight.svelte';
  import Menu from './Menu.svelte';
  import Popover from './Popover.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player, editor, experiment} = explorer;
  const kMostNamed = 7; // servers in the caption of a partition

  let board: HTMLElement, dividing = $state(false);
  const canAct = $derived(explorer.changeable && !explorer.isStopped);
  const selected = $derived(focus.menu ? (focus.node ?? focus.link?.join() ?? focus.message) : null);
  const sides = $derived(shownSides(explorer));
  const repairs = $derived([
    ...healChoices(focus.at!.cuts),
    ...(explorer.options.messages.some(message => message.held) ? [{label: 'Release all', entry: {release: 'all'}}] : []),
  ]);

  const lookKey = $derived(`${focus.step} ${focus.time < focus.end}`);
  $effect(() => void (lookKey && untrack(() => explorer.lookAround())));
  $effect(() => {
    player.waiting = selected !== null;
    return () => (player.waiting = false);
  });

  const close = () => (focus.menu = false);
  // A double click acts once. The menu stays after a refusal, and so does one that was opened meanwhile.
  let sending: string | undefined;
  async function act(entry: Entry) {
    const {choices} = focus;
    if (sending === JSON.stringify(entry)) return;
    sending = JSON.stringify(entry);
    const hasActed = await editor.act(entry);
    sending = undefined;
    if (!hasActed || choices !== focus.choices) return;
    focus.choose();
    close();
  }
  function divide() {
    dividing = true;
    close();
  }
</script>

{#snippet warning()}
  {const last = $derived(focus.run!.stepAt(focus.time))}
  {#if canAct && !explorer.live && last > focus.step}
    <p class="warning">
      More happens at this instant, and your action comes after it.
      <button onclick={() => player.toStep(last)}>Show that state</button>
    </p>
  {/if}
{/snippet}

<section class="board" aria-label="Cluster" bind:this={board}>
  <Groups {explorer} />
  <Cluster {explorer} />
  <div class="status">
    {#if sides.length}
      <p class="sides">Partition{explorer.shown.length <= kMostNamed ? `: ${sides.map(side => side.map(inGroup).join(' ')).join(' | ')}` : ''}</p>
    {/if}
    {#if canAct}
      <Choices choices={repairs} choose={act} />
      {#if explorer.live}<Hand {explorer} />{/if}
    {:else if explorer.live}<p>The processes have exited. You can still inspect their events.</p>
    {:else if explorer.changeable}<p>The run stops at this {experiment.now.stopped!.cause}. Go back to try something else.</p>{/if}
    {#if !(explorer.changeable && explorer.isStopped)}<InFlight {explorer} />{/if}
  </div>
  {#key selected}
    {#if selected !== null}
      <Popover anchor={() => [...board.querySelectorAll<HTMLElement>('[aria-pressed=true]')].at(-1) ?? null} {close}>
        {@render warning()}
        <Menu {explorer} {act} {divide} />
      </Popover>
    {/if}
  {/key}
</section>
{#if dividing}<Cut {explorer} close={() => (dividing = false)} />{/if}

<style>
  section { flex: 1; display: flex; flex-direction: column; min-width: 0; min-height: 0; font-size: 16px; }
  .status { flex: none; display: flex; flex-wrap: wrap; align-items: center; gap: 2px 10px; min-height: 36px; }
  section :global(.act) { font-size: 16px; }
  p { color: var(--ink-2); }
  .sides { color: var(--fault); font-weight: 700; }
  .warning { padding-right: 28px; color: var(--fault); }
  .warning button { text-decoration: underline; }
</style>
