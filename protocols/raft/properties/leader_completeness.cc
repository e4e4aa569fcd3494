#include "protocols/raft/properties/leader_completeness.h"

namespace ordain::raft {

void LeaderCompleteness::on(const Committed& commit, const FactEvent& at, Report&) {
  commit_index[at.node] = commit.index;
  Commit& last = highest[commit.current_term];
  if (commit.index > last.index) last = {commit.index, commit.prefix_hash};
}

void LeaderCompleteness::on(const Elected& won, const FactEvent& at, Report& report) {
  Commit last;
  for (auto it = highest.begin(); it != highest.end() && it->first < won.term; ++it) {
    if (it->second.index > last.index) last = it->second;
  }
  if (logs[at.node].may_hold(last.index, last.prefix_hash)) return;
  const bool missing = logs[at.node].last_index() < last.index;
  report.violated(name(),
                  "entry " + std::to_string(last.index) + " was committed, but " +
                      name_of(at.node) + " became leader of term " + std::to_string(won.term) +
                      (missing ? " without it" : " with a different entry at that index"),
                  at, missing ? "missing" : "different");
}

}  // namespace ordain::raft
