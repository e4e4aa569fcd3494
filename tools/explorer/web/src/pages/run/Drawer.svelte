<!-- All that the first screen leaves out: the verdict, the events and states, the user's story, and exports. -->
<script lang="ts">
  import type {Library} from '../../model/library';
  import PageTools from '../../ui/PageTools.svelte';
  import Panel from '../../ui/panel/Panel.svelte';
  import Recorded from './Recorded.svelte';
  import Share from './Share.svelte';
  import Story from './Story.svelte';
  import type {Visit} from './visit';

  const {visit, library, show}: {visit: Visit; library: Library; show: (dialog: 'edit' | 'keys') => void} = $props();
  const {explorer} = visit, {opened} = $derived(explorer.focus.run!);
  // An explanation needs the room.
  let showsStory = $state(!explorer.focus.run!.opened.violations.length), showsShare = $state(false);
</script>

<aside id="details" aria-label="Details">
  <div class="panel"><Recorded {explorer} /><Panel {explorer} /></div>
  {#if !opened.recording}
    <details bind:open={showsStory}>
      <summary>Your story</summary>
      <Story {explorer} edit={() => show('edit')} />
    </details>
  {/if}
  <details bind:open={showsShare}>
    <summary>Share and export</summary>
    <Share {visit} {library} />
  </details>
  <div class="foot">
    <button class="tool" onclick={() => show('keys')}>Keyboard shortcuts</button>
    <PageTools />
  </div>
</aside>

<style>
  aside { width: 356px; display: flex; flex-direction: column; border-left: 1px solid var(--line); overflow-y: auto; }
  .panel { flex: 1 1 0; min-height: 150px; padding: 8px 14px; overflow: auto; }
  details, .foot { flex: none; padding: 0 14px; border-top: 1px solid var(--line); }
  summary { line-height: 32px; font-weight: 600; cursor: pointer; outline-offset: -2px; }
  .foot { display: flex; padding: 2px 4px; }
  .foot > button:first-child { margin-right: auto; }
  @media (max-width: 899px) {
    aside { flex: 1; min-width: 0; border: 0; border-top: 1px solid var(--line); }
    .panel { flex: none; max-height: 420px; }
  }
</style>
