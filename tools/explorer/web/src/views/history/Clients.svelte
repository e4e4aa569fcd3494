<!-- What the clients asked for and were told about one object, and one order that explains it; or the
     operation that fits into none. -->
<script lang="ts">
  import type {History} from '../../core/protocol';
  import {keyName} from '../../model/key_names';
  import type {Explorer} from '../../model/explorer.svelte';
  import {sentence} from '../../model/story';
  import {Asked, oncePerRun} from '../picture/asked';
  import TimePicture from '../picture/TimePicture.svelte';
  import {boxOf, drawClients, drawHistory} from './draw';
  import {around, axisFor, keysOf, knownAt, orderOf} from './order';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const kKeys = 8;

  let chosen = $state<string | null>(null);
  const history = $derived(historyOf(focus.run!));
  const known = $derived(history && explorer.hidden ? knownAt(history, focus.run!.stepEvent[focus.step + 1]) : history);
  const failing = $derived(known?.operations.find(o => o.number === known.failing));
  const keys = $derived(known ? keysOf(known).slice(0, kKeys) : []);
  const key = $derived(chosen ?? failing?.key ?? keys[0] ?? '');
  const all = $derived(known && orderOf(known, key, focus.run!.end));
  const misfit = $derived(all?.operations.find(o => o.operation === failing));
  const shown = $derived(all ? around(all.operations, focus.time, misfit) : []);
  const drawn = $derived({operations: shown, values: all?.values ?? [], object: keyName(key), failing: misfit});
  const rows = $derived([...(drawn.values.length ? [drawn.object] : []), ...[...new Set(shown.map(o => o.row))].sort(byName)]);

  const window_ = $derived(axisFor(shown, focus.run!.end, explorer.hidden ? focus.time : undefined));
  const refuted = $derived(known?.verdict === 'not_linearizable' && (failing?.end_ns ?? 0) <= focus.time);
  const said = $derived.by(() => {
    const verdict = known?.verdict;
    if (explorer.hidden && verdict === 'linearizable') return 'The history is linearizable so far.';
    if (verdict === 'not_linearizable')
      return refuted ? `The history is not linearizable. ${sentence(history!.reason ?? '')}`
        : 'The history is linearizable so far.';
    if (verdict === 'linearizable') return 'The history is linearizable: each operation takes effect at one instant (its dot) between call and response.';
    return history?.reason ? sentence(history.reason) : 'Linearizability was not checked.';
  });
</script>

<script module lang="ts">
  const historyOf = oncePerRun<History | null>(({source}) =>
    new Asked<History | null>(null, async more => more(await source.history())));
  const byName = (a: string, b: string) => a.localeCompare(b, undefined, {numeric: true});
</script>

{#if shown.length}
  <TimePicture
    {explorer}
    {...window_}
    {rows}
    row={44}
    says="Client operations on {keyName(key)} over time. {said}"
    draw={(pen, scene, at) => drawHistory(pen, scene, at, drawn)}
    names={(pen, scene, at) => drawClients(pen, scene, at, drawn)}
    pick={(at, x, y) => {
      const hit = shown.find(o => {
        const box = boxOf(at, o);
        return x >= box.x && x <= box.x + box.width && Math.abs(y - box.y) < 14;
      });
      return hit?.operation.end_ns ?? hit?.start;
    }}
  />
  <div class="under">
    <p class={{bad: refuted}}>{said}</p>
    {#if keys.length > 1}
      <div role="group" aria-label="Key to show">
        {#each keys as name (name)}
          <button class="tool" aria-pressed={name === key} onclick={() => (chosen = name)}>{keyName(name)}</button>
        {/each}
      </div>
    {/if}
  </div>
{:else}
  <p class="none">{history ? `No client operations${explorer.hidden ? ' yet' : ''}.` : 'Checking linearizability…'}</p>
{/if}

<style>
  .under { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 4px 16px; min-height: 32px; }
  p { font-size: 16px; color: var(--ink-2); }
  .bad { color: var(--fault); font-weight: 560; }
  .none { padding: 60px 0; }
  .under div { display: flex; }
</style>
