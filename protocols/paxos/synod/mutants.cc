#include "protocols/paxos/synod/mutants.h"

#include "protocols/paxos/messages.h"
#include "protocols/paxos/synod/config.h"
#include "sim/core/slip.h"

namespace ordain::paxos {
namespace {

std::string_view needs_two_proposers(const Config& config, const MutantSetting& setting) {
  const uint32_t proposers = config.proposers == 0 ? setting.servers : config.proposers;
  return proposers < 2 ? "it needs two proposers" : "";
}
std::string_view needs_two_clients(const Config& config, const MutantSetting& setting) {
  const std::string_view proposers = needs_two_proposers(config, setting);
  if (!proposers.empty()) return proposers;
  return setting.clients < 2 ? "it needs two clients that propose different values" : "";
}
std::string_view needs_three_acceptors(const Config& config, const MutantSetting& setting) {
  const uint32_t acceptors = config.acceptors == 0 ? setting.servers : config.acceptors;
  return acceptors < 3 ? "it needs at least three acceptors" : "";
}
std::string_view needs_clients(const Config&, const MutantSetting& setting) {
  return setting.clients == 0 ? "it needs clients" : "";
}
std::string_view needs_rivals(const Config& config, const MutantSetting& setting) {
  if (config.back_off_high.ns == 0) return "backoff is already off: set back_off";
  if (config.distinguished) {
    return "a distinguished proposer has no competitor: set distinguished to false";
  }
  return needs_two_clients(config, setting);
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::ignore_accepted, "px.ignore_accepted",
       "a proposer ignores the accepted values that promises report", "safe_at",
       "Paxos Made Simple, P2c; MIT 6.824 notes on Paxos code, 2015", "two proposers",
       &needs_two_clients},
      {Mutant::adopt_lowest, "px.adopt_lowest",
       "a proposer adopts the lowest-numbered reported proposal instead of the highest", "safe_at",
       "Paxos Made Simple, P2c; MIT 6.824 notes on Paxos code, 2015",
       "three ballots, of which the first two were accepted by different acceptors",
       &needs_two_clients},
      {Mutant::accept_nocheck, "px.accept_nocheck",
       "an acceptor accepts a proposal without checking its promise", "accept_below_promise",
       "Paxos Made Simple, P1a", "two proposers", &needs_two_clients},
      {Mutant::accept_keeps_promise, "px.accept_keeps_promise",
       "accepting a proposal does not raise the acceptor's promised ballot", "promise_monotonic",
       "StackOverflow question 29880949; Cassandra pull request 1327",
       "an acceptor that receives Accept without the preceding Prepare", &needs_two_clients},
      {hasty<Promise>, "px.promise_volatile",
       "an acceptor sends Promise before the promise is durable", "promise_durable",
       "Paxos Made Simple, 2.5", "a disk with write latency", &needs_clients},
      {hasty<Acceptance>, "px.accept_volatile",
       "an acceptor sends Accepted before the accepted value is durable", "learned_implies_chosen",
       "Paxos Made Simple, 2.5", "a disk with write latency", &needs_clients},
      {unwritten<ProposerRecord>, "px.ballot_reuse",
       "a proposer does not persist its round and reuses a ballot after a restart",
       "one_value_per_ballot", "phxpaxos issue 145", "a proposer that crashes and restarts",
       &needs_clients},
      {Mutant::nonunique_ballot, "px.nonunique_ballot",
       "ballots omit the proposer's ID, so two proposers can use the same ballot",
       "one_value_per_ballot", "Paxos Made Simple, 2.2: different proposals have different numbers",
       "two proposers", &needs_two_clients},
      {Mutant::dup_promise, "px.dup_promise", "a proposer counts an acceptor's promise twice",
       "quorum_distinct", "akka-raft issue 45 (the same bug with votes)",
       "a network that duplicates messages", &needs_three_acceptors},
      {Mutant::q1_minority, "px.q1_minority",
       "phase 1 quorums are too small to intersect every phase 2 quorum", "quorum_intersection",
       "etcd-fuzzing's seeded bug of a quorum of n/3 + 1; Flexible Paxos, section 3",
       "at least three acceptors", &needs_three_acceptors},
      {Mutant::learner_mixes_ballots, "px.learner_mixes_ballots",
       "a learner adds up Accepted messages from different ballots", "learned_implies_chosen",
       "Paxos Made Simple, 2.2: a majority must accept a single proposal",
       "one value accepted by a minority in each of two ballots", &needs_three_acceptors},
      {Mutant::learner_dup, "px.learner_dup",
       "a learner counts a duplicated Accepted message twice", "learned_implies_chosen",
       "akka-raft issue 45 (the same bug with votes)", "a network that duplicates messages",
       &needs_three_acceptors},
      {Mutant::no_backoff, "px.no_backoff",
       "a preempted proposer retries with a higher ballot without backing off",
       "operations_complete", "Paxos Made Simple, 2.4",
       "two proposers, and links of equal and constant delay", &needs_rivals},
      {Mutant::nack_higher_accept, "px.nack_higher_accept",
       "an acceptor rejects an Accept whose ballot is higher than its promise", "decided_in_core",
       "MyPaxos issue 19", "one proposer, a lost Prepare, and a crashed acceptor", &needs_clients},
  };
  return table;
}

}  // namespace ordain::paxos
