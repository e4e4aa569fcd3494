// Raft: colour is the term. One sees a term spread over the cluster, in servers, logs and time lines
// alike; its number is always written, too.
import {lengthOf} from '../../core/lists';
import type {At, Json, NodeAt, TraceEvent} from '../../core/protocol';
import {lastIndexOf} from '../../model/log';
import type {Family, Fields, LaneLook, MessageLook, NodeLook} from '../family';
import Logs from '../log/Logs.svelte';
import {logOf, votersOf} from './log';
import {step} from './steps';

const kRoles: {[role: string]: string} = {
  leader: 'Leader', candidate: 'Candidate', pre_candidate: 'Pre-candidate', follower: 'Follower',
};
const title = (role: Json) => kRoles[String(role)] ?? String(role);

// A candidate has voted for itself, but counts that vote only once it is on disk.
function tally({votes, self, configuration}: Fields): string | undefined {
  if (!Array.isArray(votes)) return undefined;
  if (lengthOf((configuration as Fields).outgoing)) return 'needs two majorities';
  const needed = (lengthOf((configuration as Fields).voters) >> 1) + 1, unsynced = Number(!votes.includes(self));
  const count = votes.length + unsynced;
  return unsynced && votes.length && count >= needed ? 'syncs its own vote' : `${count} vote${count > 1 ? 's' : ''}, needs ${needed}`;
}

const isNonVoter = (s: Fields) => !!s.self && votersOf(s)?.flat().includes(String(s.self)) === false;

function node({state}: NodeAt, at: At): NodeLook {
  const s = state as Fields, term = Number(s.current_term ?? 0);
  const look = {tone: term, role: title(s.role), label: `term ${term}`};
  if (s.role === 'leader') return {...look, shape: 'full'};
  if (s.role !== 'follower') return {...look, shape: 'dashed', note: tally(s)};
  if (isNonVoter(s)) return {...look, shape: 'ring', role: 'Non-voter'};
  const voting = at.nodes.some(n => n.up && (n.state as Fields | null)?.role === 'candidate');
  return {...look, shape: 'ring', note: voting && s.voted_for ? `voted for ${s.voted_for}` : undefined};
}

function lane(fields: Fields): LaneLook {
  const term = Number(fields.current_term);
  if (fields.role === 'leader')
    return {shape: 'bar', tone: term, label: `leader, term ${term}`, short: `term ${term}`};
  return {shape: fields.role === 'follower' ? 'line' : 'dashed', tone: term};
}

function message({type, payload}: TraceEvent): MessageLook {
  const p = (payload ?? {}) as Fields, entries = (p.entries as Json[] | undefined)?.length ?? 0;
  const tone = p.term === undefined ? undefined : Number(p.term);
  const quiet = (shape: MessageLook['shape'], says: string) => ({shape, tone, loud: false, says});
  const loud = (shape: MessageLook['shape'], says: string) => ({shape, tone, loud: true, says});
  switch (type) {
    case 'RequestVote': return {...loud('ask', 'RequestVote'), text: '?'};
    case 'PreVote': return {...loud('ask', 'PreVote'), text: '?'};
    case 'RequestVoteReply': return p.vote_granted ? loud('yes', 'RequestVote reply (granted)') : loud('no', 'RequestVote reply (denied)');
    case 'PreVoteReply': return p.granted ? loud('yes', 'PreVote reply (granted)') : loud('no', 'PreVote reply (denied)');
    case 'AppendEntries': {
      const first = Number(p.prev_log_index) + 1;
      if (!entries) return quiet('dot', 'a heartbeat');
      return {...loud('cell', entries > 1 ? `AppendEntries (entries ${first} to ${first + entries - 1})` : `AppendEntries (entry ${first})`),
        text: String(first)};
    }
    case 'InstallSnapshot': return {...loud('cell', 'InstallSnapshot'), text: 'S'};
    case 'Request': return {shape: 'square', tone: 0, loud: false, says: 'a client request'};
    case 'Response': case 'Reply': return {shape: 'hollow square', tone: 0, loud: false, says: 'a response'};
    case 'TimeoutNow': return {...loud('ask', 'TimeoutNow'), text: '!'};
    default: return quiet('hollow dot', type === 'AppendEntriesReply' ? 'AppendEntries reply' : String(type));
  }
}

function facts({state}: NodeAt): [string, string][] {
  const s = state as Fields, orNone = (n: Json) => (n ? String(n) : 'none');
  return [
    ['Term', String(s.current_term)],
    ['Voted for', orNone(s.voted_for)],
    ['Follows', s.role === 'follower' ? orNone(s.leader) : 'none'],
    ['Last log index', String(lastIndexOf(logOf({state})))],
    ['Commit index', String(s.commit_index)],
  ];
}

export const raft: Family = {
  name: 'Raft',
  protocols: ['raft'],
  fields: ['role', 'current_term'],
  node, lane, message, facts, step,
  log: {of: logOf, number: 'term', field: 'log'},
  timer: 'election',
  isSpare: ({state}) => isNonVoter(state as Fields),
  pictures: [{name: 'Logs', view: Logs}],
};
