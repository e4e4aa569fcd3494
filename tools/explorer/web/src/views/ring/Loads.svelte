<!-- How many keys each server keeps, against the mean. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {toneOf} from '../paxos/ballots';
  import Bars from '../picture/Bars.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const bars = $derived(explorer.focus.at!.nodes.filter(n => explorer.shown.includes(n.node)).map(({node: name, up, state}) => {
    const {ring, store} = state as {ring?: {members: string[]}; store?: unknown[]};
    const without = ring?.members.includes(name) ? undefined : 'not on the ring';
    return {name, up, tone: toneOf(name), count: store?.length ?? 0, without};
  }));
</script>

<Bars title="Keys per server, including replicas" {bars} />
