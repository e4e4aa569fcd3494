<!-- A message in flight. A lost one ends in a red cross. -->
<script lang="ts">
  import {type Ring, way} from '../../draw/cluster/layout';
  import {kSmall} from '../../draw/shapes';
  import type {MessageLook} from '../../model/family';
  import {kLostAt} from '../../model/flights';
  import Mark from '../Mark.svelte';
  import {toneVar} from '../theme.svelte';
  import {asButton} from './button';

  interface Props {
    ring: Ring;
    from: string;
    to: string;
    share: number; // of its way, 0 to 1
    place: number; // among those that fly together
    lost: boolean;
    held?: boolean;
    deviation?: string;
    type?: string;
    still?: boolean; // a playground's clock stands, so the keyboard can reach it
    look: MessageLook;
    tone: number;
    chosen: boolean;
    choose: () => void;
  }
  const {ring, from, to, share, place, lost, held, deviation, type = 'Message', still, look, tone, chosen, choose}: Props = $props();

  const kApart = 32; // pixels
  const path = $derived(way(ring, from, to, kSmall.has(look.shape) ? 9 : 17));
  const gone = $derived(lost && share >= kLostAt);
  const at = $derived.by(() => {
    const apart = path ? (kApart * place) / Math.max(1, Math.hypot(path.x1 - path.x0, path.y1 - path.y0)) : 0;
    const p = Math.max(0, Math.min(1, share + apart));
    return path && {x: path.x0 + (path.x1 - path.x0) * p, y: path.y0 + (path.y1 - path.y0) * p};
  });
  const colour = $derived(toneVar(look.tone ?? tone));
</script>

{#if path && at}
  <path
    d="M{path.x0.toFixed(1)} {path.y0.toFixed(1)}L{at.x.toFixed(1)} {at.y.toFixed(1)}"
    stroke={colour}
    stroke-width="2"
    opacity={gone ? 0.25 : look.loud ? 0.6 : 0.35}
  />
  <g>
    <title>{type}: {look.says}</title>
    <!-- It may have moved on before a mouse button is released. -->
    <g
      class="message"
      data-message
      transform="translate({at.x.toFixed(1)} {at.y.toFixed(1)})"
      {...asButton(`${type} from ${from} to ${to}${look.text?.match(/\w/) ? `, marked ${look.text}` : ''}${deviation ? `, ${deviation}` : ''}${held ? ', held' : lost ? ', lost' : ''}`, chosen, choose)}
      role="button"
      tabindex={still ? 0 : -1}
      onpointerdown={event => event.pointerType === 'mouse' && choose()}
    >
      {#if held}<circle class="held" r="22" />{#if !place}<text y="-27">held</text>{/if}{/if}
      {#if deviation}<circle class="lie" r="23" /><text y="40">{deviation}</text>{/if}
      <circle r="18" fill={chosen ? 'var(--sunken)' : 'transparent'} stroke={chosen ? 'var(--ink)' : 'none'} stroke-width="1.5" />
      <Mark shape={gone ? 'lost' : look.shape} tone={colour} text={gone ? undefined : look.text} scale={ring.radius < 28 ? 1 : 1.35} />
    </g>
  </g>
{/if}

<style>
  .message { cursor: pointer; }
  .message:focus:not(:focus-visible) { outline: none; }
  path { pointer-events: none; }
  .lie { fill: none; stroke: var(--fault); stroke-width: 2; }
  .held { fill: var(--bg); stroke: var(--fault); stroke-dasharray: 3 3; }
  text { font-size: 16px; font-weight: 600; text-anchor: middle; fill: var(--fault); paint-order: stroke; stroke: var(--bg); stroke-width: 3; }
</style>
