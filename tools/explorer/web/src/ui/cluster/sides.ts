import {sidesAt} from '../../model/cuts';
import type {Explorer} from '../../model/explorer.svelte';

// Returns the sides of the partition among the drawn servers, or nothing if those are all connected.
export function shownSides({focus, shown}: Explorer): string[][] {
  const sides = sidesAt(focus.run!, focus.at!).map(side => side.filter(name => shown.includes(name))).filter(side => side.length);
  return sides.length > 1 ? sides : [];
}
