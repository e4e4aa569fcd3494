<!-- All events of the run as a list, of which only what is seen is in the document. -->
<script lang="ts">
  import {kKinds, kNobody} from '../core/protocol';
  import {seconds} from '../model/changes';
  import type {Explorer} from '../model/explorer.svelte';
  import {filtered} from '../model/filter';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player} = explorer;
  const kRow = 26, kBeyond = 6; // pixels; rows around what is seen
  const kWait = 150; // ms after a key

  let asked = $state(''), events = $state.raw<Uint32Array>(new Uint32Array()), busy = $state(false);
  let list: HTMLElement;
  let top = $state(0), height = $state(0);

  $effect(() => {
    const run = focus.run!, text = asked;
    let current = true;
    const later = setTimeout(async () => {
      busy = true;
      for await (const found of filtered(run, text)) {
        if (!current) return;
        events = found;
      }
      busy = false;
    }, text ? kWait : 0);
    return () => {
      current = false;
      clearTimeout(later);
    };
  });

  const first = $derived(Math.max(0, Math.floor(top / kRow) - kBeyond));
  const seen = $derived(events.subarray(first, first + Math.ceil(height / kRow) + 2 * kBeyond));
  // The last listed event of this step, or before it.
  const here = $derived.by(() => {
    const last = focus.run!.stepEvent[focus.step + 1] - 1;
    let low = -1, high = events.length;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (events[middle] <= last) low = middle;
      else high = middle;
    }
    return low;
  });
  $effect(() => {
    const at = here * kRow;
    if (at < list.scrollTop || at > list.scrollTop + list.clientHeight - kRow)
      list.scrollTop = at - list.clientHeight / 2;
  });

  function text(event: number): string {
    const {columns, opened} = focus.run!, known = explorer.details.get(event);
    return known?.text ?? `${kKinds[columns.kind[event]]} ${opened.words[columns.what[event]] ?? ''}`;
  }
</script>

<div class="events">
  <div class="ask">
    <input type="search" aria-label="Filter" placeholder="node:n1  type:AppendEntries  kind:drop  term>=2  free text" bind:value={asked} />
    <span role="status">{events.length.toLocaleString('en')} {events.length === 1 ? 'event' : 'events'}{busy ? ' so far' : ''}</span>
  </div>
  <div class="list" bind:this={list} bind:clientHeight={height} onscroll={event => (top = event.currentTarget.scrollTop)}>
    <ol style:height="{events.length * kRow}px">
      {#each seen as event, i (event)}
        {const {time, step, node, kind} = focus.run!.columns}
        <li style:top="{(first + i) * kRow}px">
          <button
            class={{bad: ['drop', 'crash', 'partition', 'corrupt', 'byzantine', 'disk_fault'].includes(kKinds[kind[event]]), later: step[event] > focus.step}}
            aria-current={first + i === here ? 'step' : undefined}
            onclick={() => player.toStep(step[event])}
          >
            <span>{seconds(time[event])}</span>
            <b>{node[event] === kNobody ? '' : focus.run!.name(node[event])}</b>
            <span class="text">{text(event)}</span>
          </button>
        </li>
      {/each}
    </ol>
  </div>
</div>

<style>
  .events { flex: 1; min-height: 220px; display: flex; flex-direction: column; gap: 8px; }
  .ask { display: flex; align-items: center; gap: 14px; color: var(--ink-2); font-size: 13px; padding: 4px 4px 0; }
  input { width: min(460px, 100%); height: 32px; padding: 0 10px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); color: var(--ink); }
  input::placeholder { color: var(--ink-3); }
  span { white-space: nowrap; }
  .list { flex: 1 1 0; min-height: 0; overflow: auto; border-top: 1px solid var(--line); }
  ol { position: relative; list-style: none; padding: 0; }
  li { position: absolute; left: 0; right: 0; }
  li button { display: flex; gap: 16px; width: 100%; height: 26px; align-items: center; text-align: left; font-size: 13px; padding: 0 8px; border-radius: 5px; }
  li button:hover { background: var(--sunken); }
  li span:first-child { color: var(--ink-2); min-width: 62px; }
  b { min-width: 34px; font-weight: 600; }
  .text { overflow: hidden; text-overflow: ellipsis; }
  .bad .text { color: var(--fault); }
  .later span, .later b { color: var(--ink-3); font-weight: 400; }
  [aria-current] { background: var(--sunken); box-shadow: inset 3px 0 var(--ink); }
</style>
