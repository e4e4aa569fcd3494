<!-- A scenario as text. The address follows the text, so that Back, a reload and a link all keep it. -->
<script lang="ts">
  import type {EditorView} from '@codemirror/view';
  import {startCore} from '../core/client';
  import type {Core} from '../core/questions';
  import {pack, type Place, readPlace, unpack, writePlace} from '../model/address';
  import {asFailed} from '../model/experiment.svelte';
  import type {FileVersion} from '../model/library';
  import {refusalOf} from '../model/source';
  import Copy from '../ui/Copy.svelte';
  import Header from '../ui/Header.svelte';
  import {save} from '../ui/save';
  import type {PageProps} from './props';
  import Conflict from './editor/Conflict.svelte';
  import {keepDraft, keepShownVersion, keptDraft, shownVersion} from './editor/draft';
  import {stillApplying} from './editor/overrides';
  import {offsetOf} from './editor/places';

  const {about, library}: PageProps = $props();
  const kFirst = 'raft/leader_crash.json';
  const kSettled = 250; // ms until the address follows: browsers allow only so many changes

  const place = $derived(readPlace(about));
  let editor: EditorView | undefined, core: Core | undefined, later: ReturnType<typeof setTimeout> | undefined;
  let said = $state(''), refused = $state(''), offer = $state.raw<{label: string; run: () => void}>();
  let file = $derived(place.scenario); // that the text came from, or was last saved to
  let name = $derived(library.nameToSave(file ?? 'scenario.json'));
  let kept: FileVersion | undefined; // as it stands in the folder
  let conflict = $state.raw<FileVersion>();
  let origin = '', opening = ''; // the address and the text with which editing began

  const text = () => editor?.state.doc.toString() ?? '';
  const isKept = () => text() === kept?.text.replaceAll('\r\n', '\n');
  async function here(): Promise<Place> {
    const {seed, changes} = stillApplying(place, opening, text());
    return isKept() ? {scenario: kept!.file, seed, changes} : {scenario: file, text: await pack(text()), seed, changes};
  }
  async function follow() {
    clearTimeout(later);
    const from = location.hash, to = writePlace(await here(), 'edit');
    if (location.hash !== from || !editor) return; // the reader has left
    history.replaceState(null, '', to);
    keepDraft(origin, isKept() ? undefined : text());
  }
  function noteShown() {
    if (isKept()) keepShownVersion(kept!.file, kept!.version);
  }
  const show = (insert: string) => editor!.dispatch({changes: {from: 0, to: text().length, insert}});
  function changed() {
    [said, refused, offer] = ['', '', undefined];
    noteShown();
    keepDraft(origin, text());
    clearTimeout(later);
    later = setTimeout(follow, kSettled);
  }

  async function run(changes = stillApplying(place, opening, text()).changes) {
    if (!editor) return;
    await follow();
    const own = await refusalOf(core!, text(), []), failed = own ?? await refusalOf(core!, text(), changes.map(c => c.setting));
    if (failed) {
      refused = `Cannot run: ${[failed.place, failed.error, failed.suggestion].filter(Boolean).join(': ')}`;
      offer = own ? undefined : {label: 'Run without your earlier changes', run: () => void run([])};
      return own && showPlace(own.place);
    }
    const to = writePlace({...await here(), changes});
    keepDraft(origin);
    location.hash = to;
  }
  function showPlace(where = '') {
    const anchor = offsetOf(editor!.state.doc, where);
    if (anchor !== undefined) editor!.dispatch({selection: {anchor}, scrollIntoView: true});
    editor!.focus();
  }

  const download = () => save(name.split('/').at(-1)!, new Blob([text()], {type: 'application/json'}));
  async function adopt(now: FileVersion) {
    [kept, file, conflict] = [now, now.file, undefined];
    keepShownVersion(now.file, now.version);
    await follow();
    origin = location.hash;
  }
  async function keep(target: string, version = shownVersion(target)) {
    if (!editor) return;
    [said, refused, offer, conflict] = ['', '', undefined, undefined];
    try {
      const mine = text(), now = await library.save(target, mine, version);
      if (now.text !== mine) {
        conflict = now;
        throw new Error(`${name} has text that the editor has not shown`);
      }
      await adopt(now);
      if (isKept()) said = `Saved ${name}${library.savesElsewhere ? ' in the folder where you started the server' : ''}.`;
    } catch (error) {
      const {place: where, error: what} = asFailed(error);
      refused = ['Not saved', where, what].filter(Boolean).join(': ');
    }
  }
  function loadFile(now: FileVersion) {
    show(now.text);
    void adopt(now);
  }

  async function load({text: packed, scenario}: Place): Promise<string> {
    const source = scenario ?? (packed ? undefined : kFirst), loaded = source ? library.read(source) : undefined;
    kept = await (packed ? loaded?.catch(() => undefined) : loaded);
    return packed ? unpack(packed) : kept!.text;
  }
  function edit(parent: HTMLElement) {
    const draft = keptDraft(), loading = load(place);
    let gone = false;
    origin = draft?.origin ?? location.hash;
    void (async () => {
      const [{editScenario}, doc] = await Promise.all([import('./editor/text_editor'), loading]);
      opening = doc;
      core = await startCore();
      if (gone) return core.close();
      editor = await editScenario(parent, draft?.text ?? doc, core, {run: () => void run(), changed});
      noteShown();
      if (!draft || draft.text === doc) return;
      void follow();
      said = 'Your unsaved text was restored.';
      offer = {label: 'Discard it', run: () => show(doc)};
    })().catch(error => (refused = asFailed(error).error));
    return () => {
      gone = true;
      clearTimeout(later);
      editor?.destroy();
      editor = undefined;
      core?.close();
    };
  }
</script>

<div class="page">
  <Header>
    <h1>{file?.replace(/^saved:/, '') ?? 'Scenario editor'}</h1>
    {#snippet tools()}
      <span class="roomy"><Copy what="link" text={async () => new URL(writePlace(await here(), 'edit'), location.href).href} /></span>
      <button class="tool" onclick={download}>Download</button>
      {#if library.serves}
        <input aria-label="File" bind:value={name} size={Math.max(16, name.length)} />
        <button class="act" onclick={() => keep(library.fileToSave(name))}>Save</button>
      {/if}
      <button class="act strong" onclick={() => run()} title="Run the scenario (Ctrl+Enter)">Run</button>
    {/snippet}
  </Header>
  <main>
    <div class="editor" {@attach edit}></div>
    <p>
      {#if !refused}Press Ctrl+Space for suggestions. Hover over a key for its description.{/if}
      <span role="alert">{refused}</span><span role="status">{said}</span>
      {#if offer}<button class="act" onclick={offer.run}>{offer.label}</button>{/if}
    </p>
  </main>
</div>
{#if conflict}
  <Conflict {name} inFile={conflict.text} inEditor={text()} overwrite={() => keep(conflict!.file, conflict!.version)}
    load={() => loadFile(conflict!)} close={() => (conflict = undefined)} />
{/if}

<style>
  .page { display: grid; grid: 'head' auto 'body' minmax(0, 1fr) / minmax(0, 1fr); height: 100%; }
  main { grid-area: body; display: grid; min-width: 0; grid-template-rows: minmax(0, 1fr) auto; padding: 0 var(--gap); }
  .editor { min-height: 0; overflow: hidden; }
  h1 { font-size: 14px; font-weight: 560; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  input { height: 32px; padding: 0 10px; border: 1px solid var(--line-2); border-radius: 7px; background: var(--surface); color: var(--ink); max-width: 40vw; }
  [role=alert] { color: var(--fault); font-weight: 560; overflow-wrap: anywhere; }
  @media (max-width: 719px) {
    .roomy { display: none; }
    .page :global(.tools) { flex-wrap: wrap; }
    input { max-width: 34vw; }
  }
  [role=status] { color: var(--ink); margin-left: 8px; }
  p { padding: 10px 0; color: var(--ink-2); font-size: 13px; border-top: 1px solid var(--line); }
</style>
