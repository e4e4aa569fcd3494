// A playground has further clients and may have spare servers. They are drawn only once they are used.
import type {Action, StoryLine} from '../core/play_protocol';
import type {At, Json} from '../core/protocol';
import type {Family} from './family';

export const sparesAt = ({nodes}: At, family: Family): string[] =>
  nodes.filter(node => node.up && node.state !== null && family.isSpare?.(node)).map(({node}) => node);

const mentions = (value: Json, name: string): boolean =>
  value === name || (typeof value === 'object' && value !== null && Object.values(value).some(item => mentions(item, name)));

// Returns the initial spares that are still spare, and that no entry has named so far. A partition names every server.
export function unusedSpares(initial: string[], at: At, family: Family, story: StoryLine[], time: number): string[] {
  const past = story.filter(({at_ns = 0, entry}) => at_ns <= time && !entry.partition), now = sparesAt(at, family);
  return initial.filter(name => now.includes(name) && !past.some(({entry}) => mentions(entry, name)));
}

// Returns the clients that could send a request but have sent none, except the first that can.
export function unusedClients(clients: string[], {requests = []}: At, actions: Action[]): string[] {
  const senders = clients.filter(name => actions.some(({performers}) => performers.includes(name)));
  return senders.slice(1).filter(name => !requests.some(({node}) => node === name));
}
