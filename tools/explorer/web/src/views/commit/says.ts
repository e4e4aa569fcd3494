// The large sentence: how the shown transaction stands, if it has several sites.
import type {Said, Shown} from '../../model/family';
import {shownAt} from './chosen.svelte';
import {phaseOf} from './transactions';
import {verdictOf} from './verdict';

export function says(shown: Shown): Said | undefined {
  const {at, time} = shown, txn = shownAt(shown);
  if (!txn || txn.parts.length < 2) return undefined;
  const {text, why} = verdictOf(txn, at, time), isBlocked = txn.parts.some(part => phaseOf(txn, part, at) === 'blocked');
  const changed = Math.max(txn.begin, ...txn.parts.map(({stretches}) => stretches.at(-1)?.start ?? 0));
  return {text, why, time: isBlocked ? undefined : changed};
}
