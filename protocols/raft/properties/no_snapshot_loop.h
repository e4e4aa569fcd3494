// A follower that installs snapshot after snapshot never counts towards a commit, so the cluster
// tolerates one failure fewer. The loop ends with the load, which hides it from the liveness check.
#pragma once

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct NoSnapshotLoop
    : Hears<NoSnapshotLoop, SnapshotInstalled, Appended, TermAdvanced, ChangeBegan> {
  static constexpr PropertyText kText{
      "no_snapshot_loop",
      "a follower does not install 20 snapshots in a row from one leader without appending an "
      "entry",
      PropertyKind::always};
  // A correct leader doubles the distance between such snapshots, so this many would need a
  // follower that falls half a million entries behind.
  static constexpr uint32_t kLoop = 20;

  explicit NoSnapshotLoop(const Setting& setting) : applies(setting.config->snapshot.every > 0) {}
  std::vector<const FactType*> facts() const override {
    if (!applies) return {};
    return Hears::facts();
  }
  void on(const auto& /*progress*/, const FactEvent& at, Report& /*report*/) {
    installed[at.node] = 0;
  }
  // The leader starts afresh with the servers that it adds.
  void on(const ChangeBegan& /*change*/, const FactEvent& /*at*/, Report& /*report*/) {
    installed = {};
  }
  void on(const SnapshotInstalled& now, const FactEvent& at, Report& report) {
    if (++installed[at.node] < kLoop) return;
    report.violated(name(),
                    name_of(at.node) + " installed " + std::to_string(kLoop) +
                        " snapshots in a row, the last up to index " + std::to_string(now.index) +
                        ", and appended no entry between them",
                    at);
  }

  bool applies;
  ByNode<uint32_t> installed;
  BOOST_DESCRIBE_CLASS(NoSnapshotLoop, (), (installed), (), ())
};

}  // namespace ordain::raft
