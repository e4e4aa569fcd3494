// Lists the pictures of a run. Runs, lessons and live mode all choose from this list.
import type {Explorer} from '../model/explorer.svelte';
import Board from '../ui/board/Board.svelte';
import type {NamedPicture} from '../ui/named_picture';
import Timeline from '../ui/Timeline.svelte';
import {timeViewsOf} from '../views';
import States from '../views/generic/States.svelte';

// Returns the cluster, then the picture that tells most of this run, then the others.
export function picturesOf({family, focus}: Explorer): NamedPicture[] {
  const run = focus.run!, own: NamedPicture[] = (family.pictures ?? []).map(one => ({...one, kind: 'state'}));
  const leading: NamedPicture[] = [], others: NamedPicture[] = [];
  for (const {name, view, leads} of timeViewsOf(family, run, {name: 'Messages', view: Timeline})) {
    const kind = view === Timeline ? 'messages' : family.lanes?.some(lane => lane.view === view) ? 'timeline' : 'clients';
    (leads?.(run) ? leading : others).push({name, kind, view});
  }
  (family.stateFields ? own : others).push({name: 'States', kind: 'state', view: States});
  return [{name: 'Cluster', kind: 'cluster', view: Board}, ...leading, ...own, ...others];
}
