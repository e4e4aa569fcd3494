<!-- The run as a link, a command, a scenario, a page or a picture, and the digest that each reproduces. -->
<script lang="ts">
  import {isServed} from '../../core/served_core';
  import {linkNote} from '../../model/address';
  import type {Plan} from '../../model/experiment.svelte';
  import type {Library} from '../../model/library';
  import Copy from '../../ui/Copy.svelte';
  import {savePage} from '../../ui/one_page';
  import {savePicture} from '../../ui/picture';
  import {save} from '../../ui/save';
  import {ownFamilyOf} from '../../views';
  import CopyCommand from './CopyCommand.svelte';
  import {addressOf, type Visit} from './visit';

  const {visit, library}: {visit: Visit; library: Library} = $props();
  const {explorer, challenge} = visit, {experiment} = explorer;
  const {recording, nodes, name, protocol} = $derived(explorer.focus.run!.opened);
  const options = $derived((protocol === 'maelstrom' && library.program?.options) || '');
  // A saved page simulates in the browser, which has only the bundled protocols.
  const isSavable = $derived(!isServed() || nodes.every(node => ownFamilyOf(node.protocol)));
  let saved = $state.raw<{file: string; digest: string; plan: Plan | null}>();

  async function download() {
    const {scenario, digest} = await experiment.core.ask({do: 'saved'}), file = `${protocol}_story.json`;
    save(file, new Blob([scenario], {type: 'application/json'}));
    saved = {file, digest, plan: experiment.plan};
  }
</script>

<section aria-label="Share and export">
  <div class="buttons">
    <Copy what="link" look="act" text={() => new URL(addressOf(visit), location.href).href} note={linkNote()} />
    {#if !recording}<button class="act" title="Save the story as a scenario" onclick={() => explorer.attempt(download)}>Download</button>
    {:else if experiment.plan!.scenario !== '{}'}
      <button class="act" onclick={() => save(`${name}.json`, new Blob([experiment.plan!.scenario]))}>Save scenario</button>
    {/if}
    {#if !challenge}
      <CopyCommand {explorer} {library} />
      {#if isSavable}<button class="act" onclick={() => savePage(explorer, library)}>Save as HTML</button>{/if}
    {/if}
    <button class="act" title="Save the message diagram" onclick={() => savePicture(explorer, 'svg')}>Export SVG</button>
    <button class="act" title="Save the message diagram" onclick={() => savePicture(explorer, 'png')}>Export PNG</button>
  </div>
  {#if saved && saved.plan === experiment.plan}
    <p>
      <code>ordain run {saved.file}{options}</code> repeats this run, with the digest <output aria-label="Digest of the download">{saved.digest}</output>.
      {#if experiment.now.not_acted.length}An entry did not act, so it may call the run undecided.
      {:else if experiment.now.cancelled_checks?.includes('expectations')}It calls the run undecided if an expectation is still to come.{/if}
    </p>
  {/if}
  {#if !challenge}<p>The command’s digest: <code class="digest">{experiment.now.opened.digest}</code></p>{/if}
  {#if !isSavable}<p>For one HTML file, add <code>--trace run.html</code> to the command.</p>{/if}
</section>

<style>
  section { padding-bottom: 8px; font-size: 13px; line-height: 18px; }
  .buttons { display: flex; flex-wrap: wrap; gap: 4px; }
  .buttons > :global(.act) { flex: 1 0 30%; padding: 0 4px; }
  p { margin-top: 6px; color: var(--ink-2); overflow-wrap: anywhere; }
  code, output { font: 12px var(--mono); }
</style>
