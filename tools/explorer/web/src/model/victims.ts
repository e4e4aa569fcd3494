// Which servers a fault has hit, from the states before and after it. Until those have arrived, it has hit none.
import type {At, Moment, Statement} from '../core/protocol';
import type {Run} from './run';
import {roleOf} from './truth';

export function statesAround({details}: Run, {step}: Moment): [At, At] | [] {
  const before = details.stateAt(Math.max(0, step - 1)), after = details.stateAt(step);
  return before && after ? [before, after] : [];
}

// Returns the servers that a partition has cut off from all others, if that is all that it has done.
export function isolatedBy(run: Run, fault: Moment): string[] {
  const [before, after] = fault.kind === 'partition' ? statesAround(run, fault) : [];
  if (!before || !after || after.reach.sides.length !== Math.max(1, before.reach.sides.length) + 1) return [];
  return after.reach.isolated.filter(node => !before.reach.isolated.includes(node));
}

export const victimsOf = (run: Run, fault: Moment): string[] =>
  (fault.node && (fault.kind === 'crash' || fault.kind === 'pause') ? [fault.node] : isolatedBy(run, fault));

// Returns the leading roles that the victims had just before the fault.
export function leadersHit(run: Run, fault: Moment): Statement[] {
  const victims = victimsOf(run, fault), [before] = victims.length ? statesAround(run, fault) : [];
  return before ? victims.flatMap(node => roleOf(before, node) ?? []).filter(({leads}) => leads) : [];
}
