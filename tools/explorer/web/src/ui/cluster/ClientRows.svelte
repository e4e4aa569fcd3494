<!-- A row for each client: its latest request, the result, and buttons for its next request. -->
<script lang="ts">
  import type {Action} from '../../core/play_protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import {labelOf} from '../../model/play/requests';
  import {hasRow} from './clients';

  interface Props {
    explorer: Explorer;
    actions?: Action[];
    whyNot?: (string | null)[]; // for each action
    request?: (index: number, client: string, button: HTMLElement) => void;
    cancel?: (client: string) => void;
  }
  const {explorer, actions = [], whyNot = [], request, cancel}: Props = $props();
  const {focus} = explorer;

  const requests = $derived(new Map(focus.at!.requests?.map(one => [one.node, one])));
  // A server that submits jobs, such as Spark's driver, has a row too.
  const names = $derived([...explorer.clients.filter(name => requests.has(name) || !explorer.family.services?.includes(name)),
    ...explorer.shown.filter(name => requests.has(name))]);
  const offers = (action: Action, name: string) => explorer.clients.includes(name) && action.performers.includes(name);
  // A generated request cannot be cancelled.
  const canCancel = (name: string) => explorer.options.controls.some(({node, busy_with}) => node === name && busy_with);

  function resultOf({result, items}: {result?: string; items?: string[]}) {
    const values = items?.map(item => item.replaceAll(' ', '\u00a0')).join(', ');
    return !values ? result : result === 'ok' ? values : `${result}, ${values}`;
  }
</script>

{#if requests.size || actions.some(action => hasRow(action, explorer.clients))}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="clients" aria-label="Clients" tabindex="0">
    {#each names as name (name)}
      {const latest = $derived(requests.get(name))}
      {const waits = $derived(latest && latest.result === undefined)}
      <li>
        <b class={{waits}}>{name}</b>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <p tabindex={names.length === 1 && latest?.items ? 0 : undefined}>
          {#if latest}
            {const text = $derived(latest.to ? `${latest.text} via ${latest.to}` : latest.text)}
            <span title={text}>{text}</span>
            {#if waits}<span class="quiet">waiting…</span>
            {:else}
              {const result = $derived(resultOf(latest))}
              <span class={['result', {failed: !latest.ok}]} title={result}>
                → <strong>{result}</strong>{latest.server ? ` from ${latest.server}` : ''}
              </span>
            {/if}
          {:else}<span class="quiet">no request yet</span>{/if}
        </p>
        {#if request && actions.some(action => offers(action, name))}
          <div role="group" aria-label="Requests of {name}">
            {#if cancel && canCancel(name)}<button class="act" onclick={() => cancel(name)}>Cancel</button>
            {:else}
              {#each actions as action, index (index)}
                {#if offers(action, name)}
                  <button
                    class={['act', {unavailable: whyNot[index]}]}
                    title={whyNot[index] ?? action.about}
                    onclick={event => request(index, name, event.currentTarget)}>{labelOf(action)}</button
                  >
                {/if}
              {/each}
            {/if}
          </div>
        {/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul { flex: none; list-style: none; padding: 0; max-height: 117px; overflow-y: auto; }
  li { display: flex; align-items: center; gap: 0 8px; min-height: 26px; }
  b { flex: none; padding: 0 6px; border: 1.5px solid var(--line-2); border-radius: 6px; font-size: 13px; font-weight: 560; }
  .waits { border-color: var(--ink); }
  p { flex: 1; min-width: 0; display: flex; flex-wrap: wrap; gap: 0 5px; font-size: 13px; line-height: 13px; white-space: nowrap; }
  span { min-width: 0; overflow-x: clip; text-overflow: ellipsis; }
  .quiet, .result { color: var(--ink-2); }
  strong { color: var(--ink); font-weight: 620; }
  .failed strong { color: var(--fault); }
  div { display: flex; flex-wrap: wrap; gap: 2px 4px; }
  .act { height: 24px; padding: 0 7px; outline-offset: -2px; }
  .unavailable { color: var(--ink-3); border-style: dashed; }

  /* A single client, such as a job's, has room for a long result. Its buttons stay in sight. */
  li:only-child { flex-wrap: wrap; }
  li:only-child p { flex-basis: 45%; max-height: 60px; overflow-y: auto; display: block; line-height: 17px; white-space: normal; overflow-wrap: anywhere; }
  @media (max-width: 719px) {
    ul { max-height: 260px; }
    li { flex-wrap: wrap; padding: 3px 0; border-top: 1px solid var(--line); }
    p { flex-basis: 40%; display: block; line-height: 17px; white-space: normal; overflow-wrap: anywhere; }
    div { margin-left: auto; }
    .act { height: 30px; }
  }
</style>
