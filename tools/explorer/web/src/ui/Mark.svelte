<!-- One of the marks of draw/shapes.ts, inside an SVG. -->
<script lang="ts">
  import {marksOf, textInk} from '../draw/shapes';
  import type {Shape} from '../model/family';

  interface Props {
    shape: Shape;
    tone: string; // a colour
    text?: string;
    scale?: number;
  }
  const {shape, tone, text, scale = 1}: Props = $props();
  const ink = $derived({tone, on: 'var(--on-tone)', bg: 'var(--bg)', fault: 'var(--fault)'});
</script>

<g transform={scale === 1 ? undefined : `scale(${scale})`}>
  {#each marksOf(shape) as mark (mark.d)}
    <path
      d={mark.d}
      fill={mark.fill ? ink[mark.fill] : 'none'}
      stroke={mark.stroke && ink[mark.stroke]}
      stroke-width={mark.width}
      stroke-linecap="round"
      stroke-linejoin="round"
    />
  {/each}
  {#if text}
    <text
      text-anchor="middle"
      y="4.5"
      font-size={text.length > 2 ? 10 : 12.5}
      font-weight="680"
      fill={ink[textInk(shape)]}>{text}</text
    >
  {/if}
</g>
