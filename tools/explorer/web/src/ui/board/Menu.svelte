<!-- The actions that apply to the selected node, link or message, and its details. -->
<script lang="ts">
  import type {Entry, InFlight, NodeControls} from '../../core/play_protocol';
  import type {NodeAt} from '../../core/protocol';
  import {type Choice, isolateChoices, linkChoices, processChoices} from '../../model/faults';
  import type {Playground} from '../../model/play/playground.svelte';
  import Choices from '../../ui/Choices.svelte';
  import Request from './Request.svelte';

  const {playground, act}: {playground: Playground; act: (entry: Entry) => void} = $props();
  const {explorer} = playground, {focus} = explorer;
  const kMostMessages = 6;

  const {offer, now} = $derived(playground);
  const node = $derived(now.state.nodes.find(n => n.node === focus.node));
  const controls = $derived(now.controls.find(c => c.node === focus.node));
  const cancel = $derived(controls?.busy_with ? [{label: `Cancel ${controls.busy_with}`, entry: {cancel: controls.node}}] : []);
  const message = $derived(now.messages.find(m => m.event === focus.message));

  function serverChoices(server: NodeAt): Choice[] {
    const speed: Choice = controls?.slow
      ? {label: 'Full speed', entry: {restore: server.node}}
      : {label: 'Slow down', entry: {slow: {target: server.node, speed: '10%'}}};
    return [
      ...processChoices(server), ...(offer.can_slow && server.up ? [speed] : []),
      ...isolateChoices(server.node, explorer.shown, now.state.cuts),
    ];
  }
  // Of several timers with one name, the next one is offered.
  const timerChoices = (timers: NodeControls['timers'] = []): Choice[] => [...timers]
    .sort((a, b) => a.due_ns - b.due_ns)
    .filter(({timer}, i, all) => all.findIndex(other => other.timer === timer) === i)
    .map(({timer, entry}) => ({label: `Fire ${timer.replaceAll('_', ' ')} timer`, entry}));
  const messageChoices = ({id, held}: InFlight): Choice[] => [
    {label: 'Drop', entry: {drop: id}, harms: true},
    held ? {label: 'Release', entry: {release: id}} : {label: 'Hold', entry: {hold: id}},
  ];
</script>

{#snippet row(choices: Choice[], label = '')}
  {#if choices.length && !now.stopped}
    <div class="row">{#if label}<span>{label}</span>{/if}<Choices {choices} choose={act} /></div>
  {/if}
{/snippet}

{#if node && explorer.shown.includes(node.node)}
  <h2>{node.node} <span>{node.up ? explorer.look(node)?.role : 'Crashed'}</span></h2>
  {@render row([...serverChoices(node), ...timerChoices(controls?.timers), ...cancel])}
  {#if node.up}
    {#each offer.actions as action, index (index)}
      {#if action.takes_to && !now.stopped && playground.receivers.includes(node.node)}<Request {playground} {index} {act} server={node.node} />{/if}
    {/each}
    <dl>
      {#each explorer.family.facts(node, now.state) as [name, value] (name)}<dt>{name}</dt><dd>{value}</dd>{/each}
    </dl>
  {/if}
{:else if node}
  <h2>{node.node} <span>{controls?.operator ? 'Operator, who changes the cluster' : 'Client'}</span></h2>
  <p>{cancel.length ? 'It is waiting for a response.' : 'It is idle. Send a request with the buttons above the cluster.'}</p>
  {@render row(cancel)}
{:else if focus.link}
  <h2>Link between {focus.link.join(' and ')}</h2>
  {@render row(linkChoices(focus.link, now.state.cuts, true))}
  {#each now.messages.filter(m => focus.link?.includes(m.from) && focus.link.includes(m.to)).slice(0, kMostMessages) as one (one.event)}
    {@render row(messageChoices(one), `${one.type} to ${one.to}`)}
  {/each}
{:else if message}
  <h2>{message.type} <span>from {message.from} to {message.to}</span></h2>
  {@render row(messageChoices(message))}
  <p class="fields">{playground.flying.find(flight => flight.message === focus.message)?.event?.text}</p>
{:else}
  <h2>This message is no longer in flight</h2>
{/if}
{#if now.stopped}<p>The clock has stopped. Undo or rewind to act again.</p>{/if}

<style>
  h2 { font-size: 15px; line-height: 20px; color: var(--ink); padding-right: 28px; }
  h2 span { font-size: 13px; font-weight: 400; color: var(--ink-2); }
  .row { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; }
  .row span { flex: 1; }
  dl { display: grid; grid-template-columns: auto auto; gap: 0 12px; padding-top: 6px; border-top: 1px solid var(--line); }
  dt, p { color: var(--ink-2); }
  dd { text-align: right; overflow-wrap: anywhere; }
  .fields { font: 12px/17px var(--mono); overflow-wrap: anywhere; }
</style>
