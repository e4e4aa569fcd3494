// Paxos, Fast Paxos and CASPaxos: colour is whose ballot it is, so that two proposers in each other's way
// are two colours that take turns. The number of its round is always written.
import {cellText} from '../../draw/shapes';
import type {Json, NodeAt, TraceEvent} from '../../core/protocol';
import type {Family, Fields, LaneLook, MessageLook, NodeLook} from '../family';
import Ballots from './Ballots.svelte';
import {nameOf, toneOf} from './ballots';

interface Vote {
  ballot: {round: number; node: string | null};
  value?: number | string;
}
interface Standing {
  promised: Vote['ballot'];
  vote: Vote;
  learned: number | string; // 0: nothing
  phase: string;
  own: Vote['ballot']; // of the ballot that it leads
  promises: number;
}

const kNone = {round: 0, node: null};
const called = ({round, node}: Vote['ballot']) => (round ? nameOf({round, proposer: node!}) : 'none');

// The protocols keep the same in fields of their own; CASPaxos does so for each register, of which the
// last one that changed stands for the server.
export function standingOf(state: Json): Standing {
  const s = state as Fields, acceptor = s.acceptor as Fields | undefined;
  if (acceptor) {
    const leads = (s.proposer ?? s.coordinator) as Fields;
    const promises = (leads.promises ?? leads.answers) as Json[];
    return {promised: acceptor.promised as never, vote: acceptor.vote as never,
      learned: (s.learner as Fields).learned as never, phase: String(leads.phase), own: leads.ballot as never,
      promises: promises.length};
  }
  const slot = latest(s.slots, slot => slot.promised), change = latest(s.changes, change => change.ballot);
  return {promised: (slot?.promised ?? kNone) as never, vote: {ballot: (slot?.accepted ?? kNone) as never}, learned: 0,
    phase: String(change?.phase ?? 'idle'), own: (change?.ballot ?? kNone) as never,
    promises: ((change?.promises ?? []) as Json[]).length};
}
function latest(pairs: Json, ballot: (value: Fields) => Json): Fields | undefined {
  const round = (value: Fields) => Number((ballot(value) as Fields | null)?.round ?? 0);
  return ((pairs ?? []) as [number, Fields][]).map(([, value]) => value)
    .reduce<Fields | undefined>((most, value) => (most && round(most) >= round(value) ? most : value), undefined);
}

function node({state}: NodeAt): NodeLook {
  const {promised, vote, learned, phase, promises} = standingOf(state);
  const look = {tone: toneOf(promised.node), label: promised.round ? called(promised) : ''};
  if (learned) return {...look, shape: 'full', role: `Learned ${learned}`};
  if (phase === 'prepare')
    return {...look, shape: 'dashed', role: 'Proposer', note: `${promises} promise${promises === 1 ? '' : 's'}`};
  if (phase === 'accept' || phase === 'fast') return {...look, shape: 'dashed', role: 'Proposer'};
  return {...look, shape: 'ring', role: phase === 'backing_off' ? 'Backing off' : 'Acceptor', note: vote.value ? `accepted ${vote.value}` : undefined};
}

function lane(fields: Fields): LaneLook {
  const {promised, vote} = standingOf(fields);
  if (!promised.round) return {shape: 'line', tone: 0};
  const accepted = vote.ballot.round === promised.round && vote.ballot.node === promised.node;
  if (!accepted) return {shape: 'dashed', tone: toneOf(promised.node)};
  const value = vote.value === undefined ? '' : `${vote.value} in `;
  return {shape: 'bar', tone: toneOf(promised.node), label: `accepted ${value}${called(vote.ballot)}`, short: called(vote.ballot)};
}

function message({type = '', payload}: TraceEvent): MessageLook {
  const p = (payload ?? {}) as Fields, vote = p.vote as unknown as Vote | undefined;
  const ballot = (p.ballot ?? vote?.ballot) as unknown as Vote['ballot'] | undefined, tone = ballot && toneOf(ballot.node);
  const look = (shape: MessageLook['shape'], says: string, text?: string) => ({shape, says, text, tone, loud: true});
  const round = ballot?.round ? String(ballot.round) : '?';
  switch (type) {
    case 'Prepare': return look('ask', `Prepare${ballot ? ` (ballot ${called(ballot)})` : ''}`, round);
    case 'Promise': return look('hollow dot', 'Promise');
    case 'Nack': return look('no', 'Nack (promised a higher ballot)');
    case 'Accept': return look('cell', `Accept (${p.any ? 'any value' : p.value === undefined ? 'new state' : `value ${p.value}`})`, p.any ? '*' : p.value === undefined ? '' : cellText(String(p.value)));
    case 'Acceptance': return look('yes', 'Accepted');
    case 'Propose': case 'Request': return {shape: 'square', tone: 0, loud: false, says: 'a client request'};
    case 'Chosen': case 'Reply': return {shape: 'hollow square', tone: 0, loud: false, says: 'a response'};
    default: return {shape: 'dot', loud: false, says: type};
  }
}

function facts({state}: NodeAt): [string, string][] {
  const {promised, vote, learned, phase, own} = standingOf(state), value = vote.value === undefined ? '' : `${vote.value} in `;
  return [
    ['Promised ballot', called(promised)],
    ['Accepted', vote.ballot.round ? value + called(vote.ballot) : 'none'],
    ['Own ballot', phase === 'idle' ? 'none' : `${called(own)}, ${phase.replace('_', ' ')}`],
    ['Learned value', learned ? String(learned) : 'none'],
  ];
}

export const paxos: Family = {
  name: 'Paxos',
  protocols: ['paxos', 'fast_paxos', 'cas_paxos'],
  fields: ['acceptor', 'proposer', 'coordinator', 'learner', 'slots', 'changes'],
  node, lane, message, facts,
  below: Ballots,
};
