<!-- The keys that each server stores, or their number if there are many. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {toneOf} from '../paxos/ballots';
  import Bars from '../picture/Bars.svelte';
  import {factsUntil} from '../picture/facts';
  import Holdings from '../picture/Holdings.svelte';
  import Sheet from '../picture/Sheet.svelte';
  import {hintsAt, replicaHoldings} from './replicas';

  const {explorer}: {explorer: Explorer} = $props();
  const kFew = 7;
  const facts = $derived(factsUntil(explorer.focus.run!, explorer.focus.step));
  const hints = $derived(new Map(explorer.shown.map(name => [name, hintsAt(name, facts)])));
  const bars = $derived(explorer.focus.at!.nodes.filter(n => explorer.shown.includes(n.node)).map(({node: name, up, state}) => {
    const {ring, store} = state as {ring?: {members: string[]}; store?: unknown[]};
    const without = ring?.members.includes(name) ? undefined : 'not on the ring';
    const hinted = hints.get(name)!.size, more = hinted ? `${hinted} hinted` : undefined;
    return {name, up, more, tone: toneOf(name), count: store?.length ?? 0, without};
  }));
</script>

<Sheet>
  {#if bars.length <= kFew && bars.every(({count}) => count <= kFew)}
    <Holdings {explorer} title="Data on each server" of={node => replicaHoldings(node, hints.get(node.node)!)} />
  {:else}<Bars title="Keys per server, including replicas" {bars} />{/if}
</Sheet>
