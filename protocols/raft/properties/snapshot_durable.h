// A compacted log has its snapshot (thesis, 5.1: it is written before the log is cut). No fault of
// a disk can part the two: an unreadable snapshot is another matter.
#pragma once

#include "protocols/raft/facts.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct SnapshotDurable : Hears<SnapshotDurable, Halted> {
  static constexpr PropertyText kText{"snapshot_durable",
                                      "every entry discarded from the log on disk is covered by a "
                                      "snapshot on that disk (thesis, 5.1)"};
  void on(const Halted& halt, const FactEvent& at, Report& report) {
    if (halt.reason != HaltReason::missing_snapshot) return;
    report.violated(name(),
                    name_of(at.node) + " recovered a log that begins at index " +
                        std::to_string(halt.index) + ", but no snapshot covers the earlier entries",
                    at);
  }
};

}  // namespace ordain::raft
