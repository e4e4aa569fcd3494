<!-- The map over time: a row for each key, in the colour of the group that serves it; a dot is a write. So
     one sees where the heat is, and that a move takes it along. -->
<script lang="ts">
  import type {Pen} from '../../draw/pen';
  import {keyName} from '../../model/key_names';
  import type {Layout, Scene} from '../../draw/timeline/scene';
  import type {Explorer} from '../../model/explorer.svelte';
  import {toneVar} from '../../ui/theme.svelte';
  import {toneName} from '../../draw/palette';
  import {toneOf} from '../paxos/ballots';
  import TimePicture from '../picture/TimePicture.svelte';
  import {shardsIn} from './known';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kHeight = 208, kMostRows = 24, kLeastMove = 3, kChanges = 20; // pixels, but for the rows

  const shards = $derived(shardsIn(focus.run!));
  const each = $derived(Math.ceil(shards.keys.length / kMostRows)); // keys in a row
  const rows = $derived(shards.keys.flatMap((_, key) => (key % each ? [] : [`k${key}`])));
  const hasServed = (name: string) => shards.keys.flat().some(({owner, start}) => owner === name && start <= focus.time);
  const owners = $derived(explorer.hidden ? shards.owners.filter(hasServed) : shards.owners);
  const rowOf = (key: number) => `k${key - (key % each)}`;

  function draw(pen: Pen, scene: Scene, at: Layout) {
    const {palette} = scene, half = at.row / 2;
    for (const name of rows)
      for (const {owner, start, end} of shards.keys[Number(name.slice(1))]) {
        const x = at.x(start), width = Math.max(owner ? 0 : kLeastMove, at.x(end) - x);
        pen.box(x, at.y(name)! - half, width, at.row + 0.5, 0, owner
          ? {fill: palette[toneName(toneOf(owner))], alpha: 0.34} : {fill: palette['ink-3']});
      }
    for (const {key, time, owner} of shards.writes)
      pen.dot(at.x(time), at.y(rowOf(key))!, Math.min(2.6, half - 1), {fill: palette[toneName(toneOf(owner))]});
    let free = at.left;
    for (const {time, says} of shards.changes) {
      const x = at.x(time), text = pen.measure(says, {size: 12});
      pen.lines([x, 24, x, scene.height], {stroke: palette['ink-3'], dash: [2, 3], alpha: 0.7});
      if (x < free || x + text + 4 > at.right) continue;
      pen.text(says, x + 3, 33, {size: 12}, {fill: palette['ink-2']});
      free = x + text + kChanges;
    }
  }
  function names(pen: Pen, {palette}: Scene, at: Layout) {
    const skip = Math.ceil(14 / at.row);
    for (const [i, name] of rows.entries())
      if (i % skip === 0) pen.text(keyName(name.slice(1)), at.left - 10, at.y(name)!, {size: 12, align: 'right'}, {fill: palette['ink-2']});
  }
</script>

<TimePicture
  {explorer}
  {rows}
  row={Math.max(9, Math.min(34, kHeight / rows.length))}
  axis={focus.run!.honest}
  from={0}
  to={Math.min(focus.run!.honest.length, (explorer.hidden && focus.time * 1.15) || Infinity)}
  says="The replica group that serves each key over time."
  {draw}
  {names}
/>
<p>
  {#each owners as owner (owner)}<span><i style:background={toneVar(toneOf(owner))}></i>{owner}</span>{/each}
  <span><i class="move"></i>migrating</span><span><i class="write"></i>write</span>
</p>

<style>
  p { display: flex; flex-wrap: wrap; gap: 4px 16px; font-size: 14px; line-height: 18px; color: var(--ink-2); margin-top: 6px; }
  span { display: inline-flex; gap: 6px; align-items: center; }
  i { width: 14px; height: 11px; border-radius: 2px; }
  .move { background: var(--ink-3); }
  .write { width: 5px; height: 5px; border-radius: 50%; background: var(--ink-2); }
</style>
