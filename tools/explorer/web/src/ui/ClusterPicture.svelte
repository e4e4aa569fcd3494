<!-- The picture "Cluster". A world of one node has none to draw, so its protocol's own picture stands in. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import Board from './board/Board.svelte';

  const {explorer}: {explorer: Explorer} = $props();
</script>

<Board {explorer} ownStage={explorer.shown.length < 2} />
