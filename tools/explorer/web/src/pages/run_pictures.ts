// Lists the pictures of a run. Runs, lessons and live mode all choose from this list.
import type {Explorer} from '../model/explorer.svelte';
import ClusterPicture from '../ui/ClusterPicture.svelte';
import type {NamedPicture} from '../ui/named_picture';
import Timeline from '../ui/Timeline.svelte';
import {timeViewsOf} from '../views';
import States from '../views/generic/States.svelte';

const kNames: {[family: string]: {stage?: string; below: string}} = {
  'Atomic commitment': {below: 'Votes'},
  'MapReduce': {stage: 'Tasks', below: 'Repeated work'},
  'Paxos': {below: 'Ballots'},
  'Placement': {stage: 'Placement', below: 'Loads'},
  'Program': {below: 'Program'},
  'Ring': {stage: 'Ring', below: 'Loads'},
  'Sharded store': {below: 'Shards'},
  'Spark RDDs': {stage: 'Lineage', below: 'Partitions'},
};

// Returns the cluster, then the picture that tells most of this run, then the others.
export function picturesOf({family, focus, shown}: Explorer): NamedPicture[] {
  const run = focus.run!, {stage, below, stateFields} = family, names = kNames[family.name];
  const own: NamedPicture[] = [];
  if (stage && shown.length > 1) own.push({name: names?.stage ?? family.name, kind: 'state', view: stage});
  if (below && below !== States) own.push({name: names?.below ?? 'Logs', kind: 'state', view: below});
  if (stateFields) own.push({name: 'States', kind: 'state', view: States});
  const leading: NamedPicture[] = [], others: NamedPicture[] = [];
  for (const {name, view, leads} of timeViewsOf(family, run, {name: 'Messages', view: Timeline})) {
    const kind = view === Timeline ? 'messages' : family.lanes?.some(lane => lane.view === view) ? 'timeline' : 'clients';
    (leads?.(run) ? leading : others).push({name, kind, view});
  }
  return [{name: 'Cluster', kind: 'cluster', view: ClusterPicture}, ...leading, ...own, ...others];
}
