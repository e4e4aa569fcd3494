import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {Columns} from '../../../../../report/pages/diagram/axes.js';
import {coreInNode, runOf, textOf} from '../../core/in_node';
import {columnsOf} from '../../core/columns';
import type {TraceEvent} from '../../core/protocol';
import {sampledSeeds} from '../../core/samples';
import {clockPoints} from '../../draw/diagram/clocks';
import {kSystems} from '../play/systems';
import {loadRun, Run} from '../run';
import {simulate} from '../source';
import {clocksOf, relation} from './clocks';
import {Diagram} from './diagram';

const kSeeds = process.env.ORDAIN_THOROUGH ? sampledSeeds(10) : 2, kLines = 1500;

interface Vertex {
  line: TraceEvent;
  causes: Vertex[];
}

// The oracle's graph comes from the JSON trace, and matches messages by their numbers on a link.
function graphOf(trace: TraceEvent[]): Vertex[] {
  const graph: Vertex[] = [], sends = new Map<string, Vertex>();
  for (const line of trace) {
    const isMessage = ['send', 'deliver'].includes(line.kind) && line.node !== line.peer;
    if (!isMessage && !['timer', 'crash'].includes(line.kind) && !(line.kind === 'start' && line.incarnation)) continue;
    const before = graph.findLast(vertex => vertex.line.node === line.node);
    const joins = line.kind === 'send' && before?.line.kind === 'send' && before.line.step === line.step;
    const vertex = joins ? before : {line, causes: before ? [before] : []};
    if (!joins) graph.push(vertex);
    if (line.kind === 'send') sends.set(line.override!, vertex);
    if (line.kind === 'deliver') vertex.causes.push(sends.get(line.override!)!);
  }
  return graph;
}
// The vertex and all from which a path leads to it.
function ancestors(vertex: Vertex): Set<Vertex> {
  const found = new Set([vertex]);
  for (const one of found) for (const cause of one.causes) found.add(cause);
  return found;
}
// Removes all vertices without a cause, round by round. A vertex's round is its longest path.
function longestPaths(graph: Vertex[]): Map<Vertex, number> {
  const rounds = new Map<Vertex, number>();
  for (let round = 1; rounds.size < graph.length; ++round)
    for (const vertex of graph.filter(v => !rounds.has(v) && v.causes.every(cause => rounds.has(cause)))) rounds.set(vertex, round);
  return rounds;
}

function compareWithGraph(run: Run, graph: Vertex[]): void {
  const diagram = new Diagram(run, 'vector'), {events} = diagram.clocks;
  const pasts = graph.map(ancestors), paths = longestPaths(graph);
  expect(events.map(event => event.number)).toEqual(graph.map(vertex => vertex.line.event));
  expect(events.map(event => event.lamport)).toEqual(graph.map(vertex => paths.get(vertex)));
  const countByNode = (past: Vertex[]) => run.opened.nodes.map(({name}) => past.filter(vertex => vertex.line.node === name).length);
  expect(events.map(event => event.vector.join())).toEqual(pasts.map(past => countByNode([...past]).join()));
  for (let i = 0; i < graph.length; i += 17) {
    const right = graph.map((other, j) =>
      (i === j ? 'selected' : pasts[i].has(other) ? 'past' : pasts[j].has(graph[i]) ? 'future' : 'concurrent'));
    const count = (word: string) => right.filter(one => one === word).length;
    expect(events.map(event => relation(event, events[i])).join()).toBe(right.join());
    expect(diagram.totals(events[i])).toEqual({past: count('past'), concurrent: count('concurrent'), future: count('future')});
  }
}

// Each event has a place of its own, to the right of its causes.
function checkLayout(run: Run): void {
  const diagram = new Diagram(run, 'vector'), {events} = diagram.clocks, {points} = new Columns(clockPoints(diagram, events[0].number));
  const columns = new Map(points.map(({event, column}) => [event, column!])), drawn = events.slice(0, points.length);
  expect(points.map(({event}) => event)).toEqual(drawn.map(({number}) => number));
  const misplaced = drawn.filter(event => [event.previous, event.send].some(cause => cause && columns.get(cause.number)! >= columns.get(event.number)!));
  expect(misplaced.map(event => event.number)).toEqual([]);
}

describe('logical clocks', () => {
  it('agree with paths in the event graph, on runs of all systems with faults', async () => {
    const core = await coreInNode(), seen = new Set<string>();
    for (const scenario of [...kSystems.map(({system}) => `${system}/swarm`), 'sharded_store/groups'])
      for (let seed = 1; seed <= kSeeds; ++seed) {
        const run = await loadRun(await simulate(core, {scenario: textOf(scenario), seed: `${seed}`, settings: [`/limits/events=${kLines}`]}));
        const trace = await run.source.events(0, run.opened.events - 1);
        compareWithGraph(run, graphOf(trace));
        checkLayout(run);
        for (const line of trace) seen.add(line.peer && line.peer === line.node ? 'to itself' : line.kind);
        for (const event of clocksOf(run).events) seen.add(event.kind);
      }
    expect([...seen]).toEqual(expect.arrayContaining(['drop', 'duplicate', 'crash', 'restart', 'timer', 'write', 'to itself']));
  });

  it('keep their events while a run grows, and forget those that are undone', async () => {
    const whole = await runOf('ping/crash'), {time} = whole.columns, graph = graphOf(await whole.source.events(0, time.length - 1));
    const until = (lines: number) => new Run(whole.source, {...whole.columns, time: time.subarray(0, lines)}, []);
    const [first] = clocksOf(until(10)).events;
    for (let lines = 11; lines <= time.length; ++lines) expect(clocksOf(until(lines)).events[0]).toBe(first);
    compareWithGraph(whole, graph);
    compareWithGraph(until(20), graph.filter(vertex => vertex.line.event < 20));
  });

  it('count the receive of a message from before a recording as a local event', async () => {
    const {source, opened} = await runOf('ping/happy');
    const line = {event: 0, step: 1, time_ns: 5, kind: 'deliver', node: 'n2', peer: 'n1', text: ''};
    const diagram = new Diagram(new Run(source, columnsOf([line], 0, opened.nodes, []), []), 'vector');
    expect(diagram.calculation(diagram.clocks.events[0])).toBe('[0,0,0] + [0,1,0] = [0,1,0]');
  });
});

// The core decides a prediction by the event that occurs, and knows nothing of its clock.
it('the lesson on logical time states the clocks that its diagram shows', async () => {
  const lesson = readFileSync(new URL('../../../../../../scenarios/lessons/logical_time.md', import.meta.url), 'utf8');
  const paths = ['ping/logical_time', 'playgrounds/ring_store'], run = await runOf(paths[0]);
  const {parts} = await (await coreInNode()).ask({do: 'lesson', lesson, paths: paths.map(path => `../${path}.json`), scenarios: paths.map(textOf)});
  const lamport = new Diagram(run, 'lamport'), vector = new Diagram(run, 'vector'), [n1, n2, n3] = vector.clocks.byNode;
  const [pong, ping, timeout] = parts.filter(part => part.question?.kind === 'predict')
    .map(({question, answer, end}) => ({answer: question!.options[answer!.option - 1], event: vector.selection(undefined, end.step)!}));

  expect(pong.answer).toBe(lamport.label(pong.event));
  expect(ping.answer).toBe(vector.label(ping.event));
  expect(timeout.answer).toContain(relation(n3[0], timeout.event));
  expect([n1[3], n2[3]].map(event => relation(event, pong.event))).toEqual(['concurrent', 'past']);
  for (const claim of [
    lamport.calculation(pong.event), `n1 has clock ${n1[3].lamport}`, `an event with clock ${n2[3].lamport}`,
    `n3 has ${vector.label(pong.event)}`, `n1 has ${vector.label(n1[3])}`, `carries ${vector.label(ping.event.send)}`,
    `with ${vector.label(n3[0])}`, `timeout has ${vector.label(timeout.event)}`, `timeout has clock ${timeout.event.lamport}`,
  ]) expect(lesson.replaceAll('`', '').replaceAll('\n', ' ')).toContain(claim);
});
