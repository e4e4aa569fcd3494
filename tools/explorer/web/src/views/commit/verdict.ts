// What can be said of a transaction at a moment, in a line and a sentence.
import type {At} from '../../core/protocol';
import {list, span} from '../../model/changes';
import {blockedIn, type Part, type Phase, phaseOf, type Transaction} from './transactions';

export interface Verdict {
  text: string;
  why: string;
  broken?: boolean;
}

const have = (sites: string[]) => `${list(sites)} ${sites.length > 1 ? 'have' : 'has'}`;
const do_ = (sites: string[], one: string, many: string) => `${list(sites)} ${sites.length > 1 ? many : one}`;

// Requires a transaction made from the facts until the step of `at`. `time` may be later than that step.
export function verdictOf(txn: Transaction | undefined, at: At, time: number): Verdict {
  if (!txn) return {text: 'Not started', why: 'The transaction has not reached any participant yet.'};
  const isUp = (site: string) => at.nodes.some(({node, up}) => node === site && up);
  const anyIn = (...phases: Phase[]) => txn.parts.filter(part => phases.includes(phaseOf(txn, part, at)!)).map(part => part.site);
  const inPhase = (...phases: Phase[]) => anyIn(...phases).filter(isUp);
  const committed = anyIn('committed'), aborted = anyIn('aborted');
  if (committed.length && aborted.length && txn.torn !== undefined)
    return {
      text: `${do_(committed, 'commits', 'commit')}, ${do_(aborted, 'aborts', 'abort')}`,
      why: 'Atomicity is violated: all participants must reach the same decision.', broken: true,
    };
  const blocked = inPhase('blocked'), bound = inPhase('uncertain', 'prepared', 'leans to abort');
  if (blocked.length) return blockedVerdict(txn, blocked, Math.min(...blockedIn(txn, at).map(({since_ns}) => since_ns)), time);
  if (inPhase('terminates').length)
    return {text: `${do_(inPhase('terminates'), 'runs', 'run')} the termination protocol`,
      why: 'After a timeout, a site takes over as coordinator, collects the states of the sites that it can reach, and tries to decide.'};
  if (inPhase('prepared').length)
    return {text: 'Pre-commit: all participants voted yes',
      why: `${have(inPhase('prepared'))} pre-committed. If the coordinator fails now, the termination protocol can still commit.`};
  if (bound.length)
    return {text: `${have(bound)} voted yes`,
      why: 'After voting yes, a participant is uncertain until it learns the decision.'};
  const down = anyIn('uncertain', 'terminates', 'prepared', 'leans to abort');
  if (committed.length || aborted.length) return ended(txn, aborted.length > 0, down);
  if (down.length) return {text: `${have(down)} voted yes`, why: `${do_(down, 'is', 'are')} down, and no site has decided.`};
  if (anyIn('read').length && anyIn('works').every(site => site === txn.coordinator)) return ended(txn, false, []);
  return {text: 'Executing: no votes yet', why: 'Participants lock the keys that they read and write. Each can still abort unilaterally.'};
}

function blockedVerdict(txn: Transaction, blocked: string[], since: number, time: number): Verdict {
  const from = blocked.includes(txn.coordinator) ? '' : ` from ${txn.coordinator}, which may have committed or aborted`;
  return {
    text: time > since ? `Blocked for ${span(time - since)}` : 'Blocked',
    why: `${have(blocked)} voted yes but received no decision${from}. `
      + `${blocked.length > 1 ? 'They must wait and keep their' : 'It must wait and keep its'} locks.`,
  };
}

// `down` has the sites that have voted yes, and are down without a decision.
function ended(txn: Transaction, aborted: boolean, down: string[]): Verdict {
  const took = span(Math.max(...txn.parts.filter(part => !down.includes(part.site)).map(lastChange)) - txn.begin);
  const longest = Math.max(0, ...txn.parts.flatMap(p => p.stretches).filter(s => s.phase === 'blocked').map(s => s.end - s.start));
  const wrote = txn.parts.some(p => p.vote === 'yes' || p.outcome === 'commit');
  return {
    text: `${aborted ? 'Aborted' : 'Committed'} after ${took}`,
    why: down.length ? `${do_(down, 'is down, and has', 'are down, and have')} not learned the decision.`
      : longest ? `The transaction was blocked for ${span(longest)} of that time.`
      : aborted ? 'The transaction was rolled back and its locks were released.'
      : wrote ? 'All participants reached the same decision and released their locks.' : 'The transaction was read-only, so it needed no decision.',
  };
}
const lastChange = (part: Part) => part.stretches.at(-1)?.start ?? 0;
