<!-- From what the partitions of the job at hand are made. A click on one shows what would have to be made
     again if it were lost now, and why so little. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Part} from '../jobs/attempts';
  import Rows from '../jobs/Rows.svelte';
  import {factsUntil} from '../picture/facts';
  import {againIfLost, lineageAt} from './lineage';
  import {observed, programOf} from './program';
  import {tellPart} from './tell';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;

  const facts = $derived(factsUntil(focus.run!, focus.step)), recorded = $derived(programOf(facts, Infinity));
  const program = $derived(observed(recorded, focus.time, focus.at!.nodes));
  const rows = $derived(lineageAt(program, focus.time));
  let asked = $state<{row: number; title: string; task: number}>();
  const picked = $derived(asked && rows[asked.row]?.title === asked.title ? rows[asked.row].parts[asked.task] : undefined);
  const marked = $derived(picked && againIfLost(rows, picked));

  function pick(part: Part): void {
    const row = rows.findIndex(({parts}) => parts.includes(part));
    asked = part === picked ? undefined : {row, title: rows[row].title, task: part.task};
  }
</script>

<div>
  <Rows {rows} {marked} {pick} input={focus.run!.opened.input} />
  <p aria-live="polite">{picked ? tellPart(rows, picked, marked!) : rows.length ? 'Select a partition to see its lineage.' : ''}</p>
</div>

<style>
  div { flex: 1; min-width: 0; display: flex; flex-direction: column; }
  p { font-size: 16px; color: var(--ink-2); padding-bottom: 4px; }
</style>
