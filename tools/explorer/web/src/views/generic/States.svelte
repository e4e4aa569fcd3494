<!-- The servers' states side by side. What the current step changed is marked. -->
<script lang="ts">
  import type {At} from '../../core/protocol';
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {differ} from './fields';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMostRows = 10, kMostColumns = 5;

  // Of many servers, the page of columns that holds the selected one.
  const first = $derived(Math.floor(Math.max(0, explorer.shown.indexOf(explorer.subject)) / kMostColumns) * kMostColumns);
  const columns = $derived(explorer.shown.slice(first, first + kMostColumns).map(name => {
    const find = (at: At) => at.nodes.find(n => n.node === name)!;
    const fields = (at: At) => new Map(explorer.family.stateFields!(find(at)).map(field => [field.key, field]));
    return {name, up: find(focus.at!).up, now: fields(focus.at!), before: fields(focus.before!)};
  }));
  const rows = $derived([...new Map(columns.flatMap(({now}) => [...now.values()].map(({key, name}) => [key, name])))]);
</script>

{#if rows.length}
  <table aria-label="State of the servers">
    <thead>
      <tr>
        <td></td>
        {#each columns as {name, up} (name)}<th scope="col" class={{down: !up}}>{inGroup(name)}{up ? '' : ' (down)'}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows.slice(0, kMostRows) as [key, title] (key)}
        <tr>
          <th scope="row">{title}</th>
          {#each columns as {name, up, now, before} (name)}
            {const changed = $derived(differ(now.get(key), before.get(key)))}
            <td class={{down: !up}} title={changed ? `was ${before.get(key)!.text}` : now.get(key)?.text}>
              {#if changed}<mark>{now.get(key)!.text}</mark>{:else}{now.get(key)?.text}{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  {#if rows.length > kMostRows || explorer.shown.length > kMostColumns}
    <p>Select a server to see all its fields in the State tab.</p>
  {/if}
{/if}

<style>
  table { width: 100%; table-layout: fixed; border-collapse: collapse; font-size: 12.5px; line-height: 17px; }
  th, td { padding: 4px; text-align: right; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  thead td { width: 27%; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody th { padding-left: 0; text-align: left; font-weight: 400; color: var(--ink-2); }
  .down { color: var(--ink-3); }
  mark { background: var(--ink); color: var(--bg); font-weight: 600; border-radius: 4px; padding: 1px 4px; margin-right: -4px; }
  p { margin-top: 6px; font-size: 12.5px; color: var(--ink-2); }
</style>
