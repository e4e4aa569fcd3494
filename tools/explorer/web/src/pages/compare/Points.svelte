<!-- A history whose linearization points the reader moves. Each point is a slider as long as its call. -->
<script lang="ts">
  import {toneVar} from '../../ui/theme.svelte';
  import {type ComparisonProps, oneOf} from './comparisons';
  import {execute, kHistories, solve, within} from './points';

  const {state: parameters, set}: ComparisonProps = $props();
  const kNames = kHistories.map((_, i) => `${i + 1}`);

  const name = $derived(oneOf(parameters, 'history', kNames)), calls = $derived(kHistories[Number(name) - 1]);
  const points = $derived(calls.map((call, i) => within(call, parseFloat(parameters.get('points')?.split('-')[i] ?? ''))));
  const order = $derived(execute(calls, points));
  const misfit = $derived(order.find(({fits}) => !fits));
  const clients = $derived([...new Set(calls.map(({client}) => client))].sort());
  const values = $derived([{value: 0, from: 0}, ...order.filter(o => calls[o.call].kind === 'write').map(o => ({value: o.value, from: points[o.call]}))]);
  const solution = $derived(solve(calls));
  const reveal = () => set(solution ? {points: solution.join('-')} : {answer: '1'});
</script>

<h1>Place the linearization points</h1>
<p class="lead">
  The register x starts at 0. Each operation takes effect at one point between its invocation and its response. Drag the points, or use
  the arrow keys, until every read returns the value that x has at its point.
</p>
<div class="controls">
  <div role="group" aria-label="History">
    History
    {#each kNames as one (one)}
      <button class="tool" aria-pressed={one === name} onclick={() => set({history: one, points: undefined, answer: undefined})}>{one}</button>
    {/each}
  </div>
  <div><button class="act" onclick={reveal}>Show the answer</button></div>
</div>
<div class="lane values">
  <b>x</b>
  <div>
    {#each values as {value, from}, i (i)}
      <span style:left="{from}%" style:width="{(values[i + 1]?.from ?? 100) - from}%" style:--c={toneVar(value)}>{value}</span>
    {/each}
  </div>
</div>
{#each clients as client (client)}
  <div class="lane">
    <b>c{client}</b>
    <div>
      {#each calls as call, i (call)}
        {#if call.client === client}
          {const place = $derived(order.findIndex(o => o.call === i))}
          <label class={[call.kind, {misfit: !order[place].fits}]} style:left="{call.start}%" style:width="{call.end - call.start}%" style:--c={toneVar(call.value)}>
            <span><span class="sr">c{client}:</span> {call.kind} {call.value}</span>
            <input type="range" min={call.start} max={call.end} value={points[i]} aria-valuetext="place {place + 1} in the order"
              oninput={e => set({points: points.with(i, (e.currentTarget.valueAsNumber = within(call, e.currentTarget.valueAsNumber))).join('-')})} />
            <i style:left="{(100 * (points[i] - call.start)) / (call.end - call.start)}%" aria-hidden="true">{place + 1}</i>
          </label>
        {/if}
      {/each}
    </div>
  </div>
{/each}
<div role="status">
  {#if misfit}
    <p class="bad">c{calls[misfit.call].client} reads {calls[misfit.call].value}, but x is {misfit.value} at its point.</p>
  {:else}<p class="good">Every read fits, so the history is linearizable.</p>{/if}
  {#if !solution && parameters.has('answer')}
    <p>The history is not linearizable: no placement of the points fits every read.</p>
  {/if}
</div>

<style>
  .lane { display: grid; grid-template-columns: 32px minmax(0, 1fr); align-items: end; height: clamp(64px, 10vh, 96px); }
  .lane b { line-height: 34px; }
  .lane div { position: relative; height: 34px; background: linear-gradient(var(--line) 0 0) center / 100% 1px no-repeat; }
  .values { height: 48px; }
  .values span { position: absolute; height: 100%; overflow: hidden; background: var(--c); color: var(--on-tone); border-right: 2px solid var(--bg); border-radius: 6px; text-align: center; font-weight: 700; line-height: 34px; }
  label { position: absolute; height: 100%; border-radius: 8px; box-shadow: inset 0 0 0 2px var(--c); background: color-mix(in srgb, var(--c) 14%, var(--bg)); }
  .write { background: var(--c); }
  .misfit { outline: 2px solid var(--fault); outline-offset: 2px; }
  label > span { position: absolute; bottom: 38px; font-weight: 600; white-space: nowrap; }
  .misfit > span { color: var(--fault); }
  input { position: absolute; left: -8px; width: calc(100% + 16px); height: 100%; opacity: 0; cursor: ew-resize; touch-action: pan-y; }
  i { position: absolute; top: 5px; width: 24px; height: 24px; margin-left: -12px; border-radius: 12px; border: 2px solid var(--bg); background: var(--ink); color: var(--bg); font: 700 12px/20px var(--font); text-align: center; pointer-events: none; }
  input:focus-visible + i { outline: 2px solid var(--ink); outline-offset: 1px; }
  [role='status'] { margin-top: 24px; font-size: 16px; line-height: 24px; }
  .good, .bad { font-weight: 600; }
  .good { color: var(--good); }
</style>
