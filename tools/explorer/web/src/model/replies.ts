// Which servers' replies agree, for a client that trusts no single server (protocols/kv/voting_client.h).
import type {At, NodeRequest} from '../core/protocol';

// Returns "from n2 and n3", or "waiting: 1 of 2 matching replies". Returns undefined for any other client.
export function repliesText({nodes}: At, {node, result, server}: NodeRequest): string | undefined {
  const state = nodes.find(one => one.node === node)?.state as {matching?: {servers?: string[]; needed?: number}} | null | undefined;
  const {servers, needed} = state?.matching ?? {};
  if (!needed || !Array.isArray(servers)) return undefined;
  // A full set belongs to the user's earlier request, while a workload's later one waits.
  if (result === undefined) return servers.length < needed ? `waiting: ${servers.length} of ${needed} matching replies` : undefined;
  if (!server || servers.length < needed) return undefined;
  return `from ${new Intl.ListFormat('en-GB').format(servers)}`;
}
