// The large sentence: the most important line of the latest instant, with the protocol's reason for it. It states
// only what the core has observed, and its time follows the clock.
import {type At, kKinds, kNever, type Moment, type Violation} from '../core/protocol';
import {seconds} from './changes';
import {circumstances, faultText} from './circumstances';
import {type Episode, episodeAt, isFaultOrRecovery, isRejection, isRequest, type Scene} from './episode';
import type {Said} from './family';
import {endsFlight} from './flights';
import {isDrawn, nodesText, tell, type Told} from './instants';
import {plainRequest, requestWords} from './replies';
import {prose, sentence, title, violated} from './story';

export interface Narration extends Said {
  time: number; // ns
  violated?: string; // "Violated: Leader completeness"
}

const kRoom = 240, kRoomInLesson = 165; // characters that fit into two lines
const kMostBeside = 2; // further lines of the same instant
const kMostOfInstant = 200; // moments that are read; a large cluster may have thousands
const kInvitation = 'Click a server, a client or a message';
const kStaging = / \((triggered by .*|".*")\)$/; // a fault's trigger or name, which only a lesson's author needs
const kOpposites = [['crash', 'start'], ['pause', 'resume'], ['partition', 'heal'], ['hold', 'release']];
const kDeliver = kKinds.indexOf('deliver');

export function narrate(scene: Scene): Narration {
  const {run, at, isPlayground, isLesson, about} = scene, {opened} = run;
  const episode = episodeAt(scene), [main, ...others] = latestInstant(scene, episode);
  // Of several violations in one step, the first is the main one. One of liveness follows the last step.
  const latest = opened.violations.findLast(v => Math.min(v.step, run.lastStep) <= at.step), broken = opened.violations.find(v => v.step === latest?.step);
  if (broken && broken.time_ns >= (main?.moment.time_ns ?? 0)) return violation(scene, broken);
  // The run's last step may have no event, and then the player stops before it.
  const ends = at.step >= run.lastStep && (!isLesson || opened.verdict !== 'pass');
  const verdict = ends ? run.story.findLast(m => m.kind === 'verdict') : undefined;
  // The description of a recording may say what is wrong with it, such as a lab's limit that it exceeds.
  if (verdict) return {text: sentence(verdict.text), why: opened.recording && opened.about, time: verdict.time_ns};
  if (!main) {
    if (isLesson) return {text: 'The run begins', why: joined([deliveries(scene, -1)]), time: 0};
    return {text: isPlayground ? kInvitation : title(opened.name), why: deliveries(scene, -1) ?? about, time: 0};
  }
  const {time_ns: time, node} = main.moment, stepped = deliveries(scene, time);
  const why = main.moment.why ?? others.find(({moment}) => main.moment.kind === 'log' && moment.node === node)?.moment.why;
  // Beside a reason, a lesson has room only for more of the same fact, and may not have introduced the others.
  const related = isLesson && why ? others.filter(({moment}) => moment.fact === main.moment.fact) : others;
  const beside = related.slice(0, kMostBeside).map(line => textOf(scene, line));
  const hint = isPlayground && !episode.start && scene.time > time ? about : undefined;
  const {missed, holding} = isLesson ? {missed: [], holding: []} : circumstances(scene, episode, main.moment);
  const parts = stepped ? [stepped, ...missed, ...holding] : missed.length ? [...missed, ...holding, why] : [why, hint, ...holding, ...beside];
  return {text: sentence(textOf(scene, main)), why: fitted(parts, isLesson ? kRoomInLesson : kRoom, [why, ...beside]), time};
}

function violation({family}: Scene, broken: Violation): Narration {
  const said = family.broken?.(broken) ?? {text: sentence(broken.reason), why: broken.about && `The rule: ${broken.about}`};
  return {...said, time: broken.time_ns, violated: violated(broken.property)};
}

// Returns the lines of the latest instant that has any, the most important first.
function latestInstant({run: {story}, at, unused, isLesson, isLive}: Scene, {start}: Episode): Told[] {
  const isNews = (m: Moment) => m.step <= at.step && m.kind !== 'verdict' && m.kind !== 'violation' && isDrawn(m, unused)
    && (!isLive || m.weight > 1) // real processes are too fast for their routine to be read
    && !(isLesson && m.kind === 'log' && !isOfRequest(m, at)); // such as the waits with which a lesson stages its run
  const last = story.findLastIndex(isNews), time = story[last]?.time_ns ?? -1;
  if (start?.kind === 'action' && start.time_ns > time) return [{moment: start, text: start.text}];
  const isAddressed = ({kind, node}: Moment) => kind === 'send' && at.requests?.some(one => one.node === node && one.since_ns === time && one.to);
  const moments = story.slice(Math.max(0, last + 1 - kMostOfInstant), last + 1).filter(m => m.time_ns === time && isNews(m) && !isAddressed(m));
  return tell(moments.filter(m => !isSuperseded(m, moments)), unused).sort((a, b) => importance(b.moment, at) - importance(a.moment, at));
}

// Whether a fault has ended, or a recovery has been undone, within the same instant.
function isSuperseded(moment: Moment, all: Moment[]): boolean {
  const kinds = kOpposites.find(pair => pair.includes(moment.kind));
  return !!kinds && all.some(later => later.event > moment.event && later.node === moment.node && kinds.includes(later.kind) && later.kind !== moment.kind);
}

// A node's next request may have replaced the one whose result this is.
const isOfRequest = (moment: Moment, at: At) => isRequest(moment, at) || isRequest(moment, at, 'end_ns');

// A fault comes first, then a request or its result, and then a fact by the rank that its protocol declares.
function importance(moment: Moment, at: At): number {
  const kAboveFacts = 1000, {kind, weight, rank = weight} = moment;
  if (isFaultOrRecovery(moment) || isRejection(moment)) return kAboveFacts + weight;
  if (isOfRequest(moment, at)) return kAboveFacts;
  return kind === 'fact' ? rank : 0;
}

function textOf(scene: Scene, {moment, text: whole}: Told): string {
  const {kind, node, time_ns} = moment;
  const text = scene.isLesson && isFaultOrRecovery(moment) ? whole.replace(kStaging, '') : whole;
  if (kind === 'crash' || kind === 'partition') return faultText(scene, {...moment, text});
  const request = scene.at.requests?.find(one => one.node === node), isResult = text.includes(' -> ');
  if (kind === 'send' && request && request.result === undefined && request.since_ns < time_ns) return `${node} tries again, and ${text.slice(node!.length + 1)}`;
  if (kind !== 'log' || moment.weight < 3) return text;
  if (request?.since_ns === time_ns && !isResult) {
    const asked = plainRequest(request.text);
    return `${node} sends ${request.to ? `${request.to} ` : ''}${/^\w+: /.test(asked) ? 'its' : 'a request:'} ${asked}`;
  }
  if (request?.end_ns !== time_ns || !isResult || !(request.ok || request.server)) return text.replace(' -> ', ' → ');
  const {result, source} = requestWords(scene.at, request);
  return `${node} receives the reply${source}: ${result}`;
}

// Describes what has arrived or was lost at an instant without a line, if the player is paused there after `since`.
function deliveries({run, at, time, playing, unused}: Scene, since: number): string | undefined {
  if (playing || time <= since || time !== run.timeOf(at.step)) return undefined;
  const {kind, node, peer, what, pair} = run.columns, last = run.stepEvent[at.step + 1] - 1, ends: number[] = [];
  for (let i = last; i >= 0 && last - i < kMostOfInstant && run.columns.time[i] === time; --i)
    if (endsFlight(kind[i]) && pair[i] !== kNever && run.flights.isMessage(pair[i]) && ![node[i], peer[i]].some(one => unused.includes(run.name(one)))) ends.push(i);
  const chosen = ends.find(i => kind[i] === kDeliver) ?? ends.at(0);
  if (chosen === undefined) return undefined;
  const sends = ends.filter(i => kind[i] === kind[chosen] && what[i] === what[chosen]).map(i => pair[i]);
  const [senders, receivers] = [node, peer].map(column => [...new Set(sends.map(i => run.name(column[i])))]);
  const type = run.opened.words[what[sends[0]]] ?? 'a message', to = nodesText(receivers), from = nodesText(senders);
  if (kind[chosen] !== kDeliver) return `At ${seconds(time)}, ${type} from ${from} to ${to} is lost`;
  return `At ${seconds(time)}, ${to} ${receivers.length > 1 ? 'receive' : 'receives'} ${type} from ${from === to ? 'each other' : from}`;
}

// Keeps the parts that fit, in their order of importance, and puts those of `first` before the others.
function fitted(parts: (string | undefined)[], room: number, first: (string | undefined)[]): string {
  const kept = parts.reduce<string[]>((all, part) => (part && (!all.length || joined([...all, part]).length <= room) ? [...all, part] : all), []);
  return joined([...kept.filter(part => first.includes(part)), ...kept.filter(part => !first.includes(part))]);
}
const joined = (parts: (string | undefined)[]) => parts.flatMap(part => (part ? prose(sentence(part)) : [])).join(' ');
