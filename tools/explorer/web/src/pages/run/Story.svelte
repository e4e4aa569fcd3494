<!-- The user's actions, with the buttons that change them. -->
<script lang="ts">
  import {pack} from '../../model/address';
  import {seconds} from '../../model/changes';
  import type {Explorer} from '../../model/explorer.svelte';
  import {describe} from '../../model/play/requests';
  import Entries from '../../ui/Entries.svelte';

  const {explorer, edit}: {explorer: Explorer; edit: () => void} = $props();
  const {experiment, editor, focus} = explorer;
  const {story, settings, offer} = $derived(experiment);
  let picker: HTMLInputElement;

  async function open() {
    const scenario = await picker.files?.[0]?.text();
    picker.value = '';
    if (scenario !== undefined) await editor.load({scenario, packed: await pack(scenario), changes: []});
  }
</script>

<section aria-label="Your story">
  {#if offer.written.length}
    <details>
      <summary>The scenario’s own story ({offer.written.length})</summary>
      {#each offer.written as line, i (i)}<p>{line.at_ns === undefined ? '' : `${seconds(line.at_ns)}: `}{describe(line, offer)}</p>{/each}
    </details>
  {/if}
  <Entries {explorer} {settings} />
  {#if story.some(({at_ns = 0}) => at_ns > focus.time)}<p>Run the clock to replay the rest. A new action replaces it.</p>
  {:else if !story.length && !settings.length && !experiment.now.stopped}
    <p>
      {offer.actions.length ? 'Select a client,' : 'This run takes no further requests. To inject a fault, select'}
      a server, a link or a message. Your actions appear here.
    </p>
  {/if}
  <div class="buttons">
    <button class="act" disabled={!editor.versions.later.length} title="Ctrl+Shift+Z" onclick={() => editor.redo()}>Redo</button>
    <button class="act" title="Start again without your requests and faults" onclick={() => editor.reset()}>Reset</button>
    <button class="act" onclick={edit}>Edit…</button>
    {#if !editor.opening}<button class="act" title="Open a story, a repro or any other scenario" onclick={() => picker.click()}>Open…</button>{/if}
    <input type="file" accept=".json" hidden bind:this={picker} onchange={open} />
  </div>
</section>

<style>
  section { max-height: calc(30 * var(--vh)); display: flex; flex-direction: column; gap: 4px; padding-bottom: 8px; font-size: 13px; line-height: 18px; }
  details { min-height: 24px; overflow-y: auto; }
  summary { cursor: pointer; line-height: 24px; outline-offset: -2px; }
  p, summary { color: var(--ink-2); overflow-wrap: anywhere; }
  .buttons { display: flex; gap: 4px; }
  button { flex: 1; padding: 0 4px; }
</style>
