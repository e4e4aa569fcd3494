// What the simulator itself knows about a restart, so that a property need not believe the
// restarted node's account of what it has kept.
#pragma once

#include <cstdint>
#include <map>

#include "sim/base/id.h"
#include "sim/base/rule_versions.h"

namespace ordain {

// Before an observed restart, the properties receive each fact whose writes survived the crash.
enum class RestartKind : uint8_t {
  unobserved,    // a real process, a new leader of a replica group, or an engine without evidence
  intact_disk,   // no fault has ever destroyed a synced write of the node
  damaged_disk,  // one may have
};

RestartKind simulated_restart(bool is_damaged, EngineRules rules);

// A further base class of such a property. The monitor fills it in before the node reports.
class RestartEvidence {
 public:
  void note_restart(NodeId node, RestartKind kind) { latest_[node] = kind; }

 protected:
  RestartKind latest_restart(NodeId node) const {
    const auto found = latest_.find(node);
    return found == latest_.end() ? RestartKind::unobserved : found->second;
  }

 private:
  std::map<NodeId, RestartKind> latest_;
};

}  // namespace ordain
