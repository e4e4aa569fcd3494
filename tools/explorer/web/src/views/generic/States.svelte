<!-- The servers' states side by side. What the current step, or a program's whole handler, changed is marked. -->
<script lang="ts">
  import '../../../../../report/pages/states/table.css';
  import {type Server, tableHtml} from '../../../../../report/pages/states/table.js';
  import {programState} from '../../../../../report/pages/states/values.js';
  import type {At, NodeAt} from '../../core/protocol';
  import {inGroup} from '../../model/changes';
  import {coalesced} from '../../model/coalesced';
  import type {Explorer} from '../../model/explorer.svelte';
  import {groupBy} from '../../model/scenario_list';
  import type {Fields} from '../family';
  import {readableState} from './readable';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kMostColumns = 5, kMostStatements = 8;
  const kRowLength = 150; // characters
  const isProgram = $derived(explorer.family.protocols.includes('maelstrom'));
  let showsAll = $state(false);
  const leading = new Set<string>();

  // A protocol's states with names and units. The previous ones stay until they arrive.
  let named = $state.raw<{of: unknown; states: At[]; plain: At[]}>();
  const load = coalesced(async () => {
    const {run, at, before} = focus;
    named = await Promise.all([at!, before!].map(({step}) => run!.source.at(step, true)))
      .then(states => ({of: run!.details, states, plain: [at!, before!]}), () => undefined);
  });
  $effect(() => {
    void [focus.at, focus.before];
    if (!isProgram) void load();
  });

  const nodeIn = ({nodes}: At, name: string) => nodes.find(({node}) => node === name)!;
  const earlierOf = (name: string) => (name === focus.run!.nodeOf(focus.step) && focus.beforeHandler) || focus.before!;

  // A timer's row counts down, and is not marked as changed. U+FDD0 keeps its text unquoted.
  function programStates(now: NodeAt, before: NodeAt): Server['states'] {
    const timers = groupBy(now.timers, ({timer}) => timer).sort(([a], [b]) => a.localeCompare(b)).map(([name, all]) => {
      const left = Math.max(0, Math.min(...all.map(({due_ns}) => due_ns)) - focus.time);
      return [`timer ${name}`, `\ufdd0in ${Math.ceil(left / 1e6)} ms${all.length > 1 ? ` (+${all.length - 1})` : ''}`];
    });
    return [now, before, now].map(({state}) => ({...Object.fromEntries(timers), ...programState(state), '(timers)': undefined}));
  }
  function protocolStates(name: string): Server['states'] {
    const current = [focus.at!, earlierOf(name)], {states, plain} = named?.of === focus.run!.details ? named : {states: current, plain: current};
    const read = (at: At, numbers = at) => readableState(explorer.family, nodeIn(numbers, name), nodeIn(at, name).state, showsAll);
    const now = read(states[0], plain[0]), start = explorer.details.stateAt(0);
    return [now, read(states[1], plain[1]) ?? now, (start && read(start)) ?? now];
  }
  // Of many servers, the page of columns that holds the selected one.
  const first = $derived(Math.floor(Math.max(0, explorer.shown.indexOf(explorer.subject)) / kMostColumns) * kMostColumns);
  const columns = $derived(explorer.shown.slice(first, first + kMostColumns).map(name => {
    const now = nodeIn(focus.at!, name);
    const problem = isProgram && (now.state as Fields | null)?.variables; // a string says why the server has none
    return {
      name: inGroup(name), up: now.up, remark: now.byzantine && now.up ? 'Byzantine' : undefined,
      states: isProgram ? programStates(now, nodeIn(earlierOf(name), name)) : protocolStates(name),
      problem: typeof problem === 'string' ? problem : undefined,
    };
  }));
  const known = $derived(columns.filter(({states, problem}) => states[0] !== null && !problem));
  const table = $derived(tableHtml(known, {leading, isProgram, showsAll, longest: kRowLength / known.length}));
  const statements = $derived(explorer.family.stateFields ? focus.at!.truth.filter(({is}) => is !== 'role').slice(-kMostStatements) : []);
</script>

<div class="all">
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- tableHtml escapes all text -->
  {@html table}
  {#each columns as {name, problem} (name)}{#if problem}<p>{name}: {problem}</p>{/if}{/each}
  {#if table}<button class="tool" aria-pressed={showsAll} onclick={() => (showsAll = !showsAll)}>All items and whole values</button>
  {:else}<p>The servers show no state.</p>{/if}
  {#if statements.length}
    <h2>True at this step</h2>
    {#each statements as {node, text}, i (i)}<p>{node ? `${node}: ` : ''}{text}</p>{/each}
  {/if}
</div>

<style>
  .all { flex: none; container-type: inline-size; font-size: 16px; }
  .all :global(table) { font-size: clamp(14px, 2.7cqw, 18px); line-height: 1.25; }
  .all :global(thead th) { top: -6px; }
  .all :global(thead th:first-child) { width: 26%; }
  button { margin-top: 4px; font-size: 14px; }
  h2 { margin-top: 10px; font-size: 14px; }
  p { color: var(--ink-2); }
</style>
