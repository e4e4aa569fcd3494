<!-- The servers' states side by side. What the current step changed is marked. -->
<script lang="ts">
  import type {At} from '../../core/protocol';
  import {inGroup} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import Tree from '../../ui/panel/Tree.svelte';
  import {short} from './fields';
  import {differ} from '../../model/family';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMostRows = 16, kMostColumns = 5, kMostStatements = 8;
  const kRowLength = 180; // characters; a container that exceeds its share is described by its size

  // Of many servers, the page of columns that holds the selected one.
  const first = $derived(Math.floor(Math.max(0, explorer.shown.indexOf(explorer.subject)) / kMostColumns) * kMostColumns);
  const columns = $derived(explorer.shown.slice(first, first + kMostColumns).map(name => {
    const find = (at: At) => at.nodes.find(n => n.node === name)!;
    const fields = (at: At) => new Map(explorer.family.stateFields!(find(at)).map(field => [field.key, field]));
    return {name, up: find(focus.at!).up, byzantine: find(focus.at!).byzantine, now: fields(focus.at!), before: fields(focus.before!)};
  }));
  const rows = $derived([...new Map(columns.flatMap(({now}) => [...now.values()].map(({key, name}) => [key, name])))]);
  // If not all rows fit, those in which the servers differ have priority.
  const differs = (key: string) => Number(columns.some(({now}) => differ(now.get(key), columns[0].now.get(key))));
  const kept = $derived(rows.map(([key]) => key).sort((a, b) => differs(b) - differs(a)).slice(0, kMostRows));
  const statements = $derived(focus.at!.truth.filter(({is}) => is !== 'role').slice(-kMostStatements));
  let unfolded = $state(false);
</script>

{#if rows.length}
  <table aria-label="State of the servers">
    <thead>
      <tr>
        <th scope="col">Field</th>
        {#each columns as {name, up, byzantine} (name)}<th scope="col" class={{down: !up}}>{inGroup(name)}{up ? '' : ' (down)'}{#if byzantine}<small>Byzantine</small>{/if}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows.filter(([key]) => kept.includes(key)) as [key, title] (key)}
        <tr>
          <th scope="row">{title}</th>
          {#each columns as {name, up, now, before} (name)}
            {const changed = $derived(differ(now.get(key), before.get(key)))}
            {const text = $derived(now.has(key) ? short(now.get(key)!.value, kRowLength / columns.length) : '')}
            <td class={{down: !up}} title={changed ? `was ${before.get(key)!.whole}` : now.get(key)?.whole}>
              {#if changed}<mark>{text}</mark>{:else}{text}{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <details bind:open={unfolded}>
    <summary>All fields of the selected server</summary>
    {#if unfolded}<Tree {explorer} />{/if}
  </details>
{/if}
{#if statements.length}
  <h2>True at this step</h2>
  {#each statements as {node, text}, i (i)}<p>{node ? `${node}: ` : ''}{text}</p>{/each}
{/if}

<style>
  table { width: 100%; table-layout: fixed; border-collapse: collapse; font-size: 13px; line-height: 17px; }
  th, td { padding: 4px; text-align: right; vertical-align: top; overflow-wrap: anywhere; }
  thead th:first-child { width: 27%; padding-left: 0; text-align: left; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody th { padding-left: 0; text-align: left; font-weight: 400; color: var(--ink-2); }
  small { display: flex; justify-content: end; white-space: nowrap; font-size: 12px; font-weight: 400; color: var(--fault); }
  .down { color: var(--ink-3); }
  mark { background: var(--ink); color: var(--bg); font-weight: 600; border-radius: 4px; padding: 1px 4px; margin-right: -4px; box-decoration-break: clone; }
  h2 { margin-top: 10px; }
  summary { cursor: pointer; line-height: 24px; }
  p, summary { font-size: 13px; color: var(--ink-2); }
</style>
