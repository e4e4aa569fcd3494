<!-- From what the partitions of the job at hand are made. A click on one shows what would have to be made
     again if it were lost now, and why so little. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import type {Part} from '../jobs/attempts';
  import Rows from '../jobs/Rows.svelte';
  import {factsUntil} from '../picture/facts';
  import {againIfLost, lineageAt} from './lineage';
  import {programOf} from './program';
  import {tellPart} from './tell';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;

  const facts = $derived(factsUntil(focus.run!, focus.step)), program = $derived(programOf(facts, Infinity));
  const rows = $derived(lineageAt(program, focus.time));
  let asked = $state<{row: number; title: string; task: number}>();
  const picked = $derived(asked && rows[asked.row]?.title === asked.title ? rows[asked.row].parts[asked.task] : undefined);
  const marked = $derived(picked && againIfLost(rows, picked));

  function pick(part: Part): void {
    const row = rows.findIndex(({parts}) => parts.includes(part));
    asked = part === picked ? undefined : {row, title: rows[row].title, task: part.task};
  }
</script>

<Rows {rows} {marked} {pick} input={focus.run!.opened.input} />
<p aria-live="polite">{picked ? tellPart(rows, picked, marked!) : rows.length ? 'Select a partition to see its lineage.' : ''}</p>

<style>
  p { font-size: 13px; line-height: 19px; color: var(--ink-2); padding: 0 12px 4px 0; }
</style>
