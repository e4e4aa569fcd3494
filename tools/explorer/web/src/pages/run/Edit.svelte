<!-- The user's entries as the text of a scenario's "events". -->
<script lang="ts" module>
  const drafts = new WeakMap<object, string>(); // by their stories, so that closing the dialog loses nothing
</script>

<script lang="ts">
  import {asFailed} from '../../model/experiment.svelte';
  import type {Explorer} from '../../model/explorer.svelte';
  import {toStrictJson} from '../../model/scenario_json';
  import Dialog from '../../ui/Dialog.svelte';
  import Refusal from '../../ui/Refusal.svelte';

  const {explorer, close}: {explorer: Explorer; close: () => void} = $props();
  const kExample = '{"at": "500ms", "crash": "n1"},';
  const {story} = explorer.experiment;
  let text = $state(drafts.get(story) ?? explorer.editor.own.map(line => `${JSON.stringify(line.entry)},\n`).join(''));
  $effect(() => void drafts.set(story, text));

  async function apply() {
    try {
      if (await explorer.editor.rewrite(JSON.parse(toStrictJson(`[${text}\n]`)).flat())) close();
    } catch (error) {
      explorer.experiment.failed = asFailed(error);
    }
  }
</script>

<Dialog title="Edit the story" {close} wide>
  <p>Keep the entries in the order of their times, with a comma after each.</p>
  <textarea aria-label="Entries" rows="12" cols="90" spellcheck="false" autocapitalize="off" placeholder={kExample} bind:value={text}></textarea>
  <button class="act strong" onclick={apply}>Apply</button>
  <Refusal {explorer} />
</Dialog>

<style>
  p { color: var(--ink-2); }
  textarea {
    display: block; max-width: 100%; margin: 10px 0; padding: 8px; border: 1px solid var(--line-2); border-radius: 7px;
    background: var(--bg); color: var(--ink); font: 13px/20px var(--mono);
  }
</style>
