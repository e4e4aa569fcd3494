<!-- The screen of a run: a header, one sentence, the pictures and the clock, with a column at the side. -->
<script lang="ts">
  import {onMount, type Snippet} from 'svelte';
  import type {Explorer} from '../model/explorer.svelte';
  import Frames from './Frames.svelte';
  import type {NamedPicture} from './named_picture';
  import {fillWindow} from './scale.svelte';

  interface Props {
    explorer: Explorer;
    frames: NamedPicture[][];
    header: Snippet;
    children: Snippet; // what stands above the pictures
    clock?: Snippet;
    side: Snippet;
  }
  const {explorer, frames, header, children, clock, side}: Props = $props();
  let filling = $state<number>();
  onMount(fillWindow);
</script>

<div class={['page', {filled: filling !== undefined}]}>
  {@render header()}
  <main aria-busy={explorer.pending > 0 && !explorer.player.playing}>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="above" role="group" aria-label="What has happened" tabindex="0">{@render children()}</div>
    <Frames {explorer} {frames} bind:filling />
    <div class="controls">{@render clock?.()}</div>
  </main>
  <div class="side">{@render side()}</div>
</div>

<style>
  .page {
    display: grid; height: 100%; min-height: 560px; --gap: 16px;
    grid-template: 'head head' auto 'main side' minmax(0, 1fr) / minmax(0, 1fr) auto;
  }
  .page > :global(header) { min-height: 44px; column-gap: 14px; font-size: 16px; }
  .page > :global(header h1) { font: inherit; font-weight: 600; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  main { grid-area: main; display: flex; flex-direction: column; min-height: 0; padding: 0 var(--gap); }
  .above { flex: none; max-height: 45%; padding: 8px 0 6px; overflow-y: auto; outline-offset: -2px; }
  .controls { flex: none; min-height: 10px; background: var(--bg); }
  .side { grid-area: side; display: flex; min-height: 0; }
  .filled > :global(header), .filled .side { display: none; }
  @media (max-width: 899px) {
    .page { display: flex; flex-direction: column; height: auto; padding-bottom: 96px; --gap: 10px; }
    .above { max-height: none; }
    .controls:not(:empty) { position: fixed; z-index: 3; inset: auto 0 0; padding: 0 var(--gap); border-top: 1px solid var(--line); }
    .side { margin-top: 10px; }
  }
  @media (max-width: 899px) and (max-height: 480px) { .controls:not(:empty) { position: static; } } /* magnified: it would hide the rest */
</style>
