<!-- A box over the page; Escape or a click beside it closes it. -->
<script lang="ts">
  import type {Snippet} from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    title: string;
    close: () => void;
    wide?: boolean;
    children: Snippet;
  }
  const {title, close, wide = false, children}: Props = $props();
  const id = $props.id();

  const shown = (dialog: HTMLDialogElement) => dialog.showModal();
  // Where the pointer went down counts: a text may be selected beyond the edge.
  function beside(event: MouseEvent) {
    if (event.target === event.currentTarget) close();
  }
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<dialog {@attach shown} onclose={close} onmousedown={beside} aria-labelledby={id} class={{wide}}>
  <div class="inside">
    <header>
      <h2 {id}>{title}</h2>
      <button class="tool" aria-label="Close" onclick={close}><Icon name="close" /></button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    margin: auto; padding: 0; border: 1px solid var(--line); border-radius: 12px; background: var(--surface);
    color: var(--ink); box-shadow: 0 18px 60px #0003; max-width: min(92vw, 460px); max-height: calc(88 * var(--vh));
  }
  .wide { max-width: min(94vw, 760px); }
  dialog::backdrop { background: #0003; }
  .inside { padding: 18px 22px 22px 26px; }
  header { display: flex; justify-content: space-between; align-items: center; margin-bottom: 10px; }
  h2 { font-size: 16px; line-height: 24px; color: var(--ink); }
</style>
