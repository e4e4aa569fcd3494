// The explorer's message diagram at one size. It reads only the part of the trace around what is in sight.
import {type Axis, Columns, eventAxis, timeAxis, type Viewport, viewportFor} from '../../../../../report/pages/diagram/axes.js';
import {type Arrow, countWhile} from '../../../../../report/pages/diagram/chart.js';
import {foldPeriodic} from '../../../../../report/pages/diagram/folding.js';
import {type ArrowLook, frameFor} from '../../../../../report/pages/diagram/frame.js';
import {layOut} from '../../../../../report/pages/diagram/layout.js';
import {clockSize} from '../../../../../report/pages/diagram/marks.js';
import type {Measure} from '../../../../../report/pages/diagram/sheet.js';
import {seconds} from '../../model/changes';
import {badges} from '../../model/counterexample';
import type {Explorer} from '../../model/explorer.svelte';
import {deviationsOf} from '../../model/flights';
import {kMostNodes} from '../../model/logical/clocks';
import {Diagram} from '../../model/logical/diagram';
import {exchange} from '../../model/trace';
import {toneName} from '../palette';
import {clockPoints, pathLook} from './clocks';
import {spansBetween} from './spans';
import {faultsBetween, stepsBetween} from './steps';

const kReach = 10_000, kBlock = 1024; // events that are read on each side, and by which that part moves
const kMostToScale = 5000, kLookBack = 500; // events
const kLeastPitch = 3, kRightMargin = 12; // pixels

export class MessageDiagram {
  width = $state(0);
  height = $state(0);
  parting = $state<number>(); // ns at which another run diverges

  constructor(private readonly explorer: Explorer, private readonly measure: Measure) {}

  private get run() {
    return this.explorer.focus.run!;
  }
  // A live run has no clocks, because it reports only some messages.
  get canShowClocks(): boolean {
    return !this.explorer.live && !this.explorer.focus.shared && this.run.opened.nodes.length <= kMostNodes;
  }
  readonly clocks = $derived.by(() => {
    const {logical: {kind}, hidden, focus, servers, shown} = this.explorer, unused = servers.filter(name => !shown.includes(name));
    return kind && this.canShowClocks ? new Diagram(this.run, kind, hidden ? focus.step : Infinity, unused) : undefined;
  });
  readonly selected = $derived.by(() => this.clocks?.selection(this.explorer.logical.event, this.explorer.focus.step));
  readonly isToScale = $derived.by(() => !this.clocks && (this.explorer.focus.honest || !!this.explorer.focus.shared));

  readonly rows = $derived.by(() => {
    const {clocks, run, explorer: {shown, clients}} = this;
    return clocks ? clocks.rows.map(node => run.name(node)) : [...shown, ...clients];
  });
  readonly frame = $derived.by(() => frameFor(this.rows, this.width, this.height, this.measure));
  private readonly lastEvent = $derived.by(() => (this.run.stepEvent[this.explorer.focus.step + 1] ?? this.run.columns.time.length) - 1);

  // The first and the last event that are read.
  private readonly block = $derived.by(() => Math.floor((this.explorer.diagram.pin?.event ?? this.lastEvent) / kBlock) * kBlock);
  private readonly first = $derived.by(() =>
    Math.max(0, this.isToScale ? this.run.flights.before(this.timeAt(0)) - kLookBack : this.block - kReach));
  private readonly last = $derived.by(() => Math.min(
    this.explorer.hidden ? this.lastEvent : this.run.columns.time.length - 1,
    this.isToScale ? this.run.flights.before(this.timeAt(this.frame.room)) + kLookBack : this.block + kReach,
  ));
  readonly isCrowded = $derived.by(() => this.isToScale && this.last - this.first > kMostToScale);

  readonly points = $derived.by(() => {
    const {clocks, run, rows, explorer: {diagram, focus}} = this;
    if (clocks) return clockPoints(clocks, diagram.pin?.event ?? this.selected?.number ?? 0, this.selected);
    const points = (this.isCrowded ? faultsBetween : stepsBetween)(run, rows, this.first, this.last);
    for (const {label, step, node, late} of run.opened.violations.length ? badges(run, focus.step) : []) {
      const all = points.slice(countWhile(points, ({event}) => event < run.stepEvent[step]), countWhile(points, ({event}) => event < run.stepEvent[step + 1]));
      const point = all.find(({row}) => row === rows.indexOf(node ?? ''));
      if (point) Object.assign(point, {notable: true, apart: true, pins: [...point.pins ?? [], {text: label, color: late ? 'fault' : 'ink'}]});
    }
    if (!diagram.unfolded) foldPeriodic(points);
    return points;
  });
  private readonly columns = $derived.by(() => new Columns(this.points));

  // The column of the selected event, or the last one that has happened.
  private get present(): number {
    const {columns, selected, explorer: {focus}} = this, event = selected?.number ?? this.lastEvent;
    return this.clocks
      ? columns.points.find(point => point.event === event)?.column ?? (event < columns.points[0]?.event ? -1 : columns.count)
      : columns.columnAt({event, time: focus.time}) - 0.5;
  }
  // The column of the user's latest action, or of the first step that explains a violation.
  private get since(): number | undefined {
    const {experiment, focus} = this.explorer;
    const time = experiment.story.findLast(({at_ns = Infinity}) => at_ns <= focus.time)?.at_ns ?? this.points.find(({pins}) => pins)?.time;
    return time === undefined || this.clocks ? undefined : this.columns.columnAt({event: -1, time}) + 0.5;
  }
  private readonly viewport: Viewport = $derived.by(() => {
    const {columns, frame, present: now, explorer: {diagram: {pin, zoom}}} = this, {room, font} = frame, {count} = columns;
    const least = Math.max(0, ...columns.points.map(point => (point.clock ? 2 * clockSize(frame, point)[0] + 2.2 * font : 0)));
    const own = viewportFor({count, since: this.since ?? (count * 2.2 * font < room ? 0 : now), now, room, font, least});
    const pitch = Math.max(least, kLeastPitch, (pin?.pitch ?? own.pitch) * zoom);
    const first = pin ? columns.columnAt(pin, pin.row) + pin.offset : now + 1 - ((now + 1 - own.first) * own.pitch) / pitch;
    return {first: Math.max(0, Math.min(count - 1, first)), pitch};
  });
  get showsPresent(): boolean {
    const {first, pitch} = this.viewport;
    return this.present >= first - 0.1 && this.present + 1 <= first + this.frame.room / pitch;
  }
  // Moves the columns to the left, and keeps them there while the current step is in sight.
  scroll(pixels: number): void {
    const {diagram, zoom} = this.explorer;
    if (this.isToScale) return zoom.pan((pixels / this.frame.room) * (zoom.to - zoom.from));
    const {points, count} = this.columns, {first, pitch} = this.viewport;
    const edge = Math.max(0, Math.min(first + pixels / pitch, Math.max(first, count + 0.5 - this.frame.room / pitch)));
    const point = points.find(({column}) => column! >= edge) ?? points.at(-1);
    if (point) diagram.pin = {event: point.event, time: point.time, row: point.row, offset: edge - point.column!, pitch: pitch / diagram.zoom};
  }

  // On the scale of time; `x` counts from the axis's left edge.
  timeAt(x: number): number {
    const {focus, zoom: {from, to}} = this.explorer;
    return focus.axis.time(from + (x / (this.frame.room - kRightMargin)) * (to - from));
  }
  private get axis(): Axis {
    const {room} = this.frame, {focus, zoom: {from, to}} = this.explorer;
    if (!this.isToScale) return eventAxis(this.columns, this.viewport, room);
    return timeAxis(this.points, time => ((focus.axis.place(time) - from) / (to - from)) * (room - kRightMargin), x => this.timeAt(x), room);
  }

  private readonly traced = $derived.by(() => (this.explorer.traced ? exchange(this.run, this.explorer.focus.step) : undefined));
  private get lookOf(): (arrow: Arrow) => ArrowLook {
    const {traced, run, explorer: {family, focus}} = this, {columns: {step}, details} = run, {message} = focus;
    return ({event, from, to, folded}) => {
      const sent = folded ? undefined : details.get(event), tone = sent && family.message(sent).tone;
      const isOnChain = to && traced?.chain.has(step[from.event]) && traced.chain.has(step[to.event]);
      const weight = message === event || isOnChain ? 'strong' : traced && !traced.all.has(step[from.event]) ? 'faint' : undefined;
      const color = deviationsOf(run, event, focus.step).length > 0 ? 'fault' : tone ? toneName(tone) : undefined;
      return {weight, title: sent?.text, color: message === event ? 'ink' : color};
    };
  }

  readonly layout = $derived.by(() => {
    const {rows, points, frame, clocks, parting, axis, explorer: {focus, lanes, cuts, hidden}} = this;
    const now = {event: this.lastEvent, time: focus.time}, known = clocks && !hidden ? {event: Infinity, time: Infinity} : now;
    const spans = clocks ? [] : spansBetween(rows, lanes, cuts, this.isToScale ? this.timeAt(0) : points[0]?.time ?? 0, now.time);
    const rules = parting === undefined ? [] : [{at: {event: 0, time: parting}, text: 'diverges', color: 'ink' as const}];
    return layOut({chart: {rows, points, spans, rules}, frame, axis, now, known, timeText: seconds, lookOf: clocks ? pathLook : this.lookOf});
  });
}
