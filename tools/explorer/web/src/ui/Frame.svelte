<!-- One picture, with a chooser if there are several, and a button that lets it fill the window. -->
<script lang="ts">
  import type {Explorer} from '../model/explorer.svelte';
  import Icon from './Icon.svelte';
  import type {NamedPicture} from './named_picture';

  interface Props {
    explorer: Explorer;
    pictures: NamedPicture[];
    chosen?: string; // a name; if no picture has it, the first is shown
    choose?: (name: string) => void;
    isFilling: boolean;
    fill: (on: boolean) => void;
  }
  const {explorer, pictures, chosen, choose, isFilling, fill}: Props = $props();
  const {name, kind, title = name, view: View} = $derived(pictures.find(one => one.name === chosen) ?? pictures[0]);
  const isBare = $derived(kind === 'cluster' && pictures.length === 1);

  // After a choice by pointer, the keys belong to the clock again.
  let isByPointer = false;
  function change({currentTarget: select}: Event & {currentTarget: HTMLSelectElement}) {
    choose?.(select.value);
    if (isByPointer) select.blur();
  }
</script>

<div class={['frame', {filling: isFilling}]}>
  <div class={['bar', {bare: isBare}]}>
    {#if pictures.length > 1}
      <select class="act" aria-label="Picture" value={name} onchange={change} onpointerdown={() => (isByPointer = true)} onkeydown={() => (isByPointer = false)}>
        {#each pictures as one (one.name)}<option value={one.name}>{one.title ?? one.name}</option>{/each}
      </select>
    {:else if !isBare}<h2>{title}</h2>{/if}
    <button class="tool fill" aria-label="Fill the window with {title}" title="Fill the window" aria-pressed={isFilling} onclick={() => fill(!isFilling)}
      ><Icon name={isFilling ? 'shrink' : 'expand'} /></button
    >
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="picture" role="group" aria-label={title} data-picture={name} tabindex={kind === 'cluster' ? undefined : 0}><View {explorer} /></div>
</div>

<style>
  .frame {
    position: relative; flex: 1 1 0; display: flex; flex-direction: column; min-width: 0; min-height: 0;
    border: 1px solid var(--line); border-radius: 12px;
  }
  .bar { flex: none; display: flex; align-items: center; gap: 8px; padding: 5px 5px 0 8px; }
  .bare { position: absolute; z-index: 1; top: 0; right: 0; }
  select, h2 { min-width: 0; font-size: 17px; font-weight: 600; }
  select { padding: 0 6px; }
  h2 { padding-left: 4px; line-height: 24px; color: var(--ink); }
  .fill { margin-left: auto; padding: 0; }
  .picture {
    position: relative; flex: 1 1 0; display: flex; flex-direction: column; min-width: 0; min-height: 0;
    padding: 6px 12px 8px; overflow: auto; outline-offset: -2px;
  }
  @media (max-width: 899px) {
    .frame { flex: none; }
    .picture { flex: none; height: min(105vw, 460px); padding-inline: 6px; }
    .filling .picture { height: max(320px, 100 * var(--vh) - 250px); }
  }
</style>
