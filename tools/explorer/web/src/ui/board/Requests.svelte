<!-- The requests that a menu offers: a button for each, and the form of the chosen one. -->
<script lang="ts">
  import type {Action, Entry} from '../../core/play_protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import {labelOf} from '../../model/play/requests';
  import {sentence} from '../../model/story';
  import Request from './Request.svelte';

  interface Props {
    explorer: Explorer;
    server?: string; // whose menu it is
    client?: string;
    act: (entry: Entry) => void;
  }
  const {explorer, server, client, act}: Props = $props();
  const {actions} = explorer.experiment.offer;
  const whyNot = $derived(explorer.options.why_not);

  // A client offers every request. A server offers those that it can receive, and all others if there is no client.
  const isOffered = ({takes_to}: Action) => !server || (takes_to ? explorer.receivers.includes(server) : !explorer.clients.length);
  const offered = actions.flatMap((action, index) => (isOffered(action) ? [index] : []));
  const canSend = (index: number) => !whyNot[index] && (!client || actions[index].performers.includes(client));
  let chosen = $state(offered.find(canSend) ?? offered.find(index => !whyNot[index]) ?? offered[0]);

  // A job's statements describe it.
  function describe({name, about, entry, arguments: all}: Action): string {
    if (Array.isArray(entry[name]) && all.every(({type}) => type === 'text')) return entry[name].join('; ');
    return all[0]?.type === 'text' ? 'Runs the job on your text.' : `${sentence(about)}.`;
  }
</script>

{#if offered.length}
  <div class="requests">
    {#if offered.length > 1}
      <div role="group" aria-label="Requests">
        {#each offered as index (index)}
          <button class={['act', {unavailable: whyNot[index]}]} aria-current={index === chosen} onclick={() => (chosen = index)}>{labelOf(actions[index])}</button>
        {/each}
      </div>
    {/if}
    {#if !actions[chosen].takes_to}<p>{describe(actions[chosen])}</p>{/if}
    {#key chosen}<Request {explorer} index={chosen} {server} {client} {act} />{/key}
  </div>
{/if}

<style>
  .requests { display: grid; gap: 8px; padding-top: 8px; border-top: 1px solid var(--line); }
  [role='group'] { display: flex; flex-wrap: wrap; gap: 6px; }
  button { max-width: 100%; padding: 0 9px; overflow: hidden; text-overflow: ellipsis; }
  [aria-current='true'] { border-color: var(--ink); box-shadow: inset 0 0 0 1px var(--ink); background: var(--sunken); }
  .unavailable { color: var(--ink-2); border-style: dashed; }
  p { color: var(--ink-2); }
</style>
