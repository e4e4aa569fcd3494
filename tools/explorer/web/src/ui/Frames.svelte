<!-- One or two pictures side by side, either of which can fill the window. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import Frame from './Frame.svelte';
  import type {NamedPicture} from './named_picture';

  interface Props {
    explorer: Explorer;
    frames: NamedPicture[][]; // what each frame offers; the last one's choice is `explorer.lens`
    filling?: number; // the frame that is shown alone; the page hides its own parts meanwhile
  }
  let {explorer, frames, filling = $bindable()}: Props = $props();
  const alone = $derived(filling === undefined ? undefined : Math.min(filling, frames.length - 1)); // a lesson's next part may have fewer

  function leave(event: KeyboardEvent) {
    if (event.key !== 'Escape' || filling === undefined || document.querySelector('dialog[open], [role=dialog]')) return;
    filling = undefined;
    event.preventDefault(); // or it would also end a presentation
  }
</script>

<svelte:window onkeydowncapture={leave} />

<div class="frames">
  {#each frames as pictures, i (i)}
    {#if (alone ?? i) === i}
      <Frame {explorer} {pictures} chosen={explorer.lens} choose={name => (explorer.lens = name)} isFilling={alone === i} fill={on => (filling = on ? i : undefined)} />
    {/if}
  {/each}
</div>

<style>
  .frames { flex: 1 1 0; display: flex; gap: 10px; min-width: 0; min-height: 0; }
  @media (max-width: 899px) { .frames { flex: none; flex-direction: column; } }
</style>
