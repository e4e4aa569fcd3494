// A scenario that was run from a seed, with everything that questions about it need.
#pragma once

#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/run/export/names.h"
#include "sim/run/timeline.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/scenario.h"
#include "tools/explorer/declared_logs.h"
#include "tools/explorer/event_columns.h"
#include "tools/explorer/moment.h"
#include "tools/explorer/truth.h"

namespace ordain::explorer {

// What a page has memory for, whatever the scenario allows; 27 bytes each.
inline constexpr uint64_t kMostEvents = 10'000'000;

class OpenedRun {
 public:
  // Runs it to its end, unless it grows. Throws InputError.
  OpenedRun(Scenario scenario, uint64_t seed, const Registry& registry,
            uint64_t most_events = kMostEvents, bool grows = false);
  OpenedRun(const OpenedRun&) = delete;
  OpenedRun& operator=(const OpenedRun&) = delete;

  // Continues a run that grows.
  void extend(Time end, const Timeline::See& see);
  void find_warnings() { warnings_ = run_warnings(scenario_, result(), false); }
  void set_tree(Value tree) { scenario_.tree = std::move(tree); }

  const Registry& registry() const { return registry_; }
  const Scenario& scenario() const { return scenario_; }
  uint64_t seed() const { return seed_; }
  const RunSpec& spec() const { return spec_; }
  const Protocol& protocol(uint16_t group) const;  // that the group runs
  uint32_t nodes() const { return nodes_; }
  const Names& names() const { return names_; }
  const Narrator& narrator() const { return narrator_; }
  const EventColumns& columns() const { return columns_; }
  Truth& truth() { return truth_; }
  const DeclaredLogs& logs() const { return logs_; }
  Timeline& timeline() { return timeline_; }
  const Timeline& timeline() const { return timeline_; }
  const RunResult& result() const { return timeline_.result(); }
  const std::vector<Problem>& warnings() const { return warnings_; }
  // Of an event; of one behind the last, where goals that were missed stand, the last step.
  uint32_t step_of(uint64_t event) const;

 private:
  const Registry& registry_;
  Scenario scenario_;
  uint64_t seed_;
  RunSpec spec_;
  Names names_;
  Narrator narrator_;
  EventColumns columns_;
  Truth truth_;
  DeclaredLogs logs_;
  Timeline timeline_;
  uint32_t nodes_ = 0;
  std::vector<Problem> warnings_;
};

}  // namespace ordain::explorer
