<!-- What each part of a MapReduce job is made from: a block for each map task, and all map tasks for each
     reduce task. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {factsUntil} from '../picture/facts';
  import {jobOf, partsAt, roundAt, toneOf} from './jobs';
  import Rows, {type Row} from './Rows.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;

  const facts = $derived(factsUntil(focus.run!, focus.step)), job = $derived(jobOf(facts, Infinity));
  const round = $derived(roundAt(job, focus.time));
  const maps = $derived(partsAt(job, round, 'map', focus.time, focus.at!.nodes));
  const rows = $derived<Row[]>([
    {title: 'Input', about: 'replicated', tone: 0, from: [],
      parts: maps.map(({task}) => ({task, is: 'done', again: false, where: ''}))},
    {title: 'Map', about: 'one per split', tone: toneOf(round, 'map'), parts: maps, from: [{row: 0, wide: false}]},
    {title: 'Reduce', about: 'after shuffle', tone: toneOf(round, 'reduce'), parts: partsAt(job, round, 'reduce', focus.time, focus.at!.nodes),
      from: [{row: 1, wide: true}]},
  ]);
</script>

<Rows {rows} input={round ? [] : focus.run!.opened.input} />
