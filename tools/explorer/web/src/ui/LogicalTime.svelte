<!-- The message diagram with logical clocks, and the calculation of the selected event's clock. -->
<script lang="ts">
  import {untrack} from 'svelte';
  import {CanvasPen, surface} from '../draw/pen';
  import {drawLogicalTime} from '../draw/timeline/logical';
  import {Grid, kAxis, kLeastRow} from '../draw/timeline/logical_grid';
  import type {Explorer} from '../model/explorer.svelte';
  import {kMostEvents, type LogicalEvent} from '../model/logical/clocks';
  import type {Diagram} from '../model/logical/diagram';
  import {handle} from './keys.svelte';
  import {pointIn} from './scale.svelte';
  import {theme} from './theme.svelte';

  const {explorer, diagram}: {explorer: Explorer; diagram: Diagram} = $props();
  const {focus, logical} = $derived(explorer);
  const kDragFrom = 5; // pixels
  const kFewRows = 4; // more may not all be in sight

  let canvas: HTMLCanvasElement;
  let width = $state(0), height = $state(0), focused = $state(false);
  let pressed: {x: number; dragged: boolean} | undefined;

  const grid = $derived(new Grid(diagram, width, height, logical.centre));
  const current = $derived(diagram.selection(undefined, focus.step));
  const selected = $derived(diagram.selection(logical.event, focus.step));

  $effect(() => reveal(current));
  $effect(() => reveal(selected));
  $effect(() => {
    if (!width) return;
    const {palette} = theme;
    drawLogicalTime(new CanvasPen(surface(canvas, width, height), palette.font), {grid, palette, selected, step: focus.step});
  });

  function reveal(event?: LogicalEvent) {
    const column = event?.column ?? 0;
    void logical.kind; // like the width, it changes how many columns fit
    if (width && !untrack(() => grid.contains(column))) logical.centre = column;
  }
  function select(event?: LogicalEvent) {
    logical.event = event?.number;
    if (!event || explorer.hidden) return; // going back would hide the event's future
    void explorer.player.stop();
    void focus.toStep(event.step);
  }
  const move = (to: (from: LogicalEvent) => LogicalEvent | undefined) => () =>
    select(selected ? (to(selected) ?? selected) : diagram.between(0, 0)[0]);
  const commands = $derived([
    {keys: ['ArrowLeft'], run: move(from => from.previous)},
    {keys: ['ArrowRight'], run: move(from => diagram.next(from))},
    {keys: ['ArrowUp'], run: move(from => diagram.across(from, -1))},
    {keys: ['ArrowDown'], run: move(from => diagram.across(from, 1))},
    {keys: ['['], run: move(from => from.send)},
    {keys: [']'], run: move(from => from.receives?.find(receive => diagram.shows(receive)))},
    ...(logical.event === undefined ? [] : [{keys: ['Escape'], run: () => select()}]),
  ]);

  function scroll(pixels: number) {
    logical.centre = grid.centre + pixels / grid.pitch;
  }
  function press(event: PointerEvent) {
    canvas.setPointerCapture(event.pointerId);
    pressed = {x: pointIn(event).x, dragged: false};
  }
  function drag(event: PointerEvent) {
    const {x} = pointIn(event);
    if (!pressed || (!pressed.dragged && Math.abs(x - pressed.x) < kDragFrom)) return;
    scroll(pressed.x - x);
    pressed = {x, dragged: true};
  }
  function release(event: PointerEvent) {
    const {x, y} = pointIn(event);
    if (pressed && !pressed.dragged) select(grid.eventAt(x, y));
  }
  function wheel(event: WheelEvent) {
    if (!event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
    event.preventDefault();
    scroll(event.deltaX || event.deltaY);
  }
</script>

<div class="kinds" role="group" aria-label="Kind of clock">
  <button class="tool" aria-pressed={diagram.kind === 'lamport'} onclick={() => (logical.kind = 'lamport')}>Lamport</button>
  <button class="tool" aria-pressed={diagram.kind === 'vector'} onclick={() => (logical.kind = 'vector')}>Vector</button>
</div>
<div class="selection" aria-live={focused ? 'polite' : 'off'} aria-atomic="true">
  <p class="calculation">
    {#if selected}{diagram.sentence(selected)}: <b>{diagram.calculation(selected)}</b>{:else}No event has happened yet.{/if}
    {#if diagram.kind === 'vector' && diagram.rows.length > kFewRows}for [{diagram.rows.map(node => diagram.run.name(node)).join()}]{/if}
    {#if diagram.clocks.events.length >= kMostEvents}(Clocks end after {kMostEvents.toLocaleString('en')} events.){/if}
  </p>
  <p class="totals">
    {#each Object.entries(selected ? diagram.totals(selected) : {}) as [name, count] (name)}<span class={name}>{count} {name}</span>{/each}
  </p>
</div>
<div class="events" bind:clientWidth={width} bind:clientHeight={height} style:min-height="{kAxis + kLeastRow * diagram.rows.length}px">
  <!-- svelte-ignore a11y_no_interactive_element_to_noninteractive_role -->
  <canvas
    bind:this={canvas}
    bind:focused
    tabindex="0"
    role="application"
    aria-label="Logical time: one row per node. Arrow keys select an event, square brackets follow its message, and Escape returns to the current step."
    onkeydown={event => handle(event, commands)}
    onpointerdown={press}
    onpointermove={drag}
    onpointerup={release}
    onlostpointercapture={() => (pressed = undefined)}
    onwheel={wheel}
  ></canvas>
</div>

<style>
  .kinds { grid-area: kinds; display: flex; gap: 2px; font-size: 13px; }
  .tool { height: 26px; }
  .selection { display: contents; font-size: 14px; line-height: 17px; }
  .calculation { grid-area: calculation; overflow-wrap: anywhere; }
  b { display: inline-block; font-weight: 600; }
  .totals { grid-area: totals; display: flex; flex-wrap: wrap; gap: 6px; align-items: center; font-size: 0.9em; }
  span { padding: 0 7px; border: 2px solid; border-radius: 3px; white-space: nowrap; }
  .past { background: var(--t1); border-color: var(--t1); color: var(--bg); }
  .concurrent { border: 1.5px dashed var(--ink-2); border-radius: 1em; }
  .future { border-color: var(--t3); }
  .events { grid-area: events; align-self: stretch; position: relative; }
  canvas { position: absolute; inset: 0; width: 100%; height: 100%; cursor: pointer; touch-action: pan-y; }
  canvas:focus-visible { outline: 1.5px solid var(--arc); outline-offset: -1.5px; }
</style>
