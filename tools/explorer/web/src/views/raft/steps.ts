// One step of Raft as a sentence, for the panel.
import type {TraceEvent} from '../../core/protocol';
import type {Fields} from '../family';

const client = (name = '') => (/(^|\.)c\d+$/.test(name) ? 'the client' : name);
const upper = (text: string) => text[0].toUpperCase() + text.slice(1);

function delivered({node, peer, type, payload}: TraceEvent): string | undefined {
  const p = (payload ?? {}) as Fields, own = node === peer;
  switch (type) {
    case 'RequestVote': return `${node} receives RequestVote for term ${p.term} from ${peer}.`;
    case 'RequestVoteReply':
      if (own) return `${node} counts its own vote.`;
      return `${node} learns that ${peer} ${p.vote_granted ? 'granted' : 'denied'} its vote.`;
    case 'PreVote': return `${node} receives PreVote for term ${p.next_term} from ${peer}.`;
    case 'PreVoteReply': return `${node} learns that ${peer} ${p.granted ? 'granted' : 'denied'} its pre-vote.`;
    case 'AppendEntries': return appended(node!, peer!, p);
    case 'AppendEntriesReply':
      if (own) return `${node} counts its own acknowledgement${p.index ? ` of entry ${p.index}` : ''}.`;
      if (!p.success) return `${node} learns that ${peer} rejected its AppendEntries.`;
      return `${node} learns that ${peer} ${p.index ? `has replicated its log up to index ${p.index}` : 'accepted its heartbeat'}.`;
    case 'InstallSnapshot': return `${node} receives an InstallSnapshot chunk from ${peer}.`;
    case 'Request': return `${node} receives a request from ${client(peer)}.`;
    default: return undefined;
  }
}

function appended(node: string, peer: string, p: Fields): string {
  const count = (p.entries as unknown[]).length, first = Number(p.prev_log_index) + 1;
  if (!count) return `${node} receives a heartbeat from ${peer}.`;
  return `${node} receives AppendEntries with ${count > 1 ? `entries ${first} to ${first + count - 1}` : `entry ${first}`} from ${peer}.`;
}

export function step(event: TraceEvent): string | undefined {
  const {kind, node, peer} = event;
  if (kind === 'deliver') {
    if (node === client(node)) return delivered(event);
    return `${upper(client(node))} receives a response from ${peer}.`;
  }
  if (kind === 'drop') return `A message from ${client(peer)} to ${client(node)} is dropped.`;
  if (kind !== 'timer') return undefined;
  if (event.timer === 'election') return `${node}\u2019s election timeout elapses.`;
  if (event.timer === 'submit') return `${node} sends your request.`;
  if (event.timer === 'give_up') return `${node} stops waiting for a response to your request, which may still be committed.`;
  if (event.timer === 'heartbeat') return `${node} sends heartbeats.`;
  return undefined;
}
