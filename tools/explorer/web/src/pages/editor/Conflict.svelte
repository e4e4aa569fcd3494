<!-- Shows what Save would overwrite, and lets the user choose. -->
<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte';
  import {difference} from './difference';

  interface Props {
    name: string;
    inFile: string;
    inEditor: string;
    overwrite: () => void;
    load: () => void;
    close: () => void;
  }
  const {name, inFile, inEditor, overwrite, load, close}: Props = $props();
  const kContext = 2; // unchanged lines around a change
  const lines = $derived(difference(inFile, inEditor));
  const isShown = (i: number) => lines.slice(Math.max(0, i - kContext), i + kContext + 1).some(line => line.only);
</script>

<Dialog title="Overwrite {name}?" {close} wide>
  <p>The file has text that the editor has not shown. Overwriting removes the lines with − and adds those with +.</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section aria-label="Differences" tabindex="0">
    {#each lines as {text, only}, i (i)}
      {#if only === 'file'}<del>− {text}</del>
      {:else if only}<ins>+ {text}</ins>
      {:else if isShown(i)}<span>&nbsp; {text}</span>
      {:else if isShown(i + 1)}<span>…</span>{/if}
    {/each}
  </section>
  <div>
    <button class="act" onclick={overwrite}>Overwrite the file</button>
    <button class="act" title="Ctrl+Z restores your text" onclick={load}>Load the file</button>
    <button class="act strong" onclick={close}>Keep editing</button>
  </div>
</Dialog>

<style>
  p, span { color: var(--ink-2); }
  section { max-height: calc(50 * var(--vh)); overflow-y: auto; margin: 10px 0; padding: 8px; border-radius: 7px; background: var(--sunken); }
  del, ins, span { display: block; font: 13px/20px var(--mono); white-space: pre-wrap; overflow-wrap: anywhere; text-decoration: none; }
  del { color: var(--fault); }
  ins { color: var(--good); }
  div { display: flex; flex-wrap: wrap; gap: 6px; }
</style>
