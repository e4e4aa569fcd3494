// One transaction under 2PC and under 3PC, with the same fault at the same point of the protocol.
import {list, span} from '../../model/changes';
import type {Transaction} from '../../views/commit/transactions';
import type {Verdict} from '../../views/commit/verdict';

export const kSites = {agent: 'n1', flight: 'n2', hotel: 'n3', car: 'n4'};
export const kFaults = {crash: 'crashes', isolate: 'is isolated', none: 'has no fault'};
// Each moment is halfway through a round of messages, counted from the vote requests.
export const kMoments = {
  votes: {after: 60, says: 'after all have voted yes'},
  requests: {after: 20, says: 'before the votes'},
  decision: {after: 100, says: 'while the decision or pre-commit is in flight'},
};
export interface Trial {
  site: keyof typeof kSites;
  fault: keyof typeof kFaults;
  moment: keyof typeof kMoments;
  quorum: boolean; // 3PC's termination protocol needs a majority
}
export type Protocol = 'two_phase_commit' | 'three_phase_commit';
export const kEnd = 2200e6; // ns

// The keys k1, k2 and k3 are on n2, n3 and n4.
export function scenarioOf(protocol: Protocol, {site, fault, moment, quorum}: Trial): string {
  const node = kSites[site], what = fault === 'crash' ? {crash: node} : {partition: {isolate: node}};
  return JSON.stringify({
    name: 'booking', about: 'One transaction at three participants, coordinated by n1.', protocol, nodes: 4,
    config: protocol === 'three_phase_commit' && quorum ? {termination: 'quorum'} : {},
    network: {delay: '40ms'},
    events: [
      {at: '10ms', transaction: {write: {k1: 1, k2: 2, k3: 3}}, to: kSites.agent, timeout: '2s'},
      ...(fault === 'none' ? [] : [{when: {fact: 'votes_requested'}, after: `${kMoments[moment].after}ms`, ...what, for: '900ms'}]),
    ],
    properties: ['ac1_agreement'], duration: `${kEnd / 1e6}ms`, seed: 1,
  }, null, 2);
}

export const named = (text: string) =>
  text.replace(/\bn[1-4]\b/g, node => Object.entries(kSites).find(([, one]) => one === node)![0]);

// Sums up the whole run. `repaired` is when the fault ends, in ns.
export function outcomeOf({parts, torn}: Transaction, {site, fault}: Trial, repaired: number): Verdict {
  const sitesThat = (phase: string) => parts.filter(part => part.stretches.at(-1)?.phase === phase).map(part => part.site);
  if (torn !== undefined)
    return {text: 'Atomicity is violated', broken: true,
      why: `Commit at ${list(sitesThat('committed'))}, but abort at ${list(sitesThat('aborted'))}. Each side took the partition for a crash.`};
  const running = parts.filter(part => part.locked && !(fault === 'crash' && part.site === kSites[site]));
  const held = span(Math.max(...running.map(({locked}) => locked!.end - locked!.start)));
  const waiting = running.filter(({locked}) => locked!.end >= repaired).map(part => part.site);
  const outcome = sitesThat('committed').length ? 'commits' : 'aborts';
  if (waiting.length)
    return {text: 'Blocked until the fault ends',
      why: `${list(waiting)} cannot decide, and ${waiting.length > 1 ? 'hold their' : 'holds its'} locks for ${held}. Then the transaction ${outcome}.`};
  return {text: fault === 'none' ? 'All commit' : 'Not blocked',
    why: `The transaction ${outcome}${fault === 'none' ? '' : ' before the fault ends'}. The running participants hold their locks for at most ${held}.`};
}
