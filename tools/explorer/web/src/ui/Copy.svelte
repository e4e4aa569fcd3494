<!-- A button that copies a text and shows it in a field. The field is the last resort: browsers offer
     navigator.clipboard only to HTTPS pages and localhost, and may refuse the older command too. -->
<script lang="ts">
  import {tick} from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    what: string; // "link": the button reads "Copy link"
    text: () => string | Promise<string>;
    note?: string; // shown below the field
    look?: 'tool' | 'act';
  }
  const {what, text, note, look = 'tool'}: Props = $props();
  let shown = $state<string>(), copied = $state(false);
  let button: HTMLButtonElement, box = $state<HTMLElement>(), field = $state<HTMLTextAreaElement>();

  async function copy() {
    copied = false;
    shown = await text();
    await tick();
    try {
      await navigator.clipboard.writeText(shown);
      copied = true;
    } catch {
      field?.focus();
      copied = document.execCommand('copy');
      if (copied) button.focus();
    }
  }
  function close() {
    if (box?.contains(document.activeElement)) button.focus();
    shown = undefined;
  }
</script>

<svelte:window
  onpointerdown={event => box?.contains(event.target as Node) || close()}
  onkeydown={event => event.key === 'Escape' && close()}
/>

<button class={look} bind:this={button} onclick={copy}>Copy {what}</button>
{#if shown !== undefined}
  <div class="copy" bind:this={box}>
    <div class="top">
      <p role="status">{copied ? `Copied the ${what} to the clipboard.` : `Copy the ${what} from this field.`}</p>
      <button class="tool" aria-label="Hide the {what}" onclick={close}><Icon name="close" size={12} /></button>
    </div>
    <textarea bind:this={field} readonly rows="3" aria-label="The {what}" value={shown} onfocus={() => field?.select()}></textarea>
    {#if note}<p class="note">{note}</p>{/if}
  </div>
{/if}

<style>
  .copy {
    position: fixed; z-index: 5; top: 60px; right: var(--gap); width: min(100vw - 2 * var(--gap), 480px);
    padding: 6px 12px 12px; border: 1px solid var(--line-2); border-radius: 9px; background: var(--surface);
    box-shadow: 0 8px 28px #0002; color: var(--ink); font: 13px/18px var(--font); white-space: normal; text-align: left;
  }
  .top { display: flex; justify-content: space-between; align-items: center; margin-right: -8px; }
  textarea {
    display: block; width: 100%; padding: 6px 8px; border: 1px solid var(--line-2); border-radius: 7px; resize: none;
    background: var(--bg); color: var(--ink); font: 12px/17px var(--mono); word-break: break-all;
  }
  .note { margin-top: 8px; color: var(--ink-2); }
</style>
