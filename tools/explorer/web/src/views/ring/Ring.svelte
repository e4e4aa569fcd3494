<!-- The ring: an arc is what a server owns, a short stroke a key that stays, a long one a key that has
     moved, in the colour of its new owner. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {list} from '../../model/changes';
  import {toneVar} from '../../ui/theme.svelte';
  import {toneOf} from '../paxos/ballots';
  import {factsOf} from '../picture/facts';
  import {arcsOf, Rings} from './ring';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kRadius = 150, kWide = 13, kShort = 9, kLong = 27;

  const rings = $derived(new Rings(factsOf(focus.run!)));
  const ring = $derived(rings.at(focus.time));
  const arcs = $derived(ring?.tokens.length ? arcsOf(ring.tokens) : []);

  const point = (at: number, r: number) =>
    `${(Math.sin(at * 2 * Math.PI) * r).toFixed(1)} ${(-Math.cos(at * 2 * Math.PI) * r).toFixed(1)}`;
  const stroke = (at: number, from: number, to: number) => `M${point(at, from)}L${point(at, to)}`;
  const arc = (from: number, to: number) =>
    `M${point(from, kRadius)}A${kRadius} ${kRadius} 0 ${to - from > 0.5 ? 1 : 0} 1 ${point(to, kRadius)}`;
  const place = (at: number, r: number) => ({x: Math.sin(at * 2 * Math.PI) * r, y: -Math.cos(at * 2 * Math.PI) * r});

  // Names stand at the longest arcs, and none in another's way.
  const names = $derived.by(() => {
    const taken: {x: number; y: number}[] = [];
    return [...arcs].sort((a, b) => b.to - b.from - (a.to - a.from)).flatMap(({node, from, to}) => {
      const at = place((from + to) / 2, kRadius - 27);
      if (taken.some(t => Math.hypot(t.x - at.x, t.y - at.y) < 26)) return [];
      taken.push(at);
      return [{node, ...at}];
    });
  });
  const change = $derived(ring && [
    ring.joined.length ? `${list(ring.joined)} joined` : '', ring.left.length ? `${list(ring.left)} left` : '',
  ].filter(Boolean).join(', '));
</script>

<div class="ring">
  <svg viewBox="-190 -190 380 380" role="img" aria-label="Hash ring. {ring?.moved ?? 0} of {ring?.keys.length ?? 0} keys have moved.">
    <circle r={kRadius} fill="none" stroke="var(--sunken)" stroke-width={kWide} />
    {#each arcs as {node, from, to} (`${node}${from}`)}
      {const fresh = $derived(ring!.joined.includes(node))}
      <path d={arc(from, to)} fill="none" stroke={toneVar(toneOf(node))} stroke-width={kWide} opacity={fresh ? 1 : 0.5} />
    {/each}
    <path d={ring?.tokens.map(t => stroke(t.at, kRadius - 9, kRadius + 9)).join('') ?? ''} stroke="var(--ink)" stroke-width="1.2" />
    {#each ring?.keys ?? [] as {key, at, owner, before} (key)}
      <path
        d={stroke(at, kRadius + 12, kRadius + 12 + (before ? kLong : kShort))}
        stroke={toneVar(toneOf(owner))}
        stroke-width={before ? 2.6 : 1.8}
        opacity={before ? 1 : 0.75}
      >
        <title>k{key}: {before ? `moved from ${before} to ${owner}` : `stays on ${owner}`}</title>
      </path>
    {/each}
    {#each names as {node, x, y} (`${node}${x}`)}
      <text {x} y={y + 4} text-anchor="middle" font-size="12.5" font-weight="620" fill={toneVar(toneOf(node))}>{node}</text>
    {/each}
    <text y="0" text-anchor="middle" font-size="42" font-weight="600" fill="var(--ink)">{ring?.moved ?? 0}</text>
    <text y="22" text-anchor="middle" font-size="13" fill="var(--ink-2)">of {ring?.keys.length ?? 0} keys moved</text>
    {#if change}<text y="40" text-anchor="middle" font-size="12" fill="var(--ink-2)">after {change}</text>{/if}
  </svg>
  <p>
    <span><i class="arc"></i>a server’s range</span><span><i class="token"></i>token</span>
    <span><i class="short"></i>unmoved key</span><span><i class="long"></i>moved key</span>
  </p>
</div>

<style>
  .ring { flex: 1; min-height: 0; display: flex; flex-direction: column; }
  svg { flex: 1; width: 100%; min-height: 0; display: block; }
  p { display: flex; flex-wrap: wrap; gap: 4px 16px; font-size: 12px; line-height: 16px; color: var(--ink-2); padding: 8px 0; }
  span { display: inline-flex; align-items: center; gap: 7px; white-space: nowrap; }
  i { background: var(--ink-2); width: 2px; height: 7px; }
  .arc { width: 18px; height: 7px; opacity: 0.5; }
  .token { height: 13px; width: 1.5px; background: var(--ink); }
  .long { height: 15px; width: 3px; }
  @media (max-width: 719px) { p { padding: 8px var(--gap); } }
</style>
