#include "protocols/raft/properties/all.h"

#include "protocols/raft/properties/admin_completes.h"
#include "protocols/raft/properties/applying.h"
#include "protocols/raft/properties/commits.h"
#include "protocols/raft/properties/configurations.h"
#include "protocols/raft/properties/demands.h"
#include "protocols/raft/properties/elections.h"
#include "protocols/raft/properties/leader_completeness.h"
#include "protocols/raft/properties/leader_stickiness.h"
#include "protocols/raft/properties/log_matching.h"
#include "protocols/raft/properties/matching.h"
#include "protocols/raft/properties/no_snapshot_loop.h"
#include "protocols/raft/properties/progress_goals.h"
#include "protocols/raft/properties/reads.h"
#include "protocols/raft/properties/snapshot_durable.h"
#include "protocols/raft/properties/snapshot_keeps_log.h"

namespace ordain::raft {

const std::vector<PropertyRow<Setting>>& properties() {
  static const auto all =
      property_rows<Setting, ElectionSafety, VoteOnce, LeaderAppendOnly, LogMatching,
                    LeaderCompleteness, StateMachineSafety, TermMonotonic, CommitMonotonic,
                    CommitOwnTerm, CommitTruth, ConfigMatchesLog, QuorumIntersection, CommittedKept,
                    MatchMonotonic, NextGtMatch, MatchTruth, ExactlyOnce, SnapshotDurable,
                    LeaderElectedInCore, CoreConverges, NoStaleRead, LeaseExclusion,
                    SnapshotKeepsLog, Available, LeaderStable, LeaderStickiness, AdminCompletes,
                    NoSnapshotLoop>();
  return all;
}

}  // namespace ordain::raft
