<!-- How fast the clock runs. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import {kSpeeds} from '../model/player.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {player} = explorer;
</script>

<select class="act" aria-label="Speed" title="Speed" bind:value={player.speed}>
  {#each kSpeeds as speed (speed)}<option value={speed}>{speed}×</option>{/each}
</select>
