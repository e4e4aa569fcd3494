<!-- A node's role as a small sign: it stands wherever the node's name does. -->
<script lang="ts">
  import type {NodeLook} from '../model/family';
  import {toneVar} from './theme.svelte';

  const {look, up, size = 16}: {look: NodeLook | null; up: boolean; size?: number} = $props();
  const tone = $derived(toneVar(look?.tone ?? 0));
</script>

<svg width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
  {#if !up}
    <path d="M4 4l8 8M12 4l-8 8" stroke="var(--fault)" stroke-width="1.8" stroke-linecap="round" />
  {:else if look?.shape === 'full'}
    <circle cx="8" cy="8" r="4.3" fill={tone} />
    <circle cx="8" cy="8" r="7" fill="none" stroke={tone} stroke-width="1.5" />
  {:else if look?.shape === 'dashed'}
    <circle cx="8" cy="8" r="6.2" fill="none" stroke={tone} stroke-width="2" stroke-dasharray="2.8 2.1" />
  {:else}
    <circle cx="8" cy="8" r="6.2" fill="none" stroke={tone} stroke-width="1.7" />
  {/if}
</svg>
