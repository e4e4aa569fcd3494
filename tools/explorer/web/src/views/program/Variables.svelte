<!-- The timers and variables of a program's servers, side by side. What the shown step changed is marked. -->
<script lang="ts">
  import type {Json} from '../../core/protocol';
  import type {Explorer} from '../../model/explorer.svelte';
  import {linesOf, reportedVariables, sizeOf, textOf, variablesOf} from './variables';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMostColumns = 5, kRowLetters = 110; // a longer row is folded

  // Of many servers, the page of columns that holds the selected one.
  const first = $derived(Math.floor(Math.max(0, explorer.shown.indexOf(explorer.subject)) / kMostColumns) * kMostColumns);
  const columns = $derived(explorer.shown.slice(first, first + kMostColumns).map(name => {
    const [node, earlier] = [focus.at!, focus.before!].map(({nodes}) => nodes.find(n => n.node === name)!);
    return {...node, now: variablesOf(node), before: variablesOf(earlier), report: reportedVariables(node)};
  }));
  const names = $derived([...new Set(columns.flatMap(({now}) => [...now.keys()]))]);
  const timerNames = $derived([...new Set(columns.flatMap(({timers}) => timers.map(({timer}) => timer)))].sort());
  const room = $derived(Math.max(40, Math.floor(kRowLetters / columns.length)));
  let unfolded = $state.raw<string[]>([]);

  const text = (value?: Json) => (value === undefined ? '' : textOf(value));
  const toggle = (name: string) => (unfolded = unfolded.includes(name) ? unfolded.filter(other => other !== name) : [...unfolded, name]);
  function folded(value?: Json): string {
    if (text(value).length <= room) return text(value);
    if (typeof value !== 'object') return `${text(value).slice(0, room)}…`;
    const count = sizeOf(value);
    return `${count} ${count === 1 ? 'item' : 'items'}`;
  }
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
    {#each names as name (name)}
      {const isLong = $derived(columns.some(({now}) => text(now.get(name)).length > room))}
      {const isOpen = $derived(isLong && unfolded.includes(name))}
      <tr>
        <th scope="row">
          {#if isLong}<button aria-expanded={isOpen} onclick={() => toggle(name)}>{name}</button>{:else}{name}{/if}
        </th>
        {#each columns as {node, up, now, before} (node)}
          {const value = $derived(now.get(name))}
          {const changed = $derived(now.has(name) && before.has(name) && text(value) !== text(before.get(name)))}
          <td class={{down: !up, changed}} title={changed ? `was ${text(before.get(name))}` : undefined}>
            {#if isOpen && value !== undefined}
              {#each linesOf(value) as line, i (i)}<div>{line}</div>{/each}
            {:else}
              {#if changed && folded(before.get(name)) !== folded(value)}<del>{folded(before.get(name))}</del>{/if}
              {folded(value)}
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
{#each columns as {node, report} (node)}
  {#if typeof report === 'string'}<p>{node}: {report}</p>{/if}
{/each}

<style>
  table { width: 100%; table-layout: fixed; border-collapse: collapse; font-size: 12.5px; line-height: 16px; }
  th, td { padding: 2px 4px; text-align: left; vertical-align: top; overflow-wrap: anywhere; }
  thead th { position: sticky; top: -8px; background: var(--bg); }
  thead th:first-child { width: 25%; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody th { font-weight: 400; color: var(--ink-2); }
  .timer { background: var(--sunken); }
  .down, del, p { color: var(--ink-2); font-weight: 400; }
  .changed { background: color-mix(in srgb, var(--t3) 16%, var(--bg)); font-weight: 600; }
  button { min-height: 24px; margin: -4px 0; text-align: left; color: var(--ink); }
  button::after { content: '\a0▸' / ''; }
  [aria-expanded='true']::after { content: '\a0▾' / ''; }
  div { padding-left: 10px; text-indent: -10px; }
  p { font-size: 13px; }
</style>
