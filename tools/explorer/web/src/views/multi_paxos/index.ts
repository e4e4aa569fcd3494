// Multi-Paxos: colour is whose ballot it is, in servers, slots and time lines alike; its round is written.
import {lengthOf, listOf} from '../../core/lists';
import type {At, Json, NodeAt, TraceEvent} from '../../core/protocol';
import type {Family, Fields, LaneLook, MessageLook, NodeLook} from '../family';
import Logs from '../log/Logs.svelte';
import {nameOf, toneOf} from '../paxos/ballots';
import {captionOf, says} from '../raft/log';
import type {Log} from '../../model/log';

interface Ballot {
  round: number;
  node: string | null;
}
const called = ({round, node}: Ballot) => (round ? nameOf({round, proposer: node!}) : 'none');
const ballotOf = (value: Json) => value as unknown as Ballot;
const kRoles: {[role: string]: string} = {leader: 'Leader', scout: 'Proposer', follower: 'Follower'};

function node({state}: NodeAt, at: At): NodeLook {
  const s = state as Fields, promised = ballotOf(s.promised), role = String(s.role);
  if (!promised) return {shape: 'ring', tone: 0, role: ''}; // a client
  const look = {tone: toneOf(promised.node), role: kRoles[role] ?? role, label: promised.round ? called(promised) : ''};
  if (role === 'leader') return {...look, shape: 'full'};
  if (role !== 'scout') return {...look, shape: 'ring'};
  const servers = at.nodes.filter(n => 'promised' in (n.state as Fields)).length;
  return {...look, shape: 'dashed', note: `${(s.adopted as Json[]).length} of ${(servers >> 1) + 1} promises`};
}

function lane(fields: Fields): LaneLook {
  const promised = ballotOf(fields.promised), tone = toneOf(promised.node);
  if (fields.role === 'leader') {
    const ballot = ballotOf(fields.ballot);
    return {shape: 'bar', tone: toneOf(ballot.node), label: `leader, ballot ${called(ballot)}`, short: called(ballot)};
  }
  return {shape: fields.role === 'scout' ? 'dashed' : 'line', tone};
}

function message({type = '', payload}: TraceEvent): MessageLook {
  const p = (payload ?? {}) as Fields, ballot = p.ballot && ballotOf(p.ballot), tone = ballot ? toneOf(ballot.node) : undefined;
  const loud = (shape: MessageLook['shape'], what: string, text?: string) => ({shape, says: what, text, tone, loud: true});
  const quiet = (shape: MessageLook['shape'], what: string) => ({shape, says: what, tone, loud: false});
  switch (type) {
    case 'Prepare': return loud('ask', `Prepare${ballot ? ` (ballot ${called(ballot)})` : ''}`, ballot ? String(ballot.round) : '?');
    case 'Promise': return loud('yes', 'Promise');
    case 'Nack': return loud('no', 'Nack (promised a higher ballot)');
    case 'Accept': {
      const slots = ((p.pvalues ?? []) as Fields[]).map(v => Number(v.slot));
      return loud('cell', slots.length > 1 ? `Accept (slots ${slots[0]} to ${slots.at(-1)})` : `Accept (slot ${slots[0]})`, String(slots[0] ?? ''));
    }
    case 'Acceptance': return quiet('hollow dot', 'Accepted');
    case 'Heartbeat': return quiet('dot', 'a heartbeat');
    case 'HeartbeatReply': return quiet('hollow dot', 'a heartbeat reply');
    case 'Request': return {shape: 'square', tone: 0, loud: false, says: 'a client request'};
    case 'Reply': return {shape: 'hollow square', tone: 0, loud: false, says: 'a response'};
    default: return quiet('dot', type);
  }
}

// What is executed is chosen; an entry behind that has been accepted here, and nobody else may know of it.
function logOf({state}: NodeAt): Log {
  const s = state as Fields, slots = listOf(s.log).items as (Fields | null)[]; // null is a gap
  const entries = slots.filter(entry => entry !== null);
  const first = entries.length ? Number(entries[0].slot) - slots.indexOf(entries[0]) : Number(s.slot_out), out: Log['entries'] = new Map();
  for (const {ballot, slot, value} of entries) {
    const {round, node} = ballotOf(ballot);
    out.set(Number(slot), {tone: toneOf(node), text: String(round), caption: captionOf(value as Fields), id: JSON.stringify(value),
      committed: Number(slot) < Number(s.slot_out), says: () => `${says(value as Fields)}, ballot ${called({round, node})}`});
  }
  return {entries: out, compacted: first - 1};
}

function facts({state}: NodeAt): [string, string][] {
  const s = state as Fields;
  return [
    ['Promised ballot', called(ballotOf(s.promised))],
    ['Leader\u2019s ballot', called(ballotOf(s.leading))],
    ['Executed up to', `slot ${Number(s.slot_out) - 1}`],
    ['Log entries', String(lengthOf(s.log))],
  ];
}

export const multiPaxos: Family = {
  name: 'Multi-Paxos',
  protocols: ['multi_paxos'],
  fields: ['role', 'promised', 'ballot'],
  node, lane, message, facts,
  log: {of: logOf, number: 'ballot round', settled: 'chosen', field: 'log'},
  timer: 'election',
  pictures: [{name: 'Logs', view: Logs}],
};
