<!-- A picture over time with rows of its own: the axis on top, what has not happened yet pale, and the
     present moment over it. A click moves the whole run there. -->
<script lang="ts">
  import {CanvasPen, type Pen, surface} from '../../draw/pen';
  import {scale} from '../../draw/scale.svelte';
  import {drawAxis, drawNow} from '../../draw/timeline/axis';
  import {kTop, Layout, type Scene} from '../../draw/timeline/scene';
  import type {Axis} from '../../model/axis';
  import type {Explorer} from '../../model/explorer.svelte';
  import {pointIn as pixelIn} from '../../ui/scale.svelte';
  import {theme} from '../../ui/theme.svelte';

  interface Props {
    explorer: Explorer;
    rows: string[];
    row?: number; // pixels
    axis?: Axis; // absent: the page's own, as far as the time line shows it
    from?: number; // places of that axis
    to?: number;
    says: string; // for who cannot see it
    draw(pen: Pen, scene: Scene, at: Layout): void;
    names(pen: Pen, scene: Scene, at: Layout): void; // left of the rows, as they are now
    pick?(at: Layout, x: number, y: number): number | undefined; // a time, where something was hit
  }
  const {explorer, rows, row = 44, axis, from, to, says, draw, names, pick}: Props = $props();
  const {focus, player, zoom} = explorer;

  let canvas: HTMLCanvasElement, pixelWidth = $state(0), pixelHeight = $state(0);
  const kLeastRow = 17, kTallestRow = 2; // where the page limits the height; times the usual one
  // The picture is drawn with text of 12 units, and magnified as far as its box allows.
  const magnified = $derived(Math.max(1, Math.min(
    Math.max(4 / 3, pixelWidth / 760), pixelWidth / 400, pixelHeight / (kTop + 6 + rows.length * row))));
  const width = $derived(pixelWidth / magnified), height = $derived(pixelHeight / magnified);
  const heightFor = (each: number) => `${kTop + 6 + rows.length * each}px`;
  function pointIn(event: PointerEvent) {
    const {x, y} = pixelIn(event);
    return {x: x / magnified, y: y / magnified};
  }
  const scene: Scene = $derived({
    run: focus.run!, cuts: explorer.cuts,
    rows, axis: axis ?? focus.axis, from: from ?? zoom.from, to: to ?? zoom.to, width, height,
    palette: theme.palette,
  });
  const layout = $derived(new Layout(scene));

  $effect(() => {
    if (!width || !height) return;
    const pen = new CanvasPen(surface(canvas, width, height, (devicePixelRatio || 1) * scale.factor * magnified), theme.palette.font), {left, right} = layout;
    pen.within(left - 1, 0, right - left + 15, height, () => {
      drawAxis(pen, scene, layout);
      draw(pen, scene, layout);
      const x = Math.max(left - 1, layout.x(focus.time)), alpha = explorer.hidden ? 1 : 0.66;
      if (focus.time < scene.run.end) pen.box(x, explorer.hidden ? 0 : kTop - 6, right + 15 - x, height, 0, {fill: theme.palette.bg, alpha});
    });
    names(pen, scene, layout);
    drawNow(pen, scene, layout, focus.time);
  });

  function go(event: PointerEvent) {
    if (pointIn(event).x < layout.left) return;
    const hit = event.type === 'pointerdown' ? pick?.(layout, pointIn(event).x, pointIn(event).y) : undefined;
    void focus.toTime(hit ?? layout.time(pointIn(event).x));
  }
  function press(event: PointerEvent) {
    canvas.setPointerCapture(event.pointerId);
    player.stop();
    const node = pointIn(event).x < layout.left ? layout.node(pointIn(event).y)?.split(' ')[0] : undefined;
    if (node && explorer.shown.includes(node)) focus.choose(focus.node === node ? {} : {node});
    go(event);
  }
</script>

<div bind:clientWidth={pixelWidth} bind:clientHeight={pixelHeight} style:height={heightFor(row)} style:min-height={heightFor(Math.min(row * 0.75, kLeastRow))}
  style:--usual={heightFor(row * kTallestRow)}>
  <!-- svelte-ignore a11y_no_interactive_element_to_noninteractive_role -->
  <canvas
    bind:this={canvas}
    tabindex="0"
    role="application"
    aria-label={says}
    onpointerdown={press}
    onpointermove={event => canvas.hasPointerCapture(event.pointerId) && go(event)}
  ></canvas>
</div>

<style>
  div { flex: 1 1 auto; width: 100%; max-height: calc(1.5 * var(--usual)); position: relative; }
  canvas { position: absolute; inset: 0; width: 100%; height: 100%; display: block; cursor: crosshair; touch-action: pan-y; }
  canvas:focus-visible { outline: 1.5px solid var(--arc); outline-offset: 3px; }
</style>
