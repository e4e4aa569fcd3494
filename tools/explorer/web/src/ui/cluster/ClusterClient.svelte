<!-- One client, with its latest request and the result beside it. Its menu has all of a text that is cut. -->
<script lang="ts">
  import type {NodeControls} from '../../core/play_protocol';
  import type {NodeRequest} from '../../core/protocol';
  import type {Size} from '../../draw/cluster/labels';
  import type {Place} from '../../draw/cluster/layout';
  import type {RequestWords} from '../../model/replies';
  import {asButton} from './button';

  interface Props {
    name: string;
    place: Place;
    size: Size;
    controls?: NodeControls;
    isService?: boolean;
    latest?: NodeRequest;
    words?: RequestWords; // of `latest`
    chosen: boolean;
    choose: () => void;
  }
  const {name, place, size, controls, isService, latest, words, chosen, choose}: Props = $props();
  const kLetter = 10.5; // the usual width of a large character
  const kThreeLines = 60; // the height of three lines of a long text

  const {x, y, label} = $derived(place);
  const waits = $derived(!!controls?.busy_with || (!!latest && latest.result === undefined));
  const {request, result, source, waiting}: Partial<RequestWords> = $derived(words ?? {});
  const isLong = $derived(!!label && kLetter * Math.max(request?.length ?? 0, `→ ${result}${source}`.length) > label.width);
  const needsThreeLines = $derived(!!label && label.height < kThreeLines && kLetter * `${request} → ${result ?? waiting}${source}`.length > 3 * label.width);
  const lineHeight = $derived(needsThreeLines ? 16 : isLong ? 20 : 22);
</script>

<g role="listitem">
  <g
    class="client"
    transform="translate({x.toFixed(1)} {y.toFixed(1)})"
    {...asButton(`${name}, ${controls?.busy_with ?? (controls?.operator ? 'operator' : 'idle')}`, chosen, choose)}
  >
    <rect class={{waits, chosen}} x={-size.width / 2} y={-size.height / 2} {...size} rx="8" />
    <text text-anchor="middle" y="7">{name}</text>
  </g>
  {#if label}
    <foreignObject x={label.x} y={label.y} width={label.width} height={label.height}>
      <div class={[label.side, {long: isLong, tight: needsThreeLines}]} style:line-height="{lineHeight}px">
        <p style:--lines={Math.max(1, Math.floor(label.height / lineHeight))}>
          {#if !latest}<span class="quiet">{controls?.operator ? 'Operator' : isService ? 'Service' : 'Client'}</span>
          {:else}
            <span>{request}</span>
            {#if latest.result === undefined}<span class="quiet">{waiting}</span>
            {:else}<span class={['result', {failed: !latest.ok}]}>→ <strong>{result}</strong>{source}</span>{/if}
          {/if}
        </p>
      </div>
    </foreignObject>
  {/if}
</g>

<style>
  .client { cursor: pointer; }
  rect { fill: var(--bg); stroke: var(--arc); stroke-width: 2; }
  .client:hover rect, .chosen { fill: var(--sunken); }
  .waits { stroke: var(--ink); stroke-width: 3; }
  text { font-size: 20px; font-weight: 640; fill: var(--ink); }
  div { height: 100%; display: grid; align-content: safe center; font-size: 18px; }
  p { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: var(--lines); line-clamp: var(--lines); overflow: hidden; }
  .long { font-size: 16px; overflow-wrap: anywhere; }
  .tight { font-size: 14px; }
  .left { text-align: right; }
  div:not(.long) span { display: inline-block; }
  .quiet, .result { color: var(--ink-2); }
  span + .quiet::before { content: '→ '; }
  strong { color: var(--ink); font-weight: 700; }
  .failed strong { color: var(--fault); }
</style>
