<!-- Draws the message diagram, and passes the pointer's and the keyboard's input to the explorer. -->
<script lang="ts">
  import {untrack} from 'svelte';
  import type {Arrow} from '../../../../report/pages/diagram/chart.js';
  import {LEAST_ROW} from '../../../../report/pages/diagram/frame.js';
  import {hit} from '../../../../report/pages/diagram/layout.js';
  import {svgOf} from '../../../../report/pages/diagram/svg.js';
  import {pointAcross} from '../draw/diagram/clocks';
  import type {MessageDiagram} from '../draw/diagram/message_diagram.svelte';
  import type {Explorer} from '../model/explorer.svelte';
  import type {LogicalEvent} from '../model/logical/clocks';
  import {handle} from './keys.svelte';
  import {pointIn} from './scale.svelte';

  // `parting`: the time at which another run diverges from this one.
  const {explorer, diagram, parting}: {explorer: Explorer; diagram: MessageDiagram; parting?: number} = $props();
  const {focus, player, logical, zoom} = $derived(explorer);
  const {clocks, selected} = $derived(diagram);
  const kDragFrom = 5; // pixels
  const kLeastClockRow = 34;
  let width = $state(0), height = $state(0);
  let pressed: {x: number; dragged: boolean} | undefined;

  $effect.pre(() => void Object.assign(diagram, {width, height, parting}));
  $effect(() => {
    void [focus.step, selected, logical.kind, width];
    untrack(() => {
      if (explorer.diagram.pin && !diagram.showsPresent) explorer.diagram.pin = undefined;
    });
  });
  $effect(() => {
    void focus.time;
    if (diagram.isToScale) zoom.follow();
  });

  function select(event?: number) {
    diagram.scroll(0);
    logical.event = event;
    if (event === undefined || explorer.hidden) return; // going back would hide the event's future
    void player.stop();
    void focus.toStep(focus.run!.columns.step[event]);
  }
  const move = (to: (from: LogicalEvent) => number | undefined) => () =>
    select(selected ? (to(selected) ?? selected.number) : clocks!.clocks.events.find(event => clocks!.shows(event))?.number);
  const commands = $derived(!clocks ? [] : [
    {keys: ['ArrowLeft'], run: move(from => from.previous?.number)},
    {keys: ['ArrowRight'], run: move(from => clocks.next(from)?.number)},
    {keys: ['ArrowUp'], run: move(from => pointAcross(diagram.points, from.number, -1)?.event)},
    {keys: ['ArrowDown'], run: move(from => pointAcross(diagram.points, from.number, 1)?.event)},
    {keys: ['['], run: move(from => from.send?.number)},
    {keys: [']'], run: move(from => from.receives?.find(receive => clocks.shows(receive))?.number)},
    ...(logical.event === undefined ? [] : [{keys: ['Escape'], run: () => select()}]),
  ]);

  // Goes to a time at which the message is in flight, so that the user can act on it.
  function visit({event, from, to, lost}: Arrow) {
    const {step} = focus.run!.columns, end = (to ?? lost)?.time ?? Infinity;
    if (step[event] <= focus.step && focus.time < end) return;
    void (end > from.time && end < Infinity ? focus.toTime((from.time + end) / 2) : focus.toStep(step[event]));
  }
  function click(x: number, y: number) {
    const {row, point, arrow, at} = hit(diagram.layout, x, y);
    if (clocks) return select(point?.event);
    void player.stop();
    if (row !== undefined) return focus.choose(focus.node === diagram.rows[row] ? {} : {node: diagram.rows[row]});
    diagram.scroll(0);
    focus.choose({message: arrow?.event});
    if (arrow) visit(arrow);
    else if (diagram.isToScale && !point) void focus.toTime(diagram.timeAt(x - diagram.frame.left));
    else if (at) void focus.toStep(focus.run!.columns.step[at.event]);
  }

  function press(event: PointerEvent & {currentTarget: Element}) {
    event.currentTarget.setPointerCapture(event.pointerId);
    pressed = {x: pointIn(event).x, dragged: false};
  }
  function drag(event: PointerEvent) {
    const {x} = pointIn(event);
    if (!pressed || (!pressed.dragged && Math.abs(x - pressed.x) < kDragFrom)) return;
    diagram.scroll(pressed.x - x);
    pressed = {x, dragged: true};
  }
  function release(event: PointerEvent) {
    if (pressed && !pressed.dragged) click(pointIn(event).x, pointIn(event).y);
  }
  function wheel(event: WheelEvent & {currentTarget: Element}) {
    const {deltaX, deltaY, shiftKey, currentTarget: {parentElement: frame}} = event, factor = Math.exp(-deltaY / 400);
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) diagram.scroll(deltaX || deltaY);
    else if (clocks || frame!.scrollHeight > frame!.clientHeight) return; // the wheel scrolls the rows
    else if (diagram.isToScale) zoom.by(factor, focus.axis.place(diagram.timeAt(pointIn(event).x - diagram.frame.left)));
    else explorer.diagram.zoomBy(factor);
    event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class="diagram"
  bind:clientWidth={width}
  bind:clientHeight={height}
  style:min-height="{(diagram.rows.length + 1) * (clocks ? kLeastClockRow : LEAST_ROW)}px"
  tabindex="0"
  role="application"
  aria-label={clocks
    ? 'Logical time: one row per node. Arrow keys select an event, square brackets follow its message, and Escape returns to the current step.'
    : 'Timeline: one row per node, with time from left to right. Arrow keys step, plus and minus zoom.'}
  onkeydown={event => handle(event, commands)}
  onpointerdown={press}
  onpointermove={drag}
  onpointerup={release}
  onlostpointercapture={() => (pressed = undefined)}
  onwheel={wheel}
>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- svgOf escapes all text -->
  <div aria-hidden="true">{#if diagram.width}{@html svgOf(diagram.layout)}{/if}</div>
  {#if diagram.isCrowded}<p>Zoom in to see the messages.</p>{/if}
</div>

<style>
  .diagram { position: relative; flex: 1 1 0; cursor: pointer; touch-action: pan-y; user-select: none; }
  .diagram:focus-visible { outline: 1.5px solid var(--arc); outline-offset: 0; }
  .diagram > div { position: absolute; inset: 0; overflow: hidden; }
  p { position: absolute; right: 0; bottom: 0; padding: 0 4px; background: var(--bg); color: var(--ink-2); }
</style>
