#include "protocols/raft/properties/commits.h"

namespace ordain::raft {

void CommitTruth::on(const Committed& commit, const FactEvent& at, Report& report) {
  commit_index[at.node] = commit.index;
  if (!commit.leading) return;
  ServerSet copies;
  for (uint32_t i = 0; i < logs.values().size(); ++i) {
    if (logs.values()[i].may_hold(commit.index, commit.prefix_hash)) copies.insert(NodeId(i));
  }
  const Configuration& now = configurations.of(at.node).configuration;
  if (now.has_quorum(copies)) return;
  const bool new_ones = !Configuration::has_majority(now.voters, copies);
  const ServerSet& of = new_ones ? now.voters : now.outgoing;
  report.violated(name(),
                  name_of(at.node) + " committed index " + std::to_string(commit.index) +
                      " although it was durable on only " + std::to_string((of & copies).size()) +
                      " of " + std::to_string(of.size()) +
                      (now.joint() ? (new_ones ? " new" : " old") : "") + " servers",
                  at);
}

void CommitOwnTerm::on(const Committed& commit, const FactEvent& at, Report& report) {
  if (!commit.leading || commit.term == commit.current_term) return;
  report.violated(name(),
                  name_of(at.node) + ", leader of term " + std::to_string(commit.current_term) +
                      ", committed index " + std::to_string(commit.index) + ", an entry of term " +
                      std::to_string(commit.term) + ", by counting replicas",
                  at);
}

void CommitMonotonic::on(const Committed& commit, const FactEvent& at, Report& report) {
  uint64_t& before = commit_index[at.node];
  if (commit.index <= before) {
    report.violated(name(),
                    name_of(at.node) + "'s commitIndex decreased from " + std::to_string(before) +
                        " to " + std::to_string(commit.index),
                    at);
  }
  before = commit.index;
}

void CommittedKept::on(const Truncated& cut, const FactEvent& at, Report& report) {
  if (cut.from > cut.commit_index) return;
  report.violated(name(),
                  name_of(at.node) + " truncated its log from index " + std::to_string(cut.from) +
                      " although its commitIndex was " + std::to_string(cut.commit_index),
                  at);
}

}  // namespace ordain::raft
