// The view of a protocol that has none of its own. It is made for each run, from the run's message types
// and states. Colour is the view number, term or epoch, if the state has one, and otherwise the role.
import {type At, kKinds, type Json, type NodeAt, type Opened} from '../../core/protocol';
import type {Run} from '../../model/run';
import {roleOf} from '../../model/truth';
import type {Family, Fields, LaneLook, Legend, NodeLook} from '../family';
import {declaredLog} from '../log/declared';
import Logs from '../log/Logs.svelte';
import {Asked, oncePerRun} from '../picture/asked';
import {badgesOf, wordsOf} from './badges';
import {fieldsOf, inOrderOf, membersOfState, type Path, rankFields} from './fields';

// Customary names of fields. They only choose shapes and colours.
const kRoles = ['role', 'status', 'state', 'mode', 'phase'];
const kEpochs = ['view', 'view_number', 'term', 'current_term', 'epoch', 'ballot', 'round', 'generation'];
const kUnsettled = /candidate|elect|change|recover/i;
const kMostFacts = 16, kLongestBody = 60;
const kSamples = 6; // moments of the run whose states rank the fields

const capital = (text: string) => text.replace(/^./, c => c.toUpperCase());
const spellings = (name: string) => [...new Set([name, `${name}_`, name.replace(/_(.)/, (_, c) => c.toUpperCase())])];
const kRoleFields = kRoles.flatMap(spellings), kEpochFields = kEpochs.flatMap(spellings);

const letters = (role: string) => role.toLowerCase().replace(/[ _]/g, '');

type Roles = Pick<Opened, 'roles' | 'leading_roles'>;

const isLeading = (role: string, {leading_roles: leading = []}: Roles) => leading.map(letters).includes(letters(role));

// As on a failure's page: leading roles have the first colour, and the others take the rest in the order
// of their first appearance. A single other role stays grey.
function toneOfRole(role: string, known: Roles): number {
  if (isLeading(role, known)) return 1;
  const others = (known.roles ?? []).filter(name => !isLeading(name, known)).map(letters), rank = others.indexOf(letters(role));
  return rank < 0 || others.length === 1 ? 0 : 2 + (rank % 5);
}

function summary(fields: Fields, known: Roles) {
  const isWord = (value?: Json) => typeof value === 'string' && /^\p{L}\w{0,23}$/u.test(value);
  const roleKey = kRoleFields.find(name => isWord(fields[name]));
  const epochKey = kEpochFields.find(name => Number.isInteger(fields[name]) && Number(fields[name]) >= 0);
  const role = roleKey ? capital(wordsOf(String(fields[roleKey])).join(' ').toLowerCase()) : '';
  return {
    roleKey, epochKey, role, leads: isLeading(role, known), unsettled: kUnsettled.test(role),
    tone: epochKey ? Number(fields[epochKey]) : toneOfRole(role, known),
    label: epochKey && `${wordsOf(epochKey).find(word => word !== 'current')!.toLowerCase()} ${fields[epochKey]}`,
  };
}

function lane(fields: Fields, known: Roles): LaneLook {
  const {role, leads, unsettled, tone, label} = summary(fields, known);
  if (leads) return {shape: 'bar', tone, label: label ? `${role}, ${label}` : role, short: label};
  return {shape: unsettled ? 'dashed' : 'line', tone};
}

// The core's role has priority over a field with a customary name.
function node({node: name, state}: NodeAt, at: At, paths: Path[], known: Roles): NodeLook {
  const {roleKey, epochKey, unsettled, label, ...own} = summary(membersOfState(state), known), stated = roleOf(at, name);
  const role = stated && roleKey !== 'role' ? capital(stated.text.replaceAll('_', ' ')) : own.role, leads = stated ? !!stated.leads : own.leads;
  const inside = label && label.length <= 10 ? label : undefined; // more does not fit into the circle
  const fields = fieldsOf(state, paths).filter(({key}) => !(key === roleKey && role === own.role) && !(inside && key === epochKey));
  const tone = stated && !epochKey ? toneOfRole(stated.text, known) : own.tone;
  return {shape: leads ? 'full' : unsettled ? 'dashed' : 'ring', tone, role, label: inside, fields};
}

// Makes "Prepare(view=1)" of "send Prepare to n2: view=1".
function withBody(type: string, sentence: string): string {
  const body = /: (.*=.*)/.exec(sentence)?.[1];
  return body ? `${type}(${body.length > kLongestBody ? `${body.slice(0, kLongestBody)}…` : body})` : type;
}

function messageTypes({columns: {kind, what}, opened: {words}}: Run): string[] {
  const kinds = [kKinds.indexOf('send'), kKinds.indexOf('deliver')], seen = new Set<number>();
  for (let i = 0; i < kind.length; ++i) if (kind[i] === kinds[0] || kind[i] === kinds[1]) seen.add(what[i]);
  return words.filter((_, i) => seen.has(i));
}

async function sample({source, lastStep}: Run): Promise<NodeAt[]> {
  const steps = Array.from({length: kSamples}, (_, i) => Math.round((lastStep * i) / (kSamples - 1)));
  return (await Promise.all(steps.map(step => source.at(step)))).flatMap(at => at.nodes);
}
// The samples cost a replay each, so they are taken only once a view shows the fields.
// A run that has grown or was changed is sampled again, for new fields, but keeps its scenario's order.
const orders = new Map<string, Path[]>();
const scenarioOf = ({opened}: Run) => `${opened.protocol}/${opened.name}`;
const orderOf = (run?: Run) => (run && orders.get(scenarioOf(run))) ?? [];
const rankedIn = oncePerRun(run => new Asked<Path[] | null>(null, async more => {
  const ranked = rankFields(await sample(run)), paths = inOrderOf(orderOf(run), ranked);
  orders.set(scenarioOf(run), paths);
  more(paths);
}));

export function genericFor(run?: Run): Family {
  const types = run ? messageTypes(run) : [], badges = badgesOf(types), known: Roles = run?.opened ?? {};
  const hasLog = !!run?.opened.nodes.some(server => server.has_log);
  const badge = (type: string): Legend => {
    const text = badges.get(type) ?? '?';
    return {shape: text.length > 2 ? 'wide cell' : 'hollow cell', text, says: type};
  };
  const paths = (of: NodeAt) => (run && rankedIn(run)) ?? inOrderOf(orderOf(run), rankFields([of]));
  const stateFields = (of: NodeAt) => fieldsOf(of.state, paths(of));
  return {
    name: 'Any protocol',
    protocols: [],
    fields: [...kRoleFields, ...kEpochFields],
    node: (of, at) => node(of, at, paths(of), known),
    message: ({type = 'Message', text}) => ({...badge(type), loud: true, legend: type, says: withBody(type, text)}),
    facts: of => [...new Map(stateFields(of).slice(0, kMostFacts).map(({name, whole}) => [capital(name), whole]))],
    lane: fields => lane(fields, known),
    stateFields,
    ...(hasLog && {log: {of: server => declaredLog(server)}, pictures: [{name: 'Logs', view: Logs}]}),
    opensWhole: true,
  };
}
