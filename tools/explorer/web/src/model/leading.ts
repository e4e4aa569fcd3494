// The large sentence: what has just happened, and what led to it. It states only what the core has observed, in
// the order of its happening, and never that one event caused another.
import type {At, Moment, Statement} from '../core/protocol';
import {list, seconds, span} from './changes';
import {isBlocked, sidesAt} from './cuts';
import {causalPast, type Episode, episodeAt, isRejection, isRequest, kHold, type Scene, takesLead} from './episode';
import type {Said} from './family';
import {matchedResultText} from './replies';
import type {Run} from './run';
import {inSentence, prose, sentence, title, violated} from './story';
import {isolatedBy, leadersHit, statesAround} from './victims';

export interface Leading extends Said {
  time: number;
  violated?: string; // "Violated: Leader completeness"
}

const kLongestWhy = 240; // characters that fit into two lines
const kMostSteps = 2; // between the fault and the news
const kLongWait = 5e8; // ns after which a waiting request is more important than the fault
const kInvitation = 'Click a server, a client or a message';

export function leading(scene: Scene): Leading {
  const {run, at, family, isPlayground, about} = scene, {opened} = run;
  const episode = episodeAt(scene);
  // Of several violations in one step, the first is the main one.
  const latest = opened.violations.findLast(v => v.step <= at.step), broken = opened.violations.find(v => v.step === latest?.step);
  if (broken && broken.step >= ((episode.news ?? episode.start)?.step ?? 0)) {
    const said = family.broken?.(broken) ?? {text: sentence(broken.reason), why: sentence(broken.about)};
    return {...said, time: broken.time_ns, violated: violated(broken.property)};
  }
  // The run's last step may have no event, and then the player stops before it.
  const verdict = at.step >= run.lastStep ? run.story.findLast(m => m.kind === 'verdict') : undefined;
  const own = familySays(scene, episode);
  if (own) return verdict ? {...own, why: joined([own.why, sentence(verdict.text)])} : own;
  // The description of a recording may say what is wrong with it, such as a lab's limit that it exceeds.
  if (verdict) return {text: sentence(verdict.text), why: opened.recording && opened.about, time: verdict.time_ns};
  const stepped = steppedOn(scene), now = stepped ?? episode.news ?? episode.start;
  if (!now) return {text: isPlayground ? kInvitation : title(opened.name), why: about, time: 0};
  if (isPlayground && !episode.start) return {text: textOf(scene, now), why: stepped?.why ?? about, time: now.time_ns};
  const state = stepped ? undefined : withoutLeader(scene, episode) ?? withoutAnswer(scene, episode);
  return state ?? {text: textOf(scene, now), why: whyOf(scene, episode, now), time: now.time_ns};
}

// A family's sentence gives way to a later fault or request, and among much else to the reactions to a user's fault.
function familySays(scene: Scene, episode: Episode): Leading | undefined {
  const said = scene.family.says?.(scene), {start, isUsers, reactions} = episode, time = said?.time ?? scene.time;
  if (!said || (start && (time < start.time_ns || (isUsers && scene.time === start.time_ns)))) return undefined;
  if (said.time !== undefined && !scene.isPlayground && reactions.length && time - start!.time_ns <= kHold) return undefined;
  const opening = openingOf(scene, episode, time);
  return {text: said.text, why: joined([opening, faultsInForce(scene, opening ? start : undefined), said.why]), time};
}

// Whoever stops at an event reads of it, however small it is.
function steppedOn({run, at, time, playing}: Scene): Moment | undefined {
  if (playing || time !== run.timeOf(at.step)) return undefined;
  const here = run.story.filter(m => m.step === at.step && m.kind !== 'verdict');
  return here.findLast(m => m.weight === 3) ?? here.findLast(m => m.fact) ?? here.at(-1);
}

function withoutLeader(scene: Scene, episode: Episode): Leading | undefined {
  const {run, time} = scene, {start, news, reactions} = episode, [lost] = start?.kind === 'crash' ? leadersHit(run, start) : [];
  if (!start || !lost || scene.family.manyLead || time === start.time_ns || reactions.length || leadersBeside(scene, lost.node).length) return undefined;
  const why = [openingOf(scene, episode, start.time_ns), news && `Then ${withArrow(scene, news)}`, faultsInForce(scene, start), waiting(scene, episode)];
  return {text: `There is no ${lost.text}`, why: joined(why), time};
}

function withoutAnswer(scene: Scene, episode: Episode): Leading | undefined {
  const {start, news, isUsers} = episode, {time} = scene;
  if (!start || news || !isUsers) return undefined;
  const opening = openingOf(scene, episode, start.time_ns), text = waiting(scene, episode, opening ? kLongWait : 0);
  return text ? {text, why: joined([opening, faultsInForce(scene, opening ? start : undefined)]), time} : undefined;
}

function whyOf(scene: Scene, episode: Episode, now: Moment): string {
  const {run, at, isPlayground} = scene, {start} = episode, isStart = now === start;
  const phase = run.story.findLast(m => m.kind === 'phase' && m.step === now.step && m !== now);
  if (phase) return sentence(phase.text);
  const opening = isStart ? undefined : openingOf(scene, episode, now.time_ns);
  // Outside a playground, most events around the news have nothing to do with it.
  const hasSteps = isPlayground ? !!opening || (!!start && isRequest(start, at)) : !!opening && takesLead(now, scene);
  const earlier = hasSteps ? stepsTo(run, now, episode) : [], later = isPlayground && opening && !now.why ? stepsAfter(now, episode) : [];
  const parts = {
    opening,
    rejection: opening && !isRejection(now) ? episode.events.find(isRejection)?.text : undefined,
    earlier: chain(scene, opening ? 'Then' : 'Before that,', earlier),
    later: chain(scene, 'Afterwards,', later),
    faults: faultsInForce(scene, isStart || opening ? start : undefined, !!opening),
    leaders: leadersNow(scene, now, episode),
    waiting: isStart && isRequest(now, at) ? undefined : waiting(scene, episode),
    explanation: now.why ?? (opening ? undefined : earlier.at(-1)?.why),
  };
  for (const part of ['explanation', 'waiting', 'earlier', 'later', 'leaders'] as const)
    if (joined(Object.values(parts)).length > kLongestWhy) parts[part] = undefined;
  const isIdle = isPlayground && at.requests?.every(({result}) => result !== undefined) !== false;
  return joined(Object.values(parts)) || (isIdle ? 'No request is waiting.' : '');
}
const chain = (scene: Scene, word: string, moments: Moment[]) =>
  (moments.length ? `${word} ${moments.map(moment => withArrow(scene, moment)).join(', and ')}` : undefined);

// The first kinds of facts in the causal past of `now`, each by its latest occurrence, preferably at the same node.
function stepsTo(run: Run, now: Moment, {events}: Episode): Moment[] {
  const past = causalPast(run, now, events).filter(({fact}) => fact && fact !== now.fact);
  const byFact = new Map([...past, ...past.filter(({node}) => node === now.node)].map(m => [m.fact, m]));
  return [...byFact.values()].slice(0, kMostSteps).sort((a, b) => a.event - b.event);
}
// The same node's next fact of another kind, and the latest result of a request.
function stepsAfter(now: Moment, {events}: Episode): Moment[] {
  const later = events.filter(({event}) => event > now.event);
  const next = later.find(({fact, node}) => fact && fact !== now.fact && node === now.node), result = later.findLast(({kind}) => kind === 'log');
  return later.filter(moment => moment === next || moment === result);
}

// Names the fault before an event at `time`. Of the scenario's own faults, most are unrelated to it.
function openingOf(scene: Scene, {start, isUsers}: Episode, time: number): string | undefined {
  if (!start || isRequest(start, scene.at) || time - start.time_ns > kHold) return undefined;
  if (start.kind === 'action') return `At ${seconds(start.time_ns)}: ${inSentence(start.text)}`;
  return isUsers || leadersHit(scene.run, start).length ? `At ${seconds(start.time_ns)}, ${faultText(scene, start)}` : undefined;
}

function textOf(scene: Scene, moment: Moment): string {
  return sentence(moment.kind === 'crash' || moment.kind === 'partition' ? faultText(scene, moment) : withArrow(scene, moment));
}
const withArrow = ({at}: Scene, moment: Moment) =>
  matchedResultText(at, moment) ?? (moment.kind === 'log' ? moment.text.replace(' -> ', ' → ') : moment.text);

// "the leader n5 crashes", "n1 and n2 are isolated"
function faultText({run, unused}: Scene, fault: Moment): string {
  const leaders = leadersHit(run, fault), isolated = isolatedBy(run, fault);
  const named = (node: string) => {
    const role = leaders.find(one => one.node === node);
    return role ? `the ${role.text} ${node}` : node;
  };
  if (isolated.length) return are(isolated.map(named), 'isolated');
  const [before, after] = fault.kind === 'partition' ? statesAround(run, fault) : [];
  if (before && after && !before.cuts.length && sidesAt(run, after).length) return splitText(run, after, unused);
  return fault.node && fault.text.startsWith(`${fault.node} `) ? named(fault.node) + fault.text.slice(fault.node.length) : fault.text;
}
// The leading roles in this node's group, the oldest first.
function leadersBeside({run, at}: Scene, node?: string): Statement[] {
  const groupOf = (name?: string) => run.opened.nodes.find(one => one.name === name)?.group;
  return at.truth.filter(role => role.leads && groupOf(role.node) === groupOf(node));
}

// Names a leader that has missed its successor, or one that has outlasted a fault elsewhere.
function leadersNow(scene: Scene, now: Moment, {start, isUsers}: Episode): string | undefined {
  const {at} = scene, [old, ...newer] = leadersBeside(scene, now.node);
  if (!old) return undefined;
  const isSucceeded = takesLead(now, scene) && newer.some(({node, text}) => node === now.node && text === old.text);
  if (isSucceeded && isBlocked(at.cuts, now.node!, old.node!)) return `${old.node} still acts as the ${old.text} too`;
  const outlasts = start && isUsers && !isRequest(start, at) && !newer.length && old.since_ns < start.time_ns;
  return outlasts && (now === start || now.node === start.node) ? `${old.node} is still the ${old.text}` : undefined;
}

// Omits what the fault `told` says. `isPast`: the sentence has named an earlier time.
function faultsInForce({run, at, unused}: Scene, told?: Moment, isPast = !!told): string {
  const nodes = at.nodes.filter(({node}) => node !== told?.node || told.kind === 'partition');
  const named = (fits: (node: At['nodes'][number]) => boolean | undefined) => nodes.filter(fits).map(({node}) => node);
  const sides = sidesAt(run, at), isolated = at.reach.isolated.filter(node => sides.flat().includes(node));
  const cut = sides.length > isolated.length + 1 ? splitText(run, at, unused) : are(isolated, 'isolated');
  const text = list([
    are(named(({up}) => !up), 'down'), are(named(({up, paused}) => up && paused), 'paused'), are(named(({byzantine}) => byzantine), 'Byzantine'),
    told?.kind === 'partition' && at.cuts.length === 1 ? '' : cut,
  ].filter(Boolean));
  return text && isPast ? `Now ${text}` : text;
}
function splitText(run: Run, at: At, unused: string[]): string {
  const sides = sidesAt(run, at).map(side => side.filter(node => !unused.includes(node)).join(', '));
  return `the network is split into ${sides.filter(Boolean).join(' | ')}`;
}

// Names a request that was sent before the episode or began it. A workload always has later ones pending.
function waiting({at, time}: Scene, {start}: Episode, longerThan = 0): string | undefined {
  const request = at.requests?.find(({result, since_ns}) =>
    result === undefined && since_ns <= (start?.time_ns ?? -1) && time - since_ns > longerThan);
  return request && `${request.node} has waited ${span(time - request.since_ns)} for ${request.text}`;
}

const are = (nodes: string[], what: string) => (nodes.length ? `${list(nodes)} ${nodes.length > 1 ? 'are' : 'is'} ${what}` : '');
const joined = (parts: (string | undefined)[]) => parts.flatMap(part => (part ? prose(sentence(part)) : [])).join(' ');
