<!-- The user's actions, with the buttons that change and share them. -->
<script lang="ts">
  import type {StoryLine} from '../../core/play_protocol';
  import {linkNote, pack, writeAddress} from '../../model/address';
  import {seconds} from '../../model/changes';
  import {recordAddress} from '../../model/history';
  import type {Clock} from '../../model/play/clock.svelte';
  import {type Playground, timed} from '../../model/play/playground.svelte';
  import {sentence} from '../../model/story';
  import Copy from '../../ui/Copy.svelte';
  import Icon from '../../ui/Icon.svelte';
  import {save} from '../../ui/save';

  interface Props {
    playground: Playground;
    clock: Clock;
    opens: boolean; // another story may replace this one
    address: () => Promise<string>;
    edit: () => void;
  }
  const {playground, clock, opens, address, edit}: Props = $props();
  const {story, own, upcoming, undone, start} = $derived(playground);
  let list: HTMLElement, picker: HTMLInputElement, saved = $state<{file: string; digest: string; revision: number}>();
  $effect(() => {
    const last = list.children[story.length - 1] as HTMLElement | undefined;
    list.scrollTop = (last?.offsetTop ?? 0) - list.clientHeight / 2;
  });

  function describe({text, entry}: StoryLine): string {
    const {groups} = (entry.partition ?? {}) as {groups?: string[][]}, {target, speed} = (entry.slow ?? {}) as Record<string, unknown>;
    if (groups) return `Partition ${groups.map(side => [side].flat().join(', ')).join(' | ')}`;
    if (target && speed) return `Slow ${target} down to ${speed}`;
    const isSent = entry.to && playground.offer.actions.some(action => action.takes_to && action.name in entry);
    return sentence(isSent ? `${text} via ${entry.to}` : text);
  }
  const remove = (line: StoryLine) => playground.rewrite([...own, ...upcoming].filter(other => other !== line).map(timed));
  async function download() {
    const {scenario, digest} = await playground.saved(), file = `${playground.now.opened.protocol}_story.json`;
    save(file, new Blob([scenario], {type: 'application/json'}));
    saved = {file, digest, revision: playground.revision};
  }
  async function open() {
    const text = await picker.files?.[0]?.text();
    picker.value = '';
    if (text !== undefined) clock.pauseFor(() => playground.open(text));
  }
  async function inspect() {
    if (!upcoming.length) recordAddress(await address());
    const text = await pack((await playground.saved()).scenario);
    location.hash = writeAddress('run', {text, step: String(playground.explorer.focus.step)});
  }
</script>

<section aria-label="Your story">
  <div class="top">
    <h2>Your story</h2>
    {#if undone.length}<button class="tool" onclick={() => clock.pauseFor(() => playground.redo())}>Redo</button>{/if}
    <button class="tool" disabled={!own.length} title={own.length ? 'Ctrl+Z' : 'Nothing to undo'} onclick={() => clock.pauseFor(() => playground.undo())}>Undo</button>
    <button class="tool" title="Start again with an empty story" onclick={() => playground.reset()}>Reset</button>
  </div>
  <ol bind:this={list}>
    {#each [...story, ...upcoming] as line, i (i)}
      <li class={{upcoming: i >= story.length}}>
        <small>{line.at_ns === undefined ? 'then' : seconds(line.at_ns)}</small>
        <span>{describe(line)}</span>
        {#if i >= start.entries}<button aria-label="Remove: {describe(line)}" title="Remove" onclick={() => remove(line)}><Icon name="close" size={10} /></button>{/if}
      </li>
    {/each}
  </ol>
  {#if upcoming.length}<p>Run the clock to replay the rest. A new action replaces it.</p>
  {:else if !story.length}<p class="empty">Your requests and faults appear here. A fault lasts until you end it.</p>{/if}
  {#if saved?.revision === playground.revision}
    <p><code>ordain run {saved.file}</code> repeats this run, with the digest <output>{saved.digest}</output>.</p>
  {/if}
  <div class="share">
    <Copy what="link" look="act" text={async () => new URL(await address(), location.href).href} note={linkNote()} />
    <button class="act" onclick={download}>Download</button>
    {#if opens}<button class="act" title="Open a downloaded story" onclick={() => picker.click()}>Open…</button>{/if}
    <button class="act" onclick={edit}>Edit…</button>
    <button class="act" title="Inspect this run’s messages and states" onclick={inspect}>Timeline</button>
    <input type="file" accept=".json" hidden bind:this={picker} onchange={open} />
  </div>
</section>

<style>
  section { display: flex; flex-direction: column; gap: 4px; padding: 6px 16px 10px; border-top: 1px solid var(--line); font-size: 13px; line-height: 18px; }
  .top { display: flex; align-items: center; margin-right: -8px; }
  .top button { padding: 0 8px; color: var(--ink); }
  h2, li span, .empty { flex: 1; }
  ol { position: relative; list-style: none; padding: 0; overflow-y: auto; }
  li { display: flex; gap: 8px; align-items: baseline; overflow-wrap: anywhere; }
  li button { width: 24px; height: 24px; display: grid; place-items: center; border-radius: 6px; color: var(--ink-2); }
  li button:hover { background: var(--sunken); }
  small { font-size: 12px; color: var(--ink-3); }
  .upcoming { color: var(--ink-3); font-style: italic; }
  p { color: var(--ink-2); overflow-wrap: anywhere; }
  code, output { font: 12px var(--mono); }
  .share { display: flex; flex-wrap: wrap; gap: 6px; margin-top: auto; padding-top: 4px; }
  .share > :global(.act) { flex: 1 0 28%; padding: 0 6px; }
</style>
