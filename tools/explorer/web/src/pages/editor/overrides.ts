// A run brings its seed and its changes to the editor in the address. Whatever the reader then writes takes precedence.
import type {Place} from '../../model/address';
import {isMutants} from '../../model/changes';
import {toStrictJson} from '../../model/scenario_json';

// Returns the seed and the changes whose values are the same in both texts. While one is malformed, all stay.
export function stillApplying({seed, changes}: Place, before: string, now: string): Pick<Place, 'seed' | 'changes'> {
  try {
    const both = [before, now].map(text => JSON.parse(toStrictJson(text)));
    const isUnedited = (setting: string) => {
      const keys = setting.split('=')[0].split('/').filter(Boolean);
      const [old, current] = both.map(root => JSON.stringify(keys.reduce((value, key) => value?.[key], root)));
      return old === current;
    };
    const kept = changes.filter(({setting}) => isUnedited(setting));
    return {seed: isUnedited('/seed') ? seed : undefined, changes: kept.filter(({needed}) => !needed || kept.some(isMutants))};
  } catch {
    return {seed, changes};
  }
}
