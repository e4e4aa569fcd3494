<!-- The frame of a picture that is made of text. Its font grows with its box, so the picture measures in em. -->
<script lang="ts">
  import type {Snippet} from 'svelte';

  const {children}: {children: Snippet} = $props();
</script>

<div class="sheet">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="content" tabindex="0">{@render children()}</div>
</div>

<style>
  .sheet { flex: 1 1 0; align-self: stretch; min-width: 0; min-height: 260px; container-type: size; }
  .content {
    height: 100cqh; display: flex; flex-direction: column; gap: 0.5em; overflow: auto; outline-offset: -2px;
    font-size: clamp(16px, min(3.2cqw, 4.8cqh), 40px); line-height: 1.25;
  }
  div :global(h2) { font-size: 1em; line-height: inherit; }
  div :global(.legend) { display: flex; flex-wrap: wrap; gap: 0.2em 1.1em; margin-top: auto; font-size: max(14px, 0.85em); color: var(--ink-2); }
  div :global(.legend > span) { display: inline-flex; align-items: center; gap: 0.4em; white-space: nowrap; }
</style>
