#include "protocols/commit/paxos/mutants.h"

#include "protocols/commit/paxos/messages.h"
#include "sim/core/slip.h"

namespace ordain::paxos_commit {
namespace {

std::string_view needs_two_sites(const Config&, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return setting.servers < 2 ? "it needs at least two sites" : "";
}
std::string_view needs_three_sites(const Config&, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return setting.servers < 3 ? "it needs at least three sites" : "";
}

}  // namespace

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::free_means_commit, "pc.free_means_commit",
       "a new leader proposes \"prepared\" for a participant whose vote no acceptor has",
       "ac3_commit_validity", "Gray and Lamport, 2006, 4.2",
       "participants that crash before they vote", &needs_two_sites},
      {hasty<AcceptorRecord>, "pc.acceptor_not_forced",
       "an acceptor replies before the accepted value is durable", "ac1_agreement",
       "Gray and Lamport, 2006, 4.2", "acceptors that crash together", &needs_two_sites},
      {Mutant::majority_of_participants, "pc.majority_of_participants",
       "the leader commits when only a majority of the participants is prepared",
       "ac3_commit_validity", "Gray and Lamport, 2006, 4.2",
       "a transaction with three participants, one of which does not vote", &needs_three_sites},
  };
  return table;
}

}  // namespace ordain::paxos_commit
