<!-- A scenario as text. Running it takes it along in the address: what is sent needs no file. -->
<script lang="ts">
  import type {EditorView} from '@codemirror/view';
  import {startCore} from '../core/client';
  import type {Core} from '../core/protocol';
  import {pack, readPlace, unpack, writePlace} from '../model/address';
  import {asFailed} from '../model/experiment.svelte';
  import Header from '../ui/Header.svelte';
  import {save} from '../ui/save';
  import type {PageProps} from '.';

  const {about, library}: PageProps = $props();
  const place = $derived(readPlace(about));
  let editor: EditorView | undefined, said = $state('');
  // svelte-ignore state_referenced_locally
  let file = $state(readPlace(about).scenario ?? 'scenario.json'), kept = ''; // as it stands in the folder

  const text = () => editor!.state.doc.toString();
  async function run() {
    const {seed, changes} = place, known = text() === kept && library.entries.some(e => e.file === file);
    location.hash = writePlace(known ? {scenario: file, seed, changes} : {text: await pack(text()), seed, changes});
  }
  const download = () => save(file.split('/').at(-1)!, new Blob([text()], {type: 'application/json'}));
  async function keep() {
    try {
      await library.save(file, text());
      kept = text();
      said = `Saved ${file}.`;
    } catch (error) {
      const {place: where, error: what} = asFailed(error);
      said = [where, what].filter(Boolean).join(': ');
    }
  }
  function edit(parent: HTMLElement) {
    const {text: packed, scenario} = place;
    let core: Core | undefined, gone = false;
    void (async () => {
      const [{editScenario}, doc] = await Promise.all([
        import('./editor/text_editor'), packed ? unpack(packed) : library.text(scenario ?? 'raft/leader_crash.json'),
      ]);
      if (!packed) kept = doc;
      core = await startCore();
      if (!gone) editor = await editScenario(parent, doc, core, () => void run());
    })().catch(error => (said = asFailed(error).error));
    return () => {
      gone = true;
      editor?.destroy();
      core?.close();
    };
  }
</script>

<div class="page">
  <Header>
    <h1>{place.scenario ?? 'Scenario editor'}</h1>
    {#snippet tools()}
      {#if library.serves}
        <input aria-label="File" bind:value={file} size={Math.max(16, file.length)} />
        <button class="act" onclick={keep}>Save</button>
      {:else}
        <button class="tool" onclick={download}>Download</button>
      {/if}
      <button class="act strong" onclick={run} title="Run the scenario (Ctrl+Enter)">Run</button>
    {/snippet}
  </Header>
  <main>
    <div class="editor" {@attach edit}></div>
    <p>Press Ctrl+Space for suggestions. Hover over a key for its description. <span role="status">{said}</span></p>
  </main>
</div>

<style>
  .page { display: grid; grid: 'head' auto 'body' minmax(0, 1fr) / minmax(0, 1fr); height: 100%; }
  main { grid-area: body; display: grid; min-width: 0; grid-template-rows: minmax(0, 1fr) auto; padding: 0 var(--gap); }
  .editor { min-height: 0; overflow: hidden; }
  h1 { font-size: 14px; font-weight: 560; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  input { height: 32px; padding: 0 10px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); color: var(--ink); max-width: 40vw; }
  [role=status] { color: var(--ink); margin-left: 8px; }
  p { padding: 10px 0; color: var(--ink-2); font-size: 13px; border-top: 1px solid var(--line); }
</style>
