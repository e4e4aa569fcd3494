// The faults that apply to a server, a link or a message in a given state, as entries of a story.
import type {Entry, InFlight, NodeControls} from '../core/play_protocol';
import type {Cut, NodeAt} from '../core/protocol';
import {isBlocked} from './cuts';

export interface Choice {
  label: string;
  entry: Entry;
  harms?: boolean;
}
export type Link = [string, string];

export const partition = (side: string[], rest: string[]): Entry => ({partition: {groups: [side, rest]}});

export function processChoices({node, up, paused}: NodeAt, crash = 'Crash'): Choice[] {
  if (!up) return [{label: 'Restart', entry: {restart: node}}];
  return [
    {label: crash, entry: {crash: node}, harms: true},
    paused ? {label: 'Resume', entry: {resume: node}} : {label: 'Pause', entry: {pause: node}},
  ];
}

export function isolateChoices(node: string, servers: string[], cuts: Cut[]): Choice[] {
  const rest = servers.filter(name => name !== node);
  const connected = rest.some(other => !isBlocked(cuts, node, other) || !isBlocked(cuts, other, node));
  return connected ? [{label: 'Isolate', entry: partition([node], rest), harms: true}] : [];
}

export const healChoices = (cuts: Cut[]): Choice[] =>
  (cuts.some(cut => !cut.holds) ? [{label: 'Heal the network', entry: {heal: 'all'}}] : []);

// Of several timers with one name, the next one is offered.
export const timerChoices = (timers: NodeControls['timers'] = []): Choice[] => [...timers]
  .sort((a, b) => a.due_ns - b.due_ns)
  .filter(({timer}, i, all) => all.findIndex(other => other.timer === timer) === i)
  .map(({timer, entry}) => ({label: `Fire ${timer.replaceAll('_', ' ')} timer`, entry}));

export function messageChoices({entries: {drop, hold, release, duplicate}, held}: InFlight): Choice[] {
  const all = {Drop: drop, ...(held ? {Release: release} : {Hold: hold, Duplicate: duplicate})};
  return Object.entries(all).flatMap(([label, entry]) => (entry ? {label, entry, harms: entry === drop} : []));
}

// A live run has no story, and cannot restore a single link.
export function linkChoices([a, b]: Link, cuts: Cut[], inStory: boolean): Choice[] {
  const ways = [{from: a, to: b}, {from: b, to: a}];
  const cut = ways.filter(({from, to}) => isBlocked(cuts, from, to)), open = ways.filter(way => !cut.includes(way));
  const out: Choice[] = [];
  if (!cut.length) out.push({label: 'Cut both ways', entry: inStory ? {cut: [a, b]} : partition([a], [b]), harms: true});
  for (const way of open)
    out.push({label: `Cut ${way.from} → ${way.to}`, entry: inStory ? {cut: way} : {partition: {one_way: way}}, harms: true});
  if (!inStory) return out;
  if (!open.length) out.push({label: 'Restore both ways', entry: {restore: [a, b]}});
  return [...out, ...cut.map(way => ({label: `Restore ${way.from} → ${way.to}`, entry: {restore: way}}))];
}
