// The transactions of a run, and the one that is shown: what the moment suggests, until the reader
// chooses. The cluster, the strips and the words speak of the same one.
import type {TraceEvent} from '../../core/protocol';
import type {Run} from '../../model/run';
import {factsOf, isForced} from '../picture/facts';
import {tellingAt, type Transaction, type Transactions, transactionsOf} from './transactions';

// By its number: after a change of the run it is still the same one.
export const choice = $state<{txn: number | null}>({txn: null});

const kOfFacts = new WeakMap<TraceEvent[], Transactions>();
export function transactionsIn(run: Run): Transactions {
  const events = factsOf(run);
  let known = kOfFacts.get(events);
  if (!known) kOfFacts.set(events, (known = transactionsOf(events, run.end, event => isForced(run, event), run.opened.violations[0]?.event)));
  return known;
}
export function shownAt(known: Transactions, time: number): Transaction | undefined {
  return known.all.find(txn => txn.id === choice.txn) ?? tellingAt(known, time);
}
