// Turns the story's moments into lines, in which the equal facts of one instant are merged. The large sentence and
// the list of events both read these.
import type {Moment} from '../core/protocol';
import {list} from './changes';
import {groupBy} from './scenario_list';

export interface Told {
  moment: Moment; // the first of those that it stands for
  text: string;
}
const kFewestInRange = 4; // "n1 to n3" is no shorter than the names
const kMostJoined = 4; // facts of one node; more do not fit into a headline
const kOfOneNode = ['crash', 'start', 'pause', 'resume']; // faults and recoveries that are merged like facts
const kIrregular: {[verb: string]: string} = {is: 'are', has: 'have', was: 'were', does: 'do', goes: 'go'};
const kDoubtful = /(ss|[iu]s|oes|cuses)$/; // no verb, as in "status", or one whose stem does not follow from the ending

// A fact is left out if it is by or about a hidden node, unless that node is only one of a list.
export const isDrawn = ({kind, text}: Moment, hidden: string[]): boolean =>
  kind !== 'fact' || !hidden.some(name => name && text.includes(name) && withoutNames(text, hidden).split(/[^\w.]+/).includes(name));

// The lines name no hidden node, and keep the moments' order.
export function tell(moments: Moment[], hidden: string[]): Told[] {
  const drawn = moments.filter(moment => isDrawn(moment, hidden));
  const equal = groups(drawn, m => (m.fact ?? (kOfOneNode.includes(m.kind) && m.text.startsWith(`${m.node} `))) && `${m.time_ns} ${m.fact} ${m.declared ?? predicateOf(m)}`).map(ofAllNodes);
  const lines = groups(equal, ({moment: {time_ns, node, kind, fact, fold, why, text: own}, text}) =>
    text === own && !/[;:]/.test(text) && (fact || kind === 'send') && `${time_ns} ${node} ${fact ?? fold} ${why}`);
  return lines.map(ofOneNode).map(({moment, text}) => ({moment, text: withoutNames(text, hidden)}));
}

// An item without a key is a group by itself.
const groups = <T>(items: T[], keyOf: (item: T) => string | false | undefined): T[][] =>
  groupBy(items, item => keyOf(item) || item).map(([, group]) => group);
const predicateOf = ({node = '', text}: Moment) => text.slice(node.length + 1);
const withoutNames = (text: string, hidden: string[]) => text.replace(/, ([\w.]*\w)/g, (whole, name) => (hidden.includes(name) ? '' : whole));

// "n1 to n4 append entry 2"
function ofAllNodes(moments: Moment[]): Told {
  const [moment] = moments, nodes = [...new Set(moments.map(({node}) => node!))];
  if (nodes.length === 1) return {moment, text: moment.text};
  const own = predicateOf(moment), common = moments.every(one => predicateOf(one) === own) ? own : moment.declared ?? own;
  const plural = pluralOf(common);
  return {moment, text: plural ? `${nodesText(nodes)} ${plural}` : `each of ${nodesText(nodes)} ${common}`};
}

// Returns nothing if the main clause may have a second verb. Later clauses stay singular, with "each" as their subject.
function pluralOf(predicate: string): string | undefined {
  const [, verb, main, rest] = /^([a-z-]+s)((?: [^:;]*)?)([:;].*)?$/.exec(predicate.replaceAll(' its ', ' their ')) ?? [];
  if (!verb || (kDoubtful.test(verb) && !kIrregular[verb]) || /\b(it|itself|and|but|or)\b/.test(main)) return undefined;
  const plural = kIrregular[verb] ?? verb.replace(/(?<=..)ies$/, 'y').replace(/(?<=ch|sh|ss|x)es$|s$/, '');
  return plural + main + (rest ?? '').replace(/([:;]) it |(;) (?=[a-z]+s )/g, '$1$2 each ');
}

export function nodesText(names: string[]): string {
  const nodes = [...names].sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
  const next = (name: string) => name.replace(/\d+$/, number => String(Number(number) + 1));
  const isRange = nodes.length >= kFewestInRange && nodes.slice(1).every((name, i) => name === next(nodes[i]));
  return isRange ? `${nodes[0]} to ${nodes.at(-1)}` : list(nodes);
}

// "n1 starts map task 0 on n2 and task 1 on n3": the words with which all begin are said once.
function ofOneNode(lines: Told[]): Told {
  if (lines.length === 1) return lines[0];
  const words = lines.slice(0, kMostJoined).map(({text}) => text.split(' ')), more = lines.length - words.length;
  let shared = words[0].findIndex((word, i) => i === words[0].length - 1 || words.some(other => other[i] !== word));
  while (shared > 1 && words.some(one => isBound(one, shared))) --shared;
  const rests = words.map(one => one.slice(shared).join(' '));
  return {moment: lines[0].moment, text: `${words[0].slice(0, shared).join(' ')} ${list(more ? [...rests, `${more} more`] : rests)}`};
}
// Whether a word needs the one before it: a number its noun, and anything in an assignment or a quotation.
const isBound = (words: string[], i: number) =>
  /^[\d=]/.test(words[i]) || words[i - 1] === '=' || words.slice(0, i).join().split('"').length % 2 === 0;
