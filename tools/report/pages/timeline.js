// Shows the message diagram on a run's page, with its options and its legend.
import {Columns, eventAxis, timeAxis} from './diagram/axes.js';
import {foldAllButNotable, foldPeriodic, unfold} from './diagram/folding.js';
import {frameFor} from './diagram/frame.js';
import {hit, layOut} from './diagram/layout.js';
import {measureIn, svgOf} from './diagram/svg.js';
import {add, byId, seconds} from './markup.js';
import {chartOf} from './run_chart.js';
/**
 * @typedef {import('./diagram/chart.js').Moment} Moment
 * @typedef {import('./run_lists.js').Lists} Lists
 * @typedef {import('./run_lists.js').Run} Run
 */

const VIEWS = ['Key moments', 'Every event', 'To scale'];
const ROW = 46, MARGIN = 16, NARROWEST = 34, ROOMY = 70, WIDEST = 260;  // pixels
const FEW_MESSAGES = 80;  // of more, the key moments are only the marked steps

// The diagram is as wide as the page. An empty strip gives its box the scroll bar of the whole run.
export class Timeline {
  #measure = measureIn(getComputedStyle(document.body).fontFamily);
  #view = '';
  /** @type {Moment} */
  #now;
  /** @type {Columns} */
  #columns;
  /** @type {import('./diagram/layout.js').Layout} */
  #layout;

  /**
   * @param {Run} run
   * @param {Lists} lists
   * @param {(at: Moment) => void} select
   */
  constructor(run, lists, select) {
    const section = byId('timeline');
    this.run = run;
    this.chart = chartOf(run, lists);
    this.#now = run.failure ?? {event: 0, time: 0};
    this.isLong = lists.log.filter(({kind}) => kind === 'message' || kind === 'operation').length > FEW_MESSAGES;
    this.tools = add(section, 'div', {className: 'bar'});
    add(this.tools, 'h2', {textContent: 'Timeline'});
    add(this.tools, 'i', {id: 'moment', role: 'status'});
    for (const name of VIEWS) add(this.tools, 'button', {textContent: name, onclick: () => this.#choose(name)});
    this.box = add(section, 'div', {className: 'chart', tabIndex: 0, role: 'group', ariaLabel: 'Timeline', onscroll: () => this.#draw()});
    this.picture = add(this.box, 'div', {ariaHidden: 'true'});
    this.strip = add(this.box, 'span');
    this.picture.onclick = ({clientX, clientY}) => {
      const {x, y} = this.picture.getBoundingClientRect(), {point, arrow, at} = hit(this.#layout, clientX - x, clientY - y);
      if (at) select(point ?? arrow?.to ?? arrow?.lost ?? at);
    };
    addEventListener('resize', () => this.#draw());
    this.#addLegend(add(section, 'p', {className: 'key'}));
    // Tasks are best seen to scale, unless most are then too short to see.
    const tasks = run.spans.filter(({kind}) => kind === 'task');
    const hasLongTasks = tasks.filter(({from, to}) => to.time - from.time > run.end.time / 50).length > tasks.length * 0.75;
    this.#choose(run.failure && !hasLongTasks ? 'Key moments' : 'To scale');
  }

  // Moves the cursor, and scrolls to it.
  /** @param {Moment} now */
  show(now) {
    this.#now = now;
    this.#draw();
    const {axis, frame: {room}} = this.#layout.scene, x = axis.x(now);
    if (x < 0 || x > room) this.box.scrollLeft += x - room * 0.8;
    byId('moment').textContent = `${seconds(now.time)}s, event ${now.event}`;
  }

  /** @param {HTMLElement} legend */
  #addLegend(legend) {
    for (const [textContent, color] of this.chart.legend) {
      const entry = add(legend, 'span', {textContent}), swatch = add(entry, 'b');
      swatch.style.color = `var(--${color})`;
      entry.prepend(swatch);
    }
    const arrows = this.chart.points.flatMap(({sent}) => sent);
    if (arrows.some(({lost}) => lost)) add(legend, 'span', {textContent: '× lost message'});
    if (arrows.some(({lost, to}) => !lost && !to)) add(legend, 'span', {textContent: '⇢ not delivered before the end'});
    if (this.isLong) add(legend, 'span', {textContent: 'Key moments has only the messages that the marked steps receive.'});
    add(legend, 'span', {textContent: 'Click or use the arrow keys to select a moment; / searches the log.'});
  }

  /** @param {string} view */
  #choose(view) {
    this.#view = view;
    for (const button of this.tools.querySelectorAll('button')) button.ariaPressed = String(button.textContent === view);
    (view === 'Every event' ? unfold : this.isLong ? foldAllButNotable : foldPeriodic)(this.chart.points);
    this.#columns = new Columns(this.chart.points, !this.isLong);
    this.show(this.#now);
  }

  /** @param {number} room */
  #axis(room) {
    const total = this.#columns.count + 0.5, perPixel = (this.run.end.time || 1) / (room - 2 * MARGIN);
    if (this.#view === 'To scale') {
      return {length: room, axis: timeAxis(this.chart.points, time => MARGIN + time / perPixel, x => Math.max(0, x - MARGIN) * perPixel, room)};
    }
    const pitch = Math.max(this.#view === 'Every event' ? ROOMY : NARROWEST, Math.min(WIDEST, room / total));
    return {length: total * pitch, axis: eventAxis(this.#columns, {first: this.box.scrollLeft / pitch, pitch}, room)};
  }

  #draw() {
    const {chart, box} = this, frame = frameFor(chart.rows, box.clientWidth, ROW * (chart.rows.length + 1), this.#measure);
    const {length, axis} = this.#axis(frame.room);
    this.strip.style.width = `${Math.floor(frame.left + length)}px`;
    this.#layout = layOut({chart, frame, axis, now: this.#now, known: {event: Infinity, time: this.run.end.time}});
    this.picture.innerHTML = svgOf(this.#layout);
  }
}
