// Describes the outcome of a story's entry, with its reason or its evidence.
import type {EntryAccount} from '../core/protocol';
import {seconds} from './changes';

const OUTCOMES = {held: 'held', in_part: 'exercised only in part', not_exercised: 'not exercised', excused: 'excused', failed: 'failed'};

export function accountText({outcome, reason, servers, from_ns, until_ns = from_ns, messages}: EntryAccount) {
  if (reason) return `${OUTCOMES[outcome]}: ${reason}`;
  const parts = [OUTCOMES[outcome]];
  if (servers) parts.push(`on ${servers.length > 5 ? `${servers.length} servers` : servers.join(', ')}`);
  if (from_ns !== undefined) parts.push(until_ns === from_ns ? `at ${seconds(from_ns)}` : `from ${seconds(from_ns)} to ${seconds(until_ns!)}`);
  return parts.join(' ') + (messages ? `; it selected ${messages} message${messages === 1 ? '' : 's'}` : '');
}
