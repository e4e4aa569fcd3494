// Two-phase, three-phase and Paxos commit: colour is the outcome. One transaction is shown at all its
// sites; which one follows from the moment, until the reader chooses.
import {listOf} from '../../core/lists';
import type {Json, NodeAt, TraceEvent} from '../../core/protocol';
import type {Family, Fields, LaneLook, MessageLook, NodeLook} from '../family';
import {kAbort, kCommit} from './strips';
import Strips from './Strips.svelte';
import {nameOf} from './transactions';
import Votes from './Votes.svelte';

const pairs = (value: Json) => listOf(value).items as [number, Fields][];
const toneOf = (outcome: unknown) => (outcome === 'commit' ? kCommit : outcome === 'abort' ? kAbort : 0);

// A site is in doubt once it has voted yes and waits; `told` says that it has given up patience.
const doubtsOf = (fields: Fields) => pairs(fields.doubts);

function node({state}: NodeAt): NodeLook {
  const doubts = doubtsOf(state as Fields), [leads] = pairs((state as Fields).leads);
  const [prepared] = doubts.filter(([, {position}]) => (position as Fields | undefined)?.leaning === 'commit');
  // In 3PC a coordinator has voted too, and a pre-committed site is no longer uncertain.
  if (leads?.[1].phase && doubts.length === 1 && leads[0] === doubts[0][0])
    return {shape: 'ring', tone: prepared ? kCommit : 0, role: 'Coordinator', label: nameOf(leads[0])};
  if (prepared && doubts.length === 1) return {shape: 'ring', tone: kCommit, role: 'Pre-committed', label: nameOf(prepared[0])};
  if (!doubts.length) {
    const {coordinated, shares} = ((state as Fields).site ?? {}) as Fields;
    const [work, role] = pairs(coordinated).length ? [coordinated, 'Coordinator'] : [shares, pairs(shares).length ? 'Participant' : 'Idle'];
    return {shape: 'ring', tone: 0, role, label: pairs(work).length ? nameOf(pairs(work)[0][0]) : ''};
  }
  return {shape: 'dashed', tone: 0, role: doubts.some(([, d]) => d.told) ? 'Blocked' : 'Uncertain', label: nameOf(doubts[0][0])};
}

function lane(fields: Fields): LaneLook {
  return {shape: doubtsOf(fields).length ? 'dashed' : 'line', tone: 0};
}

const kSays: {[type: string]: string} = {
  Execute: 'an execute request', Executed: 'an execute reply', Prepare: 'Prepare', VoteRequest: 'a vote request',
  Inquiry: 'a decision request', StateRequest: 'a state request', StateReport: 'a state report',
  Acknowledged: 'an acknowledgement', RollBack: 'a rollback request', Claim: 'phase 1a (takeover)',
  Promise: 'phase 1b (promise)', Proposal: 'phase 2a (proposed votes)', Acceptance: 'phase 2b (accepted votes)',
  Probe: 'a deadlock probe',
};
const kAsks = new Set(['Prepare', 'VoteRequest', 'Inquiry', 'StateRequest', 'Claim']);

function message({type = '', payload}: TraceEvent): MessageLook {
  const p = (payload ?? {}) as Fields;
  if (kAsks.has(type)) return {shape: 'ask', text: '?', tone: 0, loud: true, says: kSays[type]};
  switch (type) {
    case 'VoteCast': return p.vote === 'no'
      ? {shape: 'no', tone: kAbort, loud: true, says: 'a no vote'}
      : {shape: 'yes', tone: 0, loud: true, says: p.vote === 'yes' ? 'a yes vote' : 'a read-only vote'};
    case 'Decision': return {shape: 'cell', text: p.outcome === 'commit' ? 'C' : 'A', tone: toneOf(p.outcome), loud: true, says: `the ${p.outcome} decision`};
    case 'PreDecision': return {shape: 'hollow cell', text: p.outcome === 'commit' ? 'C' : 'A', tone: toneOf(p.outcome), loud: true,
      says: `pre-${p.outcome}`};
    case 'Request': return {shape: 'square', tone: 0, loud: false, says: 'a client request'};
    case 'Reply': return {shape: 'hollow square', tone: 0, loud: false, says: 'a response'};
    default: return {shape: 'dot', tone: 0, loud: false, says: kSays[type] ?? type};
  }
}

function facts({state}: NodeAt): [string, string][] {
  const s = state as Fields, site = (s.site ?? {}) as Fields;
  const names = (value: Json) => pairs(value).map(([txn]) => nameOf(txn)).join(', ') || 'none';
  const locks = pairs((site.locks as Fields | undefined)?.by_key ?? null).filter(([, lock]) => (lock.holders as Json[]).length);
  return [
    ['Coordinator of', names(site.coordinated)],
    ['Participant in', names(site.shares)],
    ['In doubt about', names(s.doubts)],
    ['Locked keys', locks.map(([key]) => `k${key}`).join(', ') || 'none'],
  ];
}

export const commit: Family = {
  name: 'Atomic commitment',
  protocols: ['two_phase_commit', 'three_phase_commit', 'paxos_commit'],
  fields: ['doubts'],
  node, lane, message, facts,
  legend: [
    {shape: 'ask', text: '?', says: 'vote request'}, {shape: 'yes', says: 'yes vote'}, {shape: 'no', says: 'no vote'},
    {shape: 'cell', text: 'C', says: 'decision'},
  ],
  below: Votes,
  lanes: [{name: 'Transaction', view: Strips}],
};
