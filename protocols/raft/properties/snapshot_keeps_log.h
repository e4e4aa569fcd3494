// An installed snapshot takes nothing from a log that agrees with it: a log that contains the
// snapshot's last entry, by index and term, keeps the later entries (Figure 13, step 6). They may
// have been acknowledged, and be what a majority hangs on.
#pragma once

#include "protocols/raft/properties/ghost_log.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct SnapshotKeepsLog
    : Hears<SnapshotKeepsLog, Appended, Truncated, Recovered, SnapshotInstalled> {
  static constexpr PropertyText kText{"snapshot_keeps_log",
                                      "InstallSnapshot keeps the entries that follow the snapshot "
                                      "if the log matches it (Figure 13, step 6)"};
  explicit SnapshotKeepsLog(const Setting& setting)
      : snapshots(setting.config->snapshot.every > 0) {}
  std::vector<const FactType*> facts() const override {
    if (!snapshots) return {};
    return Hears::facts();
  }
  void on(const auto&, const FactEvent& at, Report&) { logs[at.node].on_fact(at.fact); }
  void on(const SnapshotInstalled& now, const FactEvent& at, Report& report) {
    GhostLog& log = logs[at.node];
    const uint64_t held = log.last_index();
    const bool agreed = log.hash_at(now.index) == now.prefix_hash;
    log.on_fact(at.fact);
    if (!agreed || now.last_index >= held) return;
    report.violated(name(),
                    name_of(at.node) + "'s log reached index " + std::to_string(held) +
                        ", but a matching snapshot up to index " + std::to_string(now.index) +
                        " truncated it to index " + std::to_string(now.last_index),
                    at);
  }

  bool snapshots;  // whether any are taken
  ByNode<GhostLog> logs;
  BOOST_DESCRIBE_CLASS(SnapshotKeepsLog, (), (logs), (), ())
};

}  // namespace ordain::raft
