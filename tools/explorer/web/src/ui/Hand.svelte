<!-- What can be done to real processes without choosing one. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus} = explorer;
  const live = $derived(explorer.live!), told = $derived(!focus.run!.source.simulated);
  const leads = $derived(focus.at!.nodes.some(n => n.up && explorer.shown.includes(n.node) && explorer.look(n)?.shape === 'full'));
  const dead = $derived(focus.at!.nodes.some(n => !n.up));
</script>

<button class="act fault" disabled={!told || !leads} onclick={() => live.strike({crash: 'leader'})}>Kill the leader</button>
<button class="act" disabled={!told || !dead} onclick={() => live.strike({restart: 'crashed'})}>Restart killed nodes</button>
<button class="act" disabled={!told} onclick={() => void live.end()}>End run</button>
