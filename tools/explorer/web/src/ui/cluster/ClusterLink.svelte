<!-- The link between two servers. If only one direction is cut, a blocked arrow shows which. -->
<script lang="ts">
  import type {Ring} from '../../draw/cluster/layout';
  import {asButton} from './button';

  interface Props {
    ring: Ring;
    a: string;
    b: string;
    forth: boolean; // it is cut from a to b
    back: boolean;
    chosen: boolean;
    choose?: () => void;
  }
  const {ring, a, b, forth, back, chosen, choose}: Props = $props();
  const [from, to] = $derived(back && !forth ? [b, a] : [a, b]);
  const p = $derived(ring.places.get(from)!), q = $derived(ring.places.get(to)!);
  const half = $derived(Math.hypot(q.x - p.x, q.y - p.y) / 2), reach = $derived(Math.max(1, half - ring.radius));
  const label = $derived(`Link between ${a} and ${b}${forth && back ? ', cut' : forth || back ? `, cut from ${from} to ${to}` : ''}`);
</script>

<g
  class={['link', {broken: forth || back, chosen}]}
  transform="translate({(p.x + q.x) / 2} {(p.y + q.y) / 2}) rotate({(Math.atan2(q.y - p.y, q.x - p.x) * 180) / Math.PI})"
  {...choose && {...asButton(label, chosen, choose), tabindex: -1 /* a server's menu leads here */}}
>
  {#if choose}<rect x={-reach} y="-12" width={2 * reach} height="24" />{/if}
  <path class="line" d="M{-reach} 0H{reach}" />
  {#if forth !== back}<path class="arrow" d="M-12 0H6M0 -5L6 0L0 5M11 -7V7" />{/if}
</g>

<style>
  .link, .link:focus-visible { outline: none; }
  rect { fill: transparent; cursor: pointer; }
  path { fill: none; stroke-linecap: round; pointer-events: none; }
  .line { stroke: var(--link, var(--line)); }
  .link:is(:hover, :focus-visible, .chosen) .line { stroke-width: 4; --link: var(--arc); }
  .broken .line { stroke: var(--fault); stroke-width: 1.5; stroke-dasharray: 2 7; opacity: 0.7; }
  .arrow { stroke: var(--fault); stroke-width: 2; }
</style>
