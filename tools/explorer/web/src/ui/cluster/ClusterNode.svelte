<!-- One server: its role by shape and by word, its timer as an arc that runs out. Spaces between its words
     are for whoever has them read out or speaks them: "n1 Leader". -->
<script lang="ts">
  import {arc, kLine, type Place} from '../../draw/cluster/layout';
  import {inGroup} from '../../model/changes';
  import type {NodeLook, StateField} from '../../model/family';
  import {differ} from '../../model/family';
  import {toneVar} from '../theme.svelte';
  import {asButton} from './button';

  interface Props {
    name: string;
    place: Place;
    radius: number;
    look: NodeLook | null;
    before?: StateField[]; // its fields before this step
    up: boolean;
    stopped: boolean; // for the liveness phase
    paused: boolean;
    byzantine?: boolean;
    cut: boolean;
    slow?: boolean;
    patience: number | null; // share that is left of its timer
    chosen: boolean;
    choose: () => void;
  }
  const {name, place, radius: r, look, before, up, stopped, paused, byzantine, cut, slow, patience, chosen, choose}: Props = $props();

  const tone = $derived(toneVar(look?.tone ?? 0));
  const full = $derived(up && look?.shape === 'full');
  const role = $derived(!up ? (stopped ? 'Stopped' : 'Crashed') : paused ? 'Paused' : (look?.role ?? ''));
  const note = $derived(!up && stopped ? 'liveness check' : byzantine ? 'Byzantine' : cut ? 'isolated' : slow && up ? 'slow' : up ? look?.note : undefined);
  const isFaulty = $derived(!up || paused);
  const kLetter = 8.4, kRoleLetter = 10.5; // the usual widths of a character
  const clip = (text: string, most: number) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);
  const inside = $derived(up && r > 24 ? look?.label : undefined);
  const big = $derived(r >= 36);

  const transform = $derived(`translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})`);
  const {label} = $derived(place);
  const lines = $derived(label ? label.height / kLine : 0), letters = $derived(label ? Math.floor(label.width / kLetter) : 0);
  const heads = $derived(Math.min(lines, Number(!!role || !look?.fields) + Number(!!note))); // lines above the fields
  const fields = $derived((up && look?.fields?.slice(0, lines - heads)) || []);

  const condensed = (length: number, room: number) =>
    (length > room ? {textLength: Math.max(room, 0.72 * length), lengthAdjust: 'spacingAndGlyphs'} : {});
  // Returns the attributes of a line of the label, which keeps to the side that faces the server.
  function line(index: number, length = 0) {
    const {x, y, width, height, side} = label!, spare = height - kLine * (heads + fields.length);
    return {
      'text-anchor': {left: 'end', right: 'start', above: 'middle', below: 'middle'}[side],
      x: x - place.x + width * {left: 1, right: 0, above: 0.5, below: 0.5}[side],
      y: y - place.y + spare * {left: 0.5, right: 0.5, above: 1, below: 0}[side] + kLine * index + 15.5,
      ...condensed(length, width),
    };
  }
</script>

<g
  class="node"
  {...asButton([inGroup(name), inside, role, note].filter(Boolean).join(', '), chosen, choose)}
  {transform}
>
  <circle class={['halo', {chosen}]} r={r + 13} />
  {#if up && !full && r > 14}
    <circle r={r + 9} fill="none" stroke="var(--line)" stroke-width="3" />
    {#if patience !== null}
      <path
        d={arc(r + 9, Math.max(0.004, Math.min(1, patience)))}
        fill="none"
        stroke={patience < 0.3 ? 'var(--ink)' : 'var(--arc)'}
        stroke-width="3"
        stroke-linecap="round"
      />
    {/if}
  {/if}
  {#if full}<circle r={r + 6} fill="none" stroke={tone} stroke-width="3" />{/if}
  <circle
    {r}
    fill={!up ? 'var(--sunken)' : paused ? 'url(#hatch)' : full ? tone : 'var(--bg)'}
    stroke={up ? tone : 'var(--line-2)'}
    stroke-width={look?.shape === 'dashed' && up ? 4 : 3}
    stroke-dasharray={look?.shape === 'dashed' && up ? '9 6' : undefined}
  />
  {#if !up}
    {const end = $derived(0.8 * r)}
    <path class={['cross', {stopped}]} d="M{-end} {-end}L{end} {end}M{end} {-end}L{-end} {end}" stroke-width={r / 5} />
  {/if}
  {#if isFaulty && r > 14}<circle r={up ? r - 8 : 0.48 * r} fill={up ? 'var(--bg)' : 'var(--sunken)'} />{/if}
  {#if r > 14}
    {const ink = $derived(full && !paused ? 'var(--on-tone)' : up ? 'var(--ink)' : 'var(--ink-2)')}
    {const small = $derived(Math.min(1, 6.5 / inGroup(name).length))}
    <text text-anchor="middle" y={inside ? -2 : big ? 9 : 7} font-size={(big ? 26 : r > 20 ? 20 : 16) * small} font-weight="640" fill={ink}
      >{inGroup(name)}</text
    >{' '}
    {#if inside}
      <text
        text-anchor="middle"
        y={big ? 19 : 15}
        font-size="16"
        {...condensed(kLetter * inside.length, 1.55 * r)}
        fill={full && !paused ? 'var(--on-tone)' : 'var(--ink-2)'}>{inside}</text
      >{' '}
    {/if}
  {/if}
  {#if byzantine}
    <g transform="translate({0.75 * r} {-0.75 * r}) scale(1.4)">
      <path d="M0-12 12 0 0 12-12 0z" fill="var(--fault)" stroke="var(--bg)" stroke-width="2" />
      <path d="M0-5.5v7m0 2v2" stroke="var(--bg)" stroke-width="2" />
    </g>
  {/if}
  {#if label}
    <text {...line(0, kRoleLetter * role.length)} class="role-name" font-size="18" font-weight={full || isFaulty || look?.shape === 'dashed' ? 700 : 400}
      fill={isFaulty ? 'var(--fault)' : full ? tone : 'var(--ink)'}>{role}</text>{' '}
    {#if note && lines > 1}
      <text {...line(heads - 1, kLetter * note.length)} font-size="16" class={['note', {fault: byzantine || cut || slow}]}>{note}</text>
    {/if}
  {/if}
</g>
<!-- The fields are not part of the button's name. -->
{#each fields as field, i (field.key)}
  {const changed = $derived(differ(field, before?.find(old => old.key === field.key)))}
  {const text = $derived(clip(field.text, Math.floor((2 * letters) / 3)))}
  <text class={['field', {changed}]} {transform} {...line(heads + i)}>{clip(field.name, letters - text.length)} <tspan>{text}</tspan></text>
{/each}

<style>
  .node, .node:focus-visible { cursor: pointer; outline: none; }
  .node:focus-visible .halo { stroke: var(--ink); stroke-width: 2; }
  .cross { stroke: var(--fault); stroke-linecap: round; }
  .stopped { stroke: var(--arc); }
  .role-name, .note { paint-order: stroke; stroke: var(--bg); stroke-width: 6; stroke-linejoin: round; }
  .note { fill: var(--ink-2); }
  .fault { fill: var(--fault); font-weight: 700; }
  .field { font-size: 16px; fill: var(--ink-2); paint-order: stroke; stroke: var(--bg); stroke-width: 3; }
  .field tspan, .changed { fill: var(--ink); }
  .changed { font-weight: 700; text-decoration: underline; }
  .halo { fill: transparent; }
  .halo.chosen, .node:hover .halo { fill: var(--sunken); }
</style>
