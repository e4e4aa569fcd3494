<!-- The timers and variables of a program's servers, side by side. What the shown step's handler has changed is marked. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {reportedVariables, rowsOf} from './variables';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMostColumns = 5;

  // Of many servers, the page of columns that holds the selected one.
  const first = $derived(Math.floor(Math.max(0, explorer.shown.indexOf(explorer.subject)) / kMostColumns) * kMostColumns);
  const columns = $derived(explorer.shown.slice(first, first + kMostColumns).map(name => {
    const before = (name === focus.run!.nodeOf(focus.step) && focus.beforeHandler) || focus.before!;
    const [node, earlier] = [focus.at!, before].map(({nodes}) => nodes.find(n => n.node === name)!);
    return {...node, now: reportedVariables(node), before: reportedVariables(earlier)};
  }));
  const timerNames = $derived([...new Set(columns.flatMap(({timers}) => timers.map(({timer}) => timer)))].sort());
  let unfolded = $state.raw<string[]>([]);
  const toggle = (path: string) => (unfolded = unfolded.includes(path) ? unfolded.filter(other => other !== path) : [...unfolded, path]);
</script>

<table aria-label="Variables and timers">
  <thead>
    <tr>
      <th scope="col"><span class="sr">Name</span></th>
      {#each columns as {node, up} (node)}<th scope="col" class={{down: !up}}>{node}{up ? '' : ' (down)'}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each timerNames as name (name)}
      <tr class="timer">
        <th scope="row">timer {name}</th>
        {#each columns as {node, timers} (node)}
          {const left = $derived(timers.filter(({timer}) => timer === name).map(({due_ns}) => Math.max(0, due_ns - focus.time)))}
          <td>{left.length ? `in ${Math.ceil(Math.min(...left) / 1e6)} ms` : ''}{left.length > 1 ? ` (+${left.length - 1})` : ''}</td>
        {/each}
      </tr>
    {/each}
    {#each rowsOf(columns, unfolded) as {path, name, depth, folds, cells} (path)}
      <tr>
        <th scope="row" style:padding-left="{4 + 10 * depth}px">
          {#if folds}<button aria-expanded={unfolded.includes(path)} onclick={() => toggle(path)}>{name}</button>{:else}{name}{/if}
        </th>
        {#each cells as {text, changed, was}, i (i)}
          <td class={{down: !columns[i].up, changed}}>{#if changed && was && was !== text}<span>{`${was} → `}</span>{/if}{text}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
{#each columns as {node, now} (node)}
  {#if typeof now === 'string'}<p>{node}: {now}</p>{/if}
{/each}

<style>
  table { width: 100%; table-layout: fixed; border-collapse: collapse; font-size: 12.5px; line-height: 16px; }
  th, td { padding: 2px 4px; text-align: left; vertical-align: top; overflow-wrap: anywhere; }
  thead th { position: sticky; top: -8px; background: var(--bg); }
  thead th:first-child { width: 25%; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody th { font-weight: 400; color: var(--ink-2); }
  .timer { background: var(--sunken); }
  .down, span, p { color: var(--ink-2); font-weight: 400; }
  .changed { background: color-mix(in srgb, var(--t3) 16%, var(--bg)); font-weight: 600; }
  button { min-height: 24px; width: 100%; margin: -2px 0; text-align: left; color: var(--ink); }
  button::after { content: '\a0▸' / ''; }
  [aria-expanded='true']::after { content: '\a0▾' / ''; }
  p { font-size: 13px; }
</style>
