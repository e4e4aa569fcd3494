// The known bugs that are planted in the code of sites and of the protocols that commit their
// transactions, each at exactly one line: a question to `config.broken(Mutant::...)` there. Each
// protocol's table has its own, and says what they break.
#pragma once

#include <cstdint>

#include "sim/base/describe.h"
#include "sim/core/mutant.h"

namespace ordain::commit {

BOOST_DEFINE_FIXED_ENUM_CLASS(Mutant, uint8_t,
                              // of every site
                              locks_at_prepare, readonly_release_early, replays_out_of_order,
                              // two-phase commit
                              abort_after_prepared, heuristic_commit, timeout_means_yes,
                              forget_early, recollect, presumed_commit_no_collect, no_resolution,
                              // three-phase commit
                              timeouts, termination_wrong, coord_abort_in_precommit, backup_aborts,
                              // Paxos Commit
                              free_means_commit, majority_of_participants,
                              // two-phase commit, found only after healing
                              stale_incarnation, reader_keeps_locks,
                              // two-phase commit, found only with an early inquiry
                              presumes_while_voting,
                              // of every site, found only without faults
                              no_retry)

}  // namespace ordain::commit
