<!-- The space-time diagram. What happened lies on one canvas, drawn when the window or the run changes;
     the present moment moves over it on another. -->
<script lang="ts">
  import {CanvasPen, surface} from '../draw/pen';
  import {drawTimeline} from '../draw/timeline';
  import {hit} from '../draw/timeline/hit';
  import {drawPresent} from '../draw/timeline/present';
  import {Layout} from '../draw/timeline/scene';
  import type {Explorer} from '../model/explorer.svelte';
  import {sceneOf} from './picture';
  import {pointIn} from './scale.svelte';
  import {theme} from './theme.svelte';

  const {explorer, mark}: {explorer: Explorer; mark?: number} = $props();
  const {focus, player, zoom} = explorer;

  let past: HTMLCanvasElement, present: HTMLCanvasElement;
  let width = $state(0), height = $state(0);

  const scene = $derived(sceneOf(explorer, width, height, mark));
  const layout = $derived(new Layout(scene));

  $effect(() => {
    if (width) drawTimeline(new CanvasPen(surface(past, width, height), theme.palette.font), scene, layout);
  });
  $effect(() => {
    if (!width) return;
    const pen = new CanvasPen(surface(present, width, height), theme.palette.font);
    drawPresent(pen, scene, layout, explorer);
  });
  $effect(() => {
    void focus.time;
    zoom.follow();
  });

  function press(event: PointerEvent) {
    present.setPointerCapture(event.pointerId);
    void player.stop();
    const found = hit(scene, layout, pointIn(event).x, pointIn(event).y);
    if (found.node) return focus.choose(focus.node === found.node ? {} : {node: found.node});
    focus.choose({message: found.message});
    if (found.step !== undefined) void focus.toStep(found.step);
    else if (found.time !== undefined) void focus.toTime(found.time);
  }
  function drag(event: PointerEvent) {
    if (present.hasPointerCapture(event.pointerId) && pointIn(event).x > layout.left && !focus.node)
      void focus.toTime(layout.time(pointIn(event).x));
  }
  function wheel(event: WheelEvent) {
    event.preventDefault();
    const {deltaX, deltaY, shiftKey} = event;
    const pixels = layout.right - layout.left, size = zoom.to - zoom.from;
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) zoom.pan(((deltaX || deltaY) / pixels) * size);
    else zoom.by(Math.exp(-deltaY / 400), zoom.from + ((pointIn(event).x - layout.left) / pixels) * size);
  }
  // Svelte's own wheel listeners are passive, and the page would scroll as well.
  const zoomable = (canvas: HTMLCanvasElement) => {
    canvas.addEventListener('wheel', wheel, {passive: false});
    return () => canvas.removeEventListener('wheel', wheel);
  };
</script>

<div class="map" bind:clientWidth={width} bind:clientHeight={height} style:--rows={explorer.shown.length}>
  <canvas bind:this={past} aria-hidden="true"></canvas>
  <!-- svelte-ignore a11y_no_interactive_element_to_noninteractive_role -->
  <canvas
    bind:this={present}
    {@attach zoomable}
    class="present"
    tabindex="0"
    role="application"
    aria-label="Timeline: one row per server, with time from left to right. Arrow keys step, plus and minus zoom."
    onpointerdown={press}
    onpointermove={drag}
  ></canvas>
</div>

<style>
  .map { position: relative; width: 100%; height: var(--map, clamp(214px, calc(46px + var(--rows) * 42px + 6px), 262px)); }
  canvas { position: absolute; inset: 0; width: 100%; height: 100%; display: block; }
  .present { cursor: crosshair; touch-action: pan-y; }
  .present:focus-visible { outline: 1.5px solid var(--arc); outline-offset: 3px; }
  @media (min-width: 1121px) and (max-height: 870px) { .map { height: var(--map, 214px); } }
</style>
