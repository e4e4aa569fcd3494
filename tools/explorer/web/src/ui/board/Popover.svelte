<!-- A menu beside an element, or at the bottom of a phone. It takes the keyboard's focus and returns it. -->
<script lang="ts">
  import {onMount, type Snippet} from 'svelte';
  import Icon from '../Icon.svelte';
  import {scale} from '../../draw/scale.svelte';

  interface Props {
    anchor: () => HTMLElement | SVGElement | null;
    close: () => void;
    children: Snippet;
  }
  const {anchor, close, children}: Props = $props();
  const kMargin = 8;
  let box: HTMLElement, opener: ReturnType<typeof anchor>;
  let wanted = $state({x: 0, y: 0}), width = $state(0), height = $state(0);
  const within = (place: number, room: number) => `${Math.max(kMargin, Math.min(place / scale.factor, room - kMargin))}px`;

  onMount(() => {
    opener = anchor();
    const {right, top} = (opener ?? box.parentElement!).getBoundingClientRect();
    const byKeyboard = opener?.matches(':focus-visible');
    wanted = {x: right + kMargin, y: top};
    box.focus({preventScroll: true});
    return () => byKeyboard && opener?.focus({preventScroll: true});
  });
  function closeIfOutside({target}: PointerEvent) {
    if (!box.contains(target as Node) && !opener?.contains(target as Node)) close();
  }
</script>

<svelte:window onpointerdowncapture={closeIfOutside} onkeydown={event => event.key === 'Escape' && close()} />

<div
  role="dialog"
  aria-label="Actions"
  tabindex="-1"
  bind:this={box}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  style:--x={within(wanted.x, innerWidth / scale.factor - width)}
  style:--y={within(wanted.y, innerHeight / scale.factor - height)}
>
  {@render children()}
  <button class="tool" aria-label="Close" onclick={close}><Icon name="close" size={12} /></button>
</div>

<style>
  div, div:focus-visible {
    position: fixed; z-index: 4; left: var(--x); top: var(--y); width: 460px; max-height: calc(100 * var(--vh) - 16px); overflow-y: auto;
    display: grid; gap: 8px; padding: 12px 14px 14px; border: 1px solid var(--line-2); border-radius: 10px; outline: none;
    background: var(--surface); box-shadow: 0 8px 28px #0003; font-size: 16px; line-height: 22px;
  }
  button { position: absolute; top: 5px; right: 5px; }
  @media (max-width: 719px) {
    div, div:focus-visible { inset: auto 0 0; width: auto; max-height: 60vh; border-radius: 12px 12px 0 0; }
    div :global(.act) { height: 40px; }
  }
</style>
