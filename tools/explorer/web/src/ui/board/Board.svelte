<!-- The cluster with its controls: requests above it, and a menu on each node, link and message. -->
<script lang="ts">
  import type {Action, Entry} from '../../core/play_protocol';
  import {healChoices, partition} from '../../model/faults';
  import type {Playground} from '../../model/play/playground.svelte';
  import {labelOf} from '../../model/play/requests';
  import {groupBy} from '../../model/scenario_list';
  import {sentence} from '../../model/story';
  import Choices from '../../ui/Choices.svelte';
  import Cluster from '../../ui/cluster/Cluster.svelte';
  import Legend from '../../ui/cluster/Legend.svelte';
  import Menu from './Menu.svelte';
  import Popover from './Popover.svelte';
  import Request from './Request.svelte';

  interface Props {
    playground: Playground;
    still: boolean; // the clock stands
    choosing: boolean; // a menu is open
    divide: () => void;
  }
  let {playground, still, choosing = $bindable(), divide}: Props = $props();
  const {explorer} = playground, {focus} = explorer;

  let board: HTMLElement, request = $state<number | null>(null);
  const {offer, now} = $derived(playground);
  const selected = $derived(focus.node ?? focus.link?.join() ?? focus.message);
  const repairs = $derived([
    ...healChoices(now.state.cuts),
    ...(now.messages.some(message => message.held) ? [{label: 'Release all', entry: {release: 'all'}}] : []),
  ]);
  // The legend is made from the drawn messages, so that it names each of them.
  const drawn = $derived(playground.flying.flatMap(({event, lost}) => (event ? {...explorer.family.message(event), lost} : [])));
  const inFlight = $derived(groupBy(drawn, ({says, lost}) => `${lost ? 'lost ' : ''}${says.replace(/^(an?|the) /, '')}`)
    .map(([says, all]) => ({...all[0], says: all.length > 1 ? `${says} ×${all.length}` : says})));
  $effect(() => void (choosing = selected !== null || request !== null));

  // A job has no arguments, and its statements describe it.
  const describe = ({name, about, entry, arguments: all}: Action) => (all.length ? `${sentence(about)}.` : [entry[name]].flat().join('; '));
  function close() {
    focus.choose();
    request = null;
  }
  async function act(entry: Entry) {
    if (await playground.act(entry)) close();
  }
  function begin(index: number) {
    const action = offer.actions[index];
    close();
    if (action.arguments.length || action.takes_to || now.why_not[index]) request = index;
    else void act(action.entry);
  }
</script>

<section aria-label="Cluster" bind:this={board}>
  <div class="requests" role="group" aria-label="Requests">
    {#if now.stopped}<p class="stopped">The clock has stopped at a {now.stopped.cause}. Undo or rewind to try something else.</p>
    {:else}
      {#each offer.actions as action, i (i)}
        <button
          class={['act', {strong: i === now.why_not.indexOf(null), unavailable: now.why_not[i]}]}
          title={now.why_not[i] ?? describe(action)}
          aria-expanded={request === i}
          onclick={() => begin(i)}>{labelOf(action)}</button
        >
      {/each}
      <button class="act fault" onclick={divide}>Partition…</button>
    {/if}
  </div>
  <Cluster {explorer} play={{flying: playground.flying, controls: now.controls, still, divide: (side, rest) => act(partition(side, rest))}} />
  <p class="legend">{#if inFlight.length}In flight: <Legend entries={inFlight} />{/if}</p>
  <div class="hint">
    {#if repairs.length && !now.stopped}<Choices choices={repairs} choose={act} />
    {:else}Select a server, a link or a message to act on it.{/if}
  </div>
  {#key selected ?? `request ${request}`}
    {#if selected !== null}
      <Popover anchor={() => board.querySelector('.cluster [aria-pressed=true]')} {close}><Menu {playground} {act} /></Popover>
    {:else if request !== null}
      <Popover anchor={() => board.querySelector('[aria-expanded=true]')} {close} below>
        <p class="about">{describe(offer.actions[request])}</p>
        <Request {playground} index={request} {act} />
      </Popover>
    {/if}
  {/key}
</section>

<style>
  section { grid-area: board; display: flex; flex-direction: column; min-height: 0; padding: 12px 8px 6px var(--gap); }
  .requests { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; min-height: 32px; margin-bottom: 6px; }
  .unavailable { color: var(--ink-3); border-style: dashed; }
  .stopped { color: var(--ink-2); }
  .hint, .legend { display: flex; flex-wrap: wrap; justify-content: center; align-items: center; color: var(--ink-2); }
  .hint { gap: 6px; min-height: 32px; }
  .legend { flex: none; height: 42px; line-height: 21px; overflow: hidden; gap: 0 14px; font-size: 12px; }
  .about { color: var(--ink-2); padding-right: 28px; }
  @media (max-width: 1000px) {
    section { padding-right: var(--gap); }
    section > :global(.cluster) { flex: none; height: min(100vw, 460px); }
  }
</style>
