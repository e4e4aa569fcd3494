#include "protocols/paxos/fast/mutants.h"

#include "protocols/paxos/fast/config.h"

namespace ordain::fast_paxos {
namespace {

std::string_view needs_collisions(const Config&, const MutantSetting& setting) {
  if (setting.servers < 3) return "it needs at least three servers";
  return setting.clients < 2 ? "it needs two clients whose values collide" : "";
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::fast_majority, "fp.fast_majority",
       "a learner treats a classic quorum as sufficient in a fast ballot", "learned_implies_chosen",
       "Fast Paxos: the Fast Quorum Requirement", "two clients whose values collide",
       &needs_collisions},
      {Mutant::pick_first, "fp.pick_first",
       "after a collision, the coordinator picks any of the reported values", "safe_at",
       "Fast Paxos: the rule for picking a value", "two clients whose values collide",
       &needs_collisions},
      {Mutant::vote_twice, "fp.vote_twice",
       "an acceptor accepts two values in the same fast ballot", "one_vote_per_ballot",
       "Fast Paxos: phase 2b", "two clients", &needs_collisions},
      {Mutant::recovery_unpromised, "fp.recovery_unpromised",
       "a vote in a fast ballot does not count as a promise for the recovery ballot",
       "promise_durable", "Fast Paxos: coordinated recovery", "two clients whose values collide",
       &needs_collisions},
  };
  return table;
}

}  // namespace ordain::fast_paxos
