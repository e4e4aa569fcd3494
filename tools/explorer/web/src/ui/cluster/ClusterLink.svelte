<!-- The link between two servers. A cross marks a cut link, and a blocked arrow one that is cut in one direction. -->
<script lang="ts">
  import type {Ring} from '../../draw/cluster/layout';
  import {asButton} from './button';

  interface Props {
    ring: Ring;
    a: string;
    b: string;
    forth: boolean; // it is cut from a to b
    back: boolean;
    walled: boolean; // the wall of a partition crosses it
    chosen: boolean;
    choose?: () => void;
  }
  const {ring, a, b, forth, back, walled, chosen, choose}: Props = $props();
  const [from, to] = $derived(back && !forth ? [b, a] : [a, b]);
  const p = $derived(ring.places.get(from)!), q = $derived(ring.places.get(to)!);
  const half = $derived(Math.hypot(q.x - p.x, q.y - p.y) / 2), reach = $derived(Math.max(1, half - ring.radius));
  const label = $derived(`Link between ${a} and ${b}${forth && back ? ', cut' : forth || back ? `, cut from ${from} to ${to}` : ''}`);
</script>

<g
  class={['link', {broken: forth || back, walled, chosen}]}
  transform="translate({(p.x + q.x) / 2} {(p.y + q.y) / 2}) rotate({(Math.atan2(q.y - p.y, q.x - p.x) * 180) / Math.PI})"
  {...choose && {...asButton(label, chosen, choose), tabindex: -1 /* a server's menu leads here */}}
>
  {#if choose}<rect x={-reach} y="-12" width={2 * reach} height="24" />{/if}
  <path class="line" d="M{-reach} 0H{reach}" />
  {#if forth !== back}<path class="mark" d="M-18 0H8M0 -8L8 0L0 8M15 -11V11" />
  {:else if forth && !walled}<path class="mark" d="M-9 -9L9 9M9 -9L-9 9" />{/if}
</g>

<style>
  .link, .link:focus-visible { outline: none; }
  rect { fill: transparent; cursor: pointer; }
  path { fill: none; stroke-linecap: round; pointer-events: none; }
  .line { stroke: var(--link, var(--line)); stroke-width: 1.5; }
  .link:is(:hover, :focus-visible, .chosen) .line { stroke-width: 4; --link: var(--arc); }
  .broken .line { stroke: var(--fault); stroke-width: 2.5; stroke-dasharray: 3 8; }
  .walled:not(:hover, :focus-visible, .chosen) .line { stroke-width: 1.5; opacity: 0.25; }
  .mark { stroke: var(--fault); stroke-width: 4; }
</style>
