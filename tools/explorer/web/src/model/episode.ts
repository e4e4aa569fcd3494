// Selects the latest fault, recovery or request, and the most important event since then, which a reader who has
// skipped ahead may have missed. It reads only the story up to the shown step.
import type {At, Moment} from '../core/protocol';
import type {Family, Shown} from './family';
import {isDrawn} from './instants';
import type {Run} from './run';
import {victimsOf} from './victims';

// An entry of the user's story.
export interface UserAction {
  time: number; // ns
  text: string;
}
export interface Scene extends Shown {
  family: Family;
  playing: boolean;
  action?: UserAction; // the user's latest until the shown time
  isPlayground: boolean; // nothing disturbs the run but the user
  isLive?: boolean;
  isLesson?: boolean; // the sentence is narrow, and the lesson's text gives the circumstances
  about?: string; // what the run is about, or what to try in it
  unused: string[]; // nodes that are not drawn
}
export interface Episode {
  start?: Moment; // the fault, recovery or request
  isUsers: boolean; // whether the user caused `start`
  news?: Moment; // the most important event since then
}

// For so many ns, an event gives way only to one as important, and a user's action to no other fault.
export const kHold = 2e9;
const kFew = 16; // a fact that has been more frequent is routine
const kSameTime = 1000; // ns; an entry takes effect just after its time

// Says whether the moment reports the start of a request, or with 'end_ns' its result.
export const isRequest = ({kind, weight, node, time_ns}: Moment, at: At, edge: 'since_ns' | 'end_ns' = 'since_ns'): boolean =>
  kind === 'log' && weight === 3 && !!at.requests?.some(one => one.node === node && one[edge] === time_ns);
// The story has a delivery only if its receiver rejects the message as forged.
export const isRejection = ({kind}: Moment): boolean => kind === 'deliver';
export const isFaultOrRecovery = ({kind}: Moment) => !['fact', 'log', 'send', 'deliver', 'violation', 'verdict'].includes(kind);

const isDetail = ({weight, rank}: Moment) => weight === 1 && rank === 1;

// A fact's weight depends on how often it occurs in the whole run, so its occurrences so far are counted here.
function notableUntil({story}: Run, step: number, countsFrom: number): Moment[] {
  const counts = new Map<string, number>(), out: Moment[] = [];
  for (const moment of story) {
    if (moment.step > step) break;
    const {fact, weight, kind, time_ns} = moment;
    if (fact && time_ns >= countsFrom) counts.set(fact, (counts.get(fact) ?? 0) + 1);
    const isNotable = fact ? weight === 3 || (!isDetail(moment) && (counts.get(fact) ?? 0) <= kFew) : weight > 1;
    if (isNotable && kind !== 'verdict') out.push(moment);
  }
  return out;
}

// Returns the facts of other nodes that name a victim of the fault.
function reactionsTo(run: Run, fault: Moment, step: number): Moment[] {
  const victims = victimsOf(run, fault);
  const names = ({event}: Moment) => Object.values(run.details.get(event)?.fields ?? {}).some(value => victims.includes(value));
  return victims.length ? run.story.filter(m =>
    m.fact && m.event > fault.event && m.step <= step && m.time_ns - fault.time_ns <= kHold && !victims.includes(m.node!) && names(m)) : [];
}

// Whether the node took, at this moment, a leading role that it still has.
const takesLead = ({kind, node, time_ns}: Moment, {at, family}: Scene): boolean =>
  kind === 'fact' && !family.manyLead && at.truth.some(role => role.leads && role.node === node && role.since_ns === time_ns);

function mostImportant(events: Moment[], reactions: Set<Moment>, start: Moment | undefined, scene: Scene): Moment | undefined {
  const rankOf = (moment: Moment) => {
    if (isRejection(moment)) return 4;
    if (moment.kind !== 'fact') return moment.kind === 'log' ? 2 : 1;
    if (takesLead(moment, scene)) return 5;
    if (reactions.has(moment)) return 4;
    const repeatsOldState = start?.kind === 'start' && moment.step === start.step;
    return moment.weight === 3 && !repeatsOldState ? 3 : 2;
  };
  return events.reduce<Moment | undefined>((best, moment) =>
    (!best || rankOf(moment) >= rankOf(best) || moment.time_ns - best.time_ns > kHold ? moment : best), undefined);
}

export function episodeAt(scene: Scene): Episode {
  const {run, at, time, action, isPlayground, unused} = scene;
  const past = notableUntil(run, at.step, isPlayground ? action?.time ?? 0 : 0).filter(m => isDrawn(m, unused));
  const opens = (moment: Moment) => (isFaultOrRecovery(moment) && moment.weight === 3) || isRequest(moment, at);
  const own = action && startOf(action, past, run, at), latest = past.findLast(opens);
  const isUsers = !!own && (time - own.time_ns <= kHold || !latest || latest.event <= own.event);
  const start = isUsers ? own : latest;
  const reactions = isUsers ? reactionsTo(run, own, at.step).filter(m => isDrawn(m, unused)) : [];
  const since = past.filter(m => (!start || m.event > start.event) && !(isUsers && (isFaultOrRecovery(m) || opens(m))));
  const events = [...new Set([...since, ...reactions])].sort((a, b) => a.event - b.event);
  return {start, isUsers, news: mostImportant(events, new Set(reactions), start, scene)};
}

// Some actions, such as firing a timer, have no moment in the story.
function startOf({time, text}: UserAction, past: Moment[], run: Run, at: At): Moment {
  const told = past.findLast(m => Math.abs(m.time_ns - time) < kSameTime && (isFaultOrRecovery(m) || isRequest(m, at)));
  return told ?? {event: run.flights.before(time - 1), step: run.stepAt(time), time_ns: time, kind: 'action', text, weight: 3};
}
