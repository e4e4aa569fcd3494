// The large sentence: the chosen value, or a duel of proposers that prevents one.
import {list} from '../../model/changes';
import type {Said, Shown} from '../../model/family';
import {statementsOf} from '../../model/truth';
import {factsUntil} from '../picture/facts';
import {type Ballot, ballotsOf, nameOf} from './ballots';

const kFewestInDuel = 3; // ballots

const isRejected = ({answers}: Ballot) => [...answers.values()].some(({refused}) => refused);

export function says({run, at}: Shown): Said | undefined {
  const ballots = ballotsOf(factsUntil(run, at.step)).filter(({key}) => key === undefined), [chosen] = statementsOf(at, 'chosen_value');
  if (chosen) {
    const {round, proposer, value} = chosen.fields!, ballot = ballots.find(one => one.round === round && one.proposer === proposer);
    const adopted = ballot?.bound ? ` ${proposer} had to adopt it from ballot ${ballot.bound}.` : '';
    const why = ballot && `A quorum has accepted this value in ballot ${nameOf(ballot)}, so no other value may be chosen.${adopted}`;
    return {text: `${value} is chosen`, why, time: chosen.since_ns};
  }
  const preempted = new Set(ballots.filter(isRejected).map(({proposer}) => proposer));
  if (preempted.size < 2 || ballots.length < kFewestInDuel) return undefined;
  return {
    text: `No value is chosen after ${ballots.length} ballots`,
    why: `${list([...preempted].sort())} compete: acceptors have rejected a ballot of each, having promised a higher one.`,
  };
}
