<!-- The cluster and its clients, with a menu on each node, link and message. -->
<script lang="ts">
  import {untrack} from 'svelte';
  import type {Action, Entry} from '../../core/play_protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import {healChoices} from '../../model/faults';
  import {labelOf} from '../../model/play/requests';
  import {sentence} from '../../model/story';
  import Choices from '../Choices.svelte';
  import ClientRows from '../cluster/ClientRows.svelte';
  import {hasRow} from '../cluster/clients';
  import Cluster from '../cluster/Cluster.svelte';
  import Groups from '../cluster/Groups.svelte';
  import Cut from '../Cut.svelte';
  import Hand from '../Hand.svelte';
  import InFlight from './InFlight.svelte';
  import Menu from './Menu.svelte';
  import Popover from './Popover.svelte';
  import Request from './Request.svelte';

  interface Props {
    explorer: Explorer;
    ownStage?: boolean; // the protocol's own picture replaces the cluster
  }
  const {explorer, ownStage = false}: Props = $props();
  const {focus, player, editor, experiment} = explorer;

  let board: HTMLElement, dividing = $state(false);
  let request = $state.raw<{index: number; client?: string; button: HTMLElement}>();
  const Stage = $derived((ownStage && explorer.family.stage) || Cluster);
  const {messages, why_not: whyNot} = $derived(explorer.options);
  const canAct = $derived(explorer.changeable && !explorer.isStopped);
  const actions = $derived(canAct && !explorer.live ? experiment.offer.actions : []);
  const withRows = $derived(focus.at!.requests ? explorer.clients : []);
  const selected = $derived(focus.menu ? (focus.node ?? focus.link?.join() ?? focus.message) : null);
  const repairs = $derived([
    ...healChoices(focus.at!.cuts),
    ...(messages.some(message => message.held) ? [{label: 'Release all', entry: {release: 'all'}}] : []),
  ]);

  const lookKey = $derived(`${focus.step} ${focus.time < focus.end}`);
  $effect(() => void (lookKey && untrack(() => explorer.lookAround())));
  $effect(() => {
    if (focus.menu) request = undefined;
    player.waiting = selected !== null || !!request;
    return () => (player.waiting = false);
  });

  // A job's statements describe it.
  function describe({name, about, entry, arguments: all}: Action): string {
    if (Array.isArray(entry[name]) && all.every(({type}) => type === 'text')) return entry[name].join('; ');
    return all[0]?.type === 'text' ? 'Runs the job on your text.' : `${sentence(about)}.`;
  }
  function close() {
    focus.menu = false;
    request = undefined;
  }
  // A double click acts once. The menu stays after a refusal, and so does one that was opened meanwhile.
  let sending: string | undefined;
  async function act(entry: Entry) {
    const {choices} = focus, form = request;
    if (sending === JSON.stringify(entry)) return;
    sending = JSON.stringify(entry);
    const hasActed = await editor.act(entry);
    sending = undefined;
    if (!hasActed || choices !== focus.choices || form !== request) return;
    focus.choose();
    close();
  }
  function begin(index: number, client: string | undefined, button: HTMLElement) {
    const action = actions[index];
    close();
    if (action.arguments.length || action.takes_to || whyNot[index]) request = {index, client, button};
    else void act(action.entry);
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
  <Stage {explorer} />
  {#if Stage !== Cluster && explorer.family.nodeButtons}
    <div class="nodes" role="group" aria-label="Select a node">
      <p>Select a node:</p>
      {#each explorer.shown as node (node)}
        <button class="tool" aria-pressed={focus.node === node} onclick={() => focus.choose({node})}>{node}</button>
      {/each}
    </div>
  {/if}
  <div class="actions" role="group" aria-label="Requests and faults">
    {#if canAct}
      {#each actions as action, i (i)}
        {#if !hasRow(action, withRows)}
          <button class={['act', {unavailable: whyNot[i]}]} title={whyNot[i] ?? describe(action)} onclick={event => begin(i, undefined, event.currentTarget)}
            >{labelOf(action)}</button
          >
        {/if}
      {/each}
      {#if explorer.live}<Hand {explorer} />{/if}
      {#if explorer.shown.length > 1}<button class="act fault" onclick={() => (dividing = true)}>Partition…</button>{/if}
      <Choices choices={repairs} choose={act} />
    {:else if explorer.live}<p>The processes have exited. You can still inspect their events.</p>
    {:else if explorer.changeable}<p>The run stops at this {experiment.now.stopped!.cause}. Go back to try something else.</p>{/if}
    {#if Stage === Cluster && !(explorer.changeable && explorer.isStopped)}<InFlight {explorer} />{/if}
  </div>
  <ClientRows {explorer} {actions} {whyNot} request={begin} cancel={client => act({cancel: client})} />
  {#key selected ?? request}
    {#if selected !== null}
      <Popover anchor={() => [...board.querySelectorAll<HTMLElement>('[aria-pressed=true]')].at(-1) ?? null} {close}>
        {@render warning()}
        <Menu {explorer} {act} />
      </Popover>
    {:else if request && actions[request.index]}
      {const {index, client, button} = request}
      <Popover anchor={() => button} {close} below>
        {@render warning()}
        <p class="about">{describe(actions[index])}</p>
        <Request {explorer} {index} {client} {act} />
      </Popover>
    {/if}
  {/key}
</section>
{#if dividing}<Cut {explorer} close={() => (dividing = false)} />{/if}

<style>
  section { flex: 1; display: flex; flex-direction: column; min-width: 0; min-height: 0; }
  .actions, .nodes { flex: none; display: flex; flex-wrap: wrap; align-items: center; font-size: 13px; }
  .actions { gap: 4px 6px; min-height: 30px; }
  .actions :global(.act), .nodes button { height: 26px; padding: 0 8px; }
  .nodes { max-height: 54px; overflow-y: auto; }
  .unavailable { color: var(--ink-3); border-style: dashed; }
  p { color: var(--ink-2); }
  .about, .warning { padding-right: 28px; }
  .warning { color: var(--fault); }
  .warning button { text-decoration: underline; }
  @media (max-width: 719px) { .actions :global(.act) { height: 32px; } }
</style>
