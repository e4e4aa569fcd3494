<!-- Who is on the ring, and since when. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {toneName} from '../../draw/palette';
  import {toneOf} from '../paxos/ballots';
  import {drawBar} from '../picture/bars';
  import {factsOf} from '../picture/facts';
  import TimePicture from '../picture/TimePicture.svelte';
  import {staysOf} from './placing';

  const {explorer}: {explorer: Explorer} = $props();
  const {run} = $derived(explorer.focus);
  const stays = $derived(staysOf(factsOf(run!)));
  const rows = $derived(explorer.shown);
  const kBefore = 0.08; // of the whole, so that one sees who is there at the start
</script>

<TimePicture
  {explorer}
  {rows}
  row={Math.max(14, Math.min(24, 130 / rows.length))}
  from={-kBefore * explorer.focus.axis.length}
  to={explorer.focus.axis.length}
  says="Ring membership over time."
  draw={(pen, {palette}, at) => {
    for (const {node, start, end = run!.end} of stays)
      drawBar(pen, palette, at.left, {x0: start ? at.x(start) : at.left, x1: at.x(end), y: at.y(node)!, look: 'full',
        tone: palette[toneName(toneOf(node))], texts: at.row > 20 ? ['on the ring'] : [], half: Math.min(8, at.row * 0.36)});
  }}
  names={(pen, {palette}, at) => {
    for (const name of rows) pen.text(name, 4, at.y(name)!, {size: Math.min(13.5, at.row * 0.8), weight: 620}, {fill: palette.ink});
  }}
/>
