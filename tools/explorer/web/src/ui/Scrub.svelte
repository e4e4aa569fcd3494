<!-- The whole run in one strip: who led, and what broke. -->
<script lang="ts">
  import {drawStrip} from '../draw/strip';
  import {CanvasPen, surface} from '../draw/pen';
  import {seconds} from '../model/changes';
  import type {Explorer} from '../model/explorer.svelte';
  import {pointIn} from './scale.svelte';
  import {theme} from './theme.svelte';

  const {explorer}: {explorer: Explorer} = $props();
  const {focus, player, zoom} = explorer;
  const kEdge = 10;

  let canvas: HTMLCanvasElement;
  let width = $state(0), height = $state(0);

  $effect(() => {
    if (!width) return;
    const {axis, time, run} = focus, {lanes, shown} = explorer, {palette} = theme, until = explorer.hidesFuture ? time : focus.end;
    const pen = new CanvasPen(surface(canvas, width, height), palette.font);
    drawStrip(pen, {run: run!, axis, lanes, rows: shown, time, until, width, height, palette, edge: kEdge});
  });

  function drag(event: PointerEvent) {
    if (event.type === 'pointerdown') canvas.setPointerCapture(event.pointerId);
    else if (!canvas.hasPointerCapture(event.pointerId)) return;
    void player.stop();
    const share = (pointIn(event).x - kEdge) / (width - 2 * kEdge);
    void focus.toTime(focus.axis.time(share * focus.axis.length));
    zoom.follow();
  }
  function key(event: KeyboardEvent) {
    const far = {PageUp: -0.1, PageDown: 0.1}[event.key];
    if (far === undefined) return; // arrows step, as everywhere
    event.preventDefault();
    void focus.toTime(focus.axis.time(focus.axis.place(focus.time) + far * focus.axis.length));
  }
</script>

<div class="scrub" bind:clientWidth={width} bind:clientHeight={height}>
  <canvas
    bind:this={canvas}
    role="slider"
    tabindex="0"
    aria-label="Time"
    aria-valuemin="0"
    aria-valuemax={Math.round(focus.end / 1e6)}
    aria-valuenow={Math.round(focus.time / 1e6)}
    aria-valuetext={seconds(focus.time)}
    onpointerdown={drag}
    onpointermove={drag}
    onkeydown={key}
  ></canvas>
</div>

<style>
  .scrub { flex: 1; height: 36px; min-width: 0; position: relative; }
  canvas { position: absolute; inset: 0; width: 100%; height: 100%; cursor: pointer; touch-action: none; }
  canvas:focus-visible { outline: 1.5px solid var(--arc); outline-offset: 3px; }
</style>
