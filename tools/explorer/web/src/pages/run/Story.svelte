<!-- The user's actions, with the buttons that change and share them. -->
<script lang="ts">
  import {linkNote, pack} from '../../model/address';
  import {seconds} from '../../model/changes';
  import type {Plan} from '../../model/experiment.svelte';
  import type {Explorer} from '../../model/explorer.svelte';
  import {describe} from '../../model/play/requests';
  import Copy from '../../ui/Copy.svelte';
  import Entries from '../../ui/Entries.svelte';
  import {save} from '../../ui/save';

  const {explorer, link, edit, options = ''}: {explorer: Explorer; options?: string; link: () => string; edit: () => void} = $props();
  const {experiment, editor, focus} = explorer;
  const {story, settings, offer} = $derived(experiment);
  let picker: HTMLInputElement, saved = $state.raw<{file: string; digest: string; plan: Plan | null}>();

  async function download() {
    const {scenario, digest} = await experiment.core.ask({do: 'saved'}), file = `${experiment.now.opened.protocol}_story.json`;
    save(file, new Blob([scenario], {type: 'application/json'}));
    saved = {file, digest, plan: experiment.plan};
  }
  async function open() {
    const scenario = await picker.files?.[0]?.text();
    picker.value = '';
    if (scenario !== undefined) await editor.load({scenario, packed: await pack(scenario), changes: []});
  }
</script>

<section aria-label="Your story" class={{used: story.length || editor.versions.earlier.length + editor.versions.later.length}}>
  <div class="top">
    <h2>Your story</h2>
    <button class="tool" disabled={!editor.versions.earlier.length} title="Ctrl+Z" onclick={() => editor.undo()}>Undo</button>
    <button class="tool" disabled={!editor.versions.later.length} title="Ctrl+Shift+Z" onclick={() => editor.redo()}>Redo</button>
    <button class="tool" title="Start again without your requests and faults" onclick={() => editor.reset()}>Reset</button>
  </div>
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
      {offer.actions.length ? 'Send a request, or select' : 'This run takes no further requests. To inject a fault, select'}
      a server, a link or a message. Your actions appear here.
    </p>
  {/if}
  {#if saved && saved.plan === experiment.plan}
    <p>
      <code>ordain run {saved.file}{options}</code> repeats this run, with the digest <output>{saved.digest}</output>.
      {#if experiment.now.not_acted.length}An entry did not act, so it may call the run undecided.
      {:else if experiment.now.cancelled_checks?.includes('expectations')}It calls the run undecided if an expectation is still to come.{/if}
    </p>
  {/if}
  <div class="share">
    <Copy what="link" look="act" text={link} note={linkNote()} />
    <button class="act" onclick={() => explorer.attempt(download)}>Download</button>
    {#if !editor.opening}<button class="act" title="Open a story, a repro or any other scenario" onclick={() => picker.click()}>Open…</button>{/if}
    <button class="act" onclick={edit}>Edit…</button>
    <input type="file" accept=".json" hidden bind:this={picker} onchange={open} />
  </div>
</section>

<style>
  section { flex: none; max-height: 48%; display: flex; flex-direction: column; gap: 4px; padding: 4px 14px 6px; border-top: 1px solid var(--line); font-size: 13px; line-height: 18px; }
  .used { height: 34%; } /* fixed, so that Undo stays under the pointer */
  .used:has(output) { height: 48%; }
  .top { display: flex; align-items: center; margin-right: -8px; }
  .top button { padding: 0 8px; color: var(--ink); }
  h2 { flex: 1; }
  details { min-height: 24px; overflow-y: auto; }
  summary { cursor: pointer; line-height: 24px; outline-offset: -2px; }
  p, summary { color: var(--ink-2); overflow-wrap: anywhere; }
  code, output { font: 12px var(--mono); }
  .share { display: flex; gap: 4px; margin-top: auto; padding-top: 4px; }
  .share > :global(.act) { flex: auto; padding: 0 4px; }
  @media (max-width: 1000px) { section, .used, .used:has(output) { height: auto; max-height: 420px; } }
</style>
