<!-- What each part of a MapReduce job is made from: a block for each map task, and all map tasks for each
     reduce task. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {factsUntil} from '../picture/facts';
  import {asObserved} from './attempts';
  import {jobOf, partsAt, roundAt, toneOf, workOf} from './jobs';
  import Rows, {type Row} from './Rows.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;

  const facts = $derived(factsUntil(focus.run!, focus.step)), recorded = $derived(jobOf(facts, Infinity));
  const job = $derived(asObserved(recorded, focus.time, focus.at!.nodes, workOf));
  const round = $derived(roundAt(job, focus.time));
  const maps = $derived(partsAt(job, round, 'map', focus.time, focus.at!.nodes));
  const rows = $derived<Row[]>([
    {title: 'Input', about: 'replicated', tone: 0, from: [],
      parts: maps.map(({task}) => ({task, is: 'done', again: false, where: ''}))},
    {title: 'Map', about: '', unit: 'map', tone: toneOf(round, 'map'), parts: maps, from: [{row: 0, wide: false}]},
    {title: 'Reduce', about: '', unit: 'reduce', tone: toneOf(round, 'reduce'), parts: partsAt(job, round, 'reduce', focus.time, focus.at!.nodes),
      from: [{row: 1, wide: true}]},
  ]);
</script>

<Rows {rows} input={round ? [] : focus.run!.opened.input} />
