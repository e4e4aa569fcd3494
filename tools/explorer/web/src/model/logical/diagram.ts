// The events that the diagram of logical time shows, their labels, and the ways between them.
import {countWhile} from '../../../../../report/pages/diagram/chart.js';
import type {Run} from '../run';
import {type Clocks, clocksOf, type LogicalEvent, relation} from './clocks';
import type {ClockKind} from './view.svelte';

export class Diagram {
  readonly clocks: Clocks;
  readonly rows: number[]; // the servers, and the clients that have events; also the entries of a vector
  private readonly omitted: number[] = [];

  // Steps after `lastStep` are hidden. An `unused` node is omitted if all its events are timers, which affect no other clock.
  constructor(readonly run: Run, readonly kind: ClockKind, readonly lastStep = Infinity, unused: string[] = []) {
    this.clocks = clocksOf(run);
    this.omitted = this.clocks.byNode.flatMap((events, node) =>
      (unused.includes(run.name(node)) && events.every(event => event.kind === 'timer' || !this.shows(event)) ? [node] : []));
    this.rows = run.opened.nodes.flatMap(({role}, node) => (role === 'server' || this.count(node, () => true) ? [node] : []))
      .filter(node => !this.omitted.includes(node));
  }

  shows(event: LogicalEvent): boolean {
    return event.step <= this.lastStep && !this.omitted.includes(event.node);
  }
  // The event with this number if it is shown, else the first event of the latest step that has any.
  selection(number: number | undefined, step: number): LogicalEvent | undefined {
    const {events} = this.clocks;
    const chosen = number === undefined ? undefined : events[countWhile(events, event => event.number < number)];
    if (chosen && chosen.number === number && this.shows(chosen)) return chosen;
    let passed = countWhile(events, event => event.step <= step);
    while (passed > 0 && this.omitted.includes(events[passed - 1].node)) --passed;
    const latest = events[passed - 1];
    return latest && events[countWhile(events, event => event.step < latest.step)];
  }
  // A node's own entry of a vector counts its events.
  next({node, vector}: LogicalEvent): LogicalEvent | undefined {
    const found = this.clocks.byNode[node][vector[node]];
    return found && this.shows(found) ? found : undefined;
  }

  // Each row has its past first, then its concurrent events, and then its future.
  totals(selected: LogicalEvent): {past: number; concurrent: number; future: number} {
    const total = (test: (event: LogicalEvent) => boolean) => this.rows.reduce((sum, node) => sum + this.count(node, test), 0);
    const past = total(event => relation(event, selected) === 'past');
    const notFuture = total(event => relation(event, selected) !== 'future');
    return {past, concurrent: notFuture - past - 1, future: total(() => true) - notFuture};
  }

  // Without an event, the initial clock.
  label(event?: LogicalEvent): string {
    return this.kind === 'lamport' ? `${event?.lamport ?? 0}` : this.vectorText(node => event?.vector[node] ?? 0);
  }
  // "max(1, 6) + 1 = 7"
  calculation(event: LogicalEvent): string {
    const own = this.label(event.previous), start = event.send ? `max(${own}, ${this.label(event.send)})` : own;
    const tick = this.kind === 'lamport' ? '1' : this.vectorText(node => Number(node === event.node));
    return `${start} + ${tick} = ${this.label(event)}`;
  }
  sentence(event: LogicalEvent): string {
    const {run} = this, name = run.name(event.node), peer = (number: number) => run.name(run.columns.peer[number]);
    switch (event.kind) {
      case 'send': return `${name} sends ${[...new Set(event.messages!.map(message => this.word(message)))].join(', ')} to ${[...new Set(event.messages!.map(peer))].join(', ')}`;
      case 'receive': return `${name} receives ${this.word(event.number)} from ${peer(event.number)}`;
      case 'timer': return `${name}’s ${this.word(event.number)} timer fires`;
      case 'crash': return `${name} crashes`;
      case 'restart': return `${name} restarts`;
    }
  }

  private vectorText(entry: (node: number) => number): string {
    return `[${this.rows.map(entry).join(',')}]`;
  }
  private word(number: number): string {
    return this.run.opened.words[this.run.columns.what[number]] ?? '';
  }
  private count(node: number, test: (event: LogicalEvent) => boolean): number {
    return countWhile(this.clocks.byNode[node], event => this.shows(event) && test(event));
  }
}
