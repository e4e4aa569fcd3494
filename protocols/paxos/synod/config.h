// The settings of single-decree Paxos: those of a scenario's "config".
#pragma once

#include <cstdint>

#include "protocols/paxos/learner.h"
#include "protocols/paxos/proposer_config.h"
#include "protocols/paxos/synod/mutants.h"

namespace ordain::paxos {

struct Config : Planted<Mutant>, ProposerConfig {
  // Roles. 0: every server has it. Else proposers and learners are the first so many servers, and
  // acceptors the last; a proposer is always a learner too.
  uint32_t proposers = 0;
  uint32_t acceptors = 0;
  uint32_t learners = 0;

  bool teaching = false;  // quorums that do not intersect are taken, to see what happens

  // With one distinguished proposer, a value gets chosen as long as it can reach a quorum (2.4).
  // Without one, proposers back off at random.
  bool distinguished = false;
  Duration alive = milliseconds(40);     // how often a server shows that it is there
  Duration suspect = milliseconds(200);  // silence after which it is held for dead

  Duration query = milliseconds(200);  // until a learner has learnt
  bool answer_learned = true;  // a server that has learnt answers at once, without another ballot

  uint32_t proposer_count() const { return proposers == 0 ? servers : proposers; }
  uint32_t acceptor_count() const { return acceptors == 0 ? servers : acceptors; }
  uint32_t learner_count() const {
    const uint32_t count = learners == 0 ? servers : learners;
    return count < proposer_count() ? proposer_count() : count;
  }
  uint32_t first_acceptor() const { return servers - acceptor_count(); }
  bool proposes(NodeId id) const { return id.value < proposer_count(); }
  bool accepts(NodeId id) const { return id.value >= first_acceptor() && id.value < servers; }
  bool learns(NodeId id) const { return id.value < learner_count(); }

  Quorums quorums() const { return quorums_of(acceptor_count(), q1, q2); }
  Counting counting() const {
    return {quorums(), broken(Mutant::learner_mixes_ballots), broken(Mutant::learner_dup)};
  }
  uint32_t promises_needed() const {
    const Quorums sizes = quorums();
    return broken(Mutant::q1_minority) ? sizes.acceptors - sizes.q2 : sizes.q1;
  }
};

}  // namespace ordain::paxos
