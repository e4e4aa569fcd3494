// The families that have a view of their own; whoever writes another adds it here. The first that fits wins.
import {kKinds} from '../core/protocol';
import type {Run} from '../model/run';
import type {Family, TimeView} from './family';
import {genericFor} from './generic';
import {commit} from './commit';
import Clients from './history/Clients.svelte';
import {jobs} from './jobs';
import {multiPaxos} from './multi_paxos';
import {paxos} from './paxos';
import {pbftFor} from './pbft';
import {placement} from './placement';
import {programFor} from './program';
import {raft} from './raft';
import {isRaftLibrary, raftLibraryFor} from './raft/library';
import {rdd} from './rdd';
import {ring} from './ring';
import {shards} from './shards';

const kFamilies: Family[] = [raft, paxos, multiPaxos, commit, ring, placement, shards, jobs, rdd];
const kOperation = kKinds.indexOf('operation');
// That fit whatever was run.
const kAlways: TimeView[] = [{
  name: 'Clients', view: Clients,
  fits: run => run.columns.kind.includes(kOperation),
  leads: run => run.opened.violations[0]?.property === 'linearizable',
}];

export const ownFamilyOf = (protocol: string) => kFamilies.find(f => f.protocols.includes(protocol));
// A custom protocol may have the name of a bundled one, but not its state.
export function familyOf(protocol: string, run?: Run): Family {
  if (run && ['maelstrom', 'cluster'].includes(protocol)) return programFor(run);
  if (run && isRaftLibrary(run)) return raftLibraryFor(run);
  if (run?.opened.recording?.custom) return genericFor(run);
  return ownFamilyOf(protocol) ?? (protocol === 'pbft' ? pbftFor(run) : genericFor(run));
}
// In the order of their buttons; the first is shown until the reader chooses.
export function timeViewsOf(family: Family, run: Run, messages: TimeView): TimeView[] {
  const fit = [...(family.lanes ?? []), messages, ...kAlways].filter(view => view.fits?.(run) ?? true);
  return fit.sort((a, b) => Number(b.leads?.(run) ?? false) - Number(a.leads?.(run) ?? false));
}
