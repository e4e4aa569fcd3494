<!-- Who owns each shard according to the controller, who serves it now, and where each client would send a request. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {namedKeys} from '../../model/key_names';
  import {toneVar} from '../../ui/theme.svelte';
  import {toneOf} from '../paxos/ballots';
  import {columnsOf, mapsAt, ownerIn, serversOf} from './maps';
  import {ownerOf} from './shards';

  const {explorer}: {explorer: Explorer} = $props();
  const at = $derived(explorer.focus.at!);
  const {controller, clients} = $derived(mapsAt(at));
  const columns = $derived(columnsOf(at, controller ? [controller, ...clients] : clients, namedKeys()));
  const drawn = (names: string[]) => names.filter(name => explorer.clients.includes(name));
  const isDown = (owner: string) => at.nodes.every(({node, up}) => ownerOf(node) !== owner || !up);
</script>

{#snippet cell(owner: string | undefined, look: 'served' | 'mapped' | 'stale')}
  <td class={look} style:--c={toneVar(owner ? toneOf(owner) : 0)}>{owner}{#if look === 'stale'}<small>&#32;stale</small>{/if}</td>
{/snippet}

{#if columns.length}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div role="group" aria-label="Shard maps" tabindex="0">
    <table>
      <thead>
        <tr><th scope="col">Shard maps</th>{#each columns as {key, title} (key)}<th scope="col">{title}</th>{/each}</tr>
      </thead>
      <tbody>
        {#if controller}
          <tr>
            <th scope="row">Controller <small>config {controller.number}</small></th>
            {#each columns as {key} (key)}{@render cell(ownerIn(controller, key), 'mapped')}{/each}
          </tr>
        {/if}
        <tr>
          <th scope="row">Served by</th>
          {#each columns as {key} (key)}
            {const servers = $derived(serversOf(at, key))}
            {#if servers.length === 1 && isDown(servers[0])}<td class="conflict">{servers[0]}<small>&#32;down</small></td>
            {:else if servers.length === 1}{@render cell(servers[0], 'served')}
            {:else}<td class={servers.length ? 'conflict' : 'unserved'}>{servers.join(' and ') || 'nobody'}</td>{/if}
          {/each}
        </tr>
        {#each clients.filter(({holders}) => drawn(holders).length) as map (map.number)}
          <tr>
            <th scope="row">{drawn(map.holders).join(', ')} <small>config {map.number}</small></th>
            {#each columns as {key} (key)}
              {const owner = $derived(controller ? ownerIn(controller, key) : serversOf(at, key)[0])}
              {const isStale = $derived(owner && ownerIn(map, key) !== owner && map.number < (controller?.number ?? Infinity))}
              {@render cell(ownerIn(map, key), isStale ? 'stale' : 'mapped')}
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
  div { flex: none; overflow-x: auto; }
  table { width: 100%; border-spacing: 0.25em; }
  th { font-weight: 620; }
  th:first-child { width: 7em; padding: 0; text-align: left; }
  thead th:first-child { color: var(--ink-2); }
  thead th + th, td { font-size: 1.15em; }
  small { font-size: max(16px, 0.75em); font-weight: 400; color: var(--ink-2); white-space: nowrap; }
  th small { display: block; }
  td { width: 5em; height: 2em; padding: 0 0.2em; border: 2.5px solid var(--c); border-radius: 0.3em; text-align: center; font-weight: 700; color: var(--c); }
  .served { background: var(--c); color: var(--on-tone); }
  .stale { border-style: dashed; }
  .conflict, .unserved { --c: var(--fault); border-style: dashed; }
  .conflict small { color: inherit; font-weight: inherit; }
</style>
