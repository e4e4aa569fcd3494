<!-- The ring with its keys, where each of them was told; else how even each way to place them is. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import Bars from '../picture/Bars.svelte';
  import {factsUntil} from '../picture/facts';
  import Ring from '../ring/Ring.svelte';
  import {methodName, placingsOf} from './placing';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const facts = $derived(factsUntil(focus.run!, focus.step));
  const told = $derived(facts.some(event => event.fact === 'key_placed'));
  const now = $derived(placingsOf(facts).at(-1));
  const bars = $derived((now?.methods ?? []).map(({name, most}) => ({name: methodName(name), count: most, tone: 1, up: true})));
</script>

{#if told}<Ring {explorer} />
{:else if now}
  <div>
    <Bars title="Max load (keys on one server)" {bars} wanted={now.requests / now.servers} />
    <p>The line marks the mean load. To see individual keys, use a scenario with few keys and <code>"details": true</code>.</p>
  </div>
{/if}

<style>
  div { flex: 1; min-height: 0; padding: 12px 24px 0 0; --name: 128px; }
  p { font-size: 13px; color: var(--ink-2); margin-top: 14px; text-wrap: pretty; }
  @media (max-width: 1120px) { div { padding-left: var(--gap); } } /* where the stage has no margin of its own */
  code { font: 12.5px var(--mono); }
</style>
