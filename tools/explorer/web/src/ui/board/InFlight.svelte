<!-- The legend of the cluster. It is made from the drawn messages, so that it names each of them. -->
<script lang="ts">
  import type {Explorer} from '../../model/explorer.svelte';
  import {groupBy} from '../../model/scenario_list';
  import Legend from '../cluster/Legend.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const drawn = $derived(explorer.flying.flatMap(({event, lost}) => (event ? {...explorer.family.message(event), lost} : [])));
  const entries = $derived(groupBy(drawn, ({says, lost}) => `${lost ? 'lost ' : ''}${says.replace(/^(an?|the) /, '')}`)
    .map(([says, all]) => ({...all[0], says: all.length > 1 ? `${says} ×${all.length}` : says})));
</script>

<p class="in-flight" title={entries.map(({says}) => says).join(', ')}><Legend {entries} /></p>

<style>
  p { flex: none; display: flex; flex-wrap: wrap; justify-content: center; gap: 0 12px; height: 21px; overflow: hidden; font-size: 12px; line-height: 21px; color: var(--ink-2); }
</style>
