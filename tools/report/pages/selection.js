// Keeps the timeline, the lists and the table of states at the selected moment.
import {add, byId} from './markup.js';
import {letter} from './run_lists.js';
import {patternOf} from './subjects.js';
import {Timeline} from './timeline.js';
/**
 * @typedef {import('./diagram/chart.js').Moment} Moment
 * @typedef {import('./run_lists.js').Item} Item
 */

/** @type {(items: Item[]) => Item[]} */
export const visible = items => items.filter(item => !item.row.hidden);

export class Selection {
  /**
   * @param {import('./run_lists.js').Run} run
   * @param {import('./run_lists.js').Lists} lists
   */
  constructor(run, lists) {
    this.lists = lists;
    this.subjects = run.subjects.map(patternOf);
    this.moment = run.failure ?? {event: 0, time: 0};
    this.timeline = new Timeline(run, lists, moment => this.select(moment));
    this.#moveByKeys(this.timeline.box, lists.steps.length ? lists.steps : lists.log, 'ArrowLeft', 'ArrowRight');
    for (const [id, items] of Object.entries(lists)) {
      if (items.length > 0) this.#moveByKeys(byId(id), items, 'ArrowUp', 'ArrowDown');
      for (const {row, to} of items) row.onclick = () => this.select(to);
    }
    lists.witnesses.forEach(({row}, i) => row.prepend(add(row, 'span', {className: 'pin', textContent: letter(i)})));
  }

  // Without a moment, scrolls the lists to the selected one again.
  /** @param {Moment} [moment] */
  select({event, time} = this.moment) {
    this.moment = {event, time};
    for (const [id, items] of Object.entries(this.lists)) {
      const list = byId(id), isPane = list?.classList.contains('pane');
      list?.querySelector('[aria-current]')?.removeAttribute('aria-current');
      const row = visible(items).findLast(({to}) => (isPane ? to.event <= event : to.event === event))?.row;
      row?.setAttribute('aria-current', 'true');
      if (!isPane) continue;
      const top = (row?.offsetTop ?? 0) - list.scrollTop;
      if (top < 0 || top + row?.offsetHeight > list.clientHeight) list.scrollTop += top - list.clientHeight * 0.6;
    }
    this.timeline.show(this.moment);
    dispatchEvent(new CustomEvent('moment', {detail: {event, subjects: this.subjects, steps: this.lists.steps}}));  // for state.js
  }

  /** @type {(target: HTMLElement, items: Item[], back: string, forward: string) => void} */
  #moveByKeys(target, items, back, forward) {
    target.onkeydown = event => {
      const shown = visible(items);
      const item = {[back]: shown.findLast(({to}) => to.event < this.moment.event),
                    [forward]: shown.find(({to}) => to.event > this.moment.event),
                    Home: shown[0], End: shown.at(-1)}[event.key];
      if (!item || event.altKey || event.metaKey) return;
      event.preventDefault();
      this.select(item.to);
    };
  }
}
