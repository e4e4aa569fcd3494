// Watches one run, and lists the placements of a further fault by the rule of placement.h.
#pragma once

#include <map>
#include <tuple>

#include "sim/explore/campaign/execute.h"
#include "sim/explore/variations/placement.h"

namespace ordain::variations {

class PlacementFinder final : private StepObserver {
 public:
  // `earlier` has the faults of the run.
  PlacementFinder(std::vector<PlacementKind> kinds, const Variation& earlier);

  Steering steering();  // for that run, which needs RunWatch::keep_trace and keeps its digest
  // Requires that the run has ended. The result is not sorted.
  std::vector<Placement> take() { return std::move(found_); }

 private:
  struct NodeState {
    bool is_running = false, may_crash = false;
    uint64_t unsynced = 0;
    bool is_client = false;
  };
  // A handler's server and name, and the writes that its trigger requires.
  using HandlerKey = std::tuple<NodeId, std::string, uint32_t>;

  void on_step(World& world, const HandlerStep& step) override;
  void follow(World& world);
  void note_event(const World& world, const TraceEvent& event);
  bool is_within_max_down(const World& world, NodeId server) const;
  bool leaves_a_client(const World& world, NodeId client) const;
  std::optional<uint64_t> steps_before_latest() const;
  void end_instant();
  void add_crashes(Placement fault, uint64_t unsynced);
  void add(Placement fault, PlacementKind first, PlacementKind last);

  std::vector<PlacementKind> kinds_;
  std::optional<RunPoint> after_;
  std::vector<NodeId> crashing_;  // in or 1 ns after the instant of `after_`
  std::vector<Placement> found_;
  Time instant_;
  uint64_t steps_ = 0;  // that follow() has seen; the start counts as one
  bool has_ended_ = false;
  std::map<NodeId, NodeState> active_;  // in this instant
  std::map<NodeId, uint64_t> disk_crashes_;
  std::map<HandlerKey, uint64_t> matches_;
};

}  // namespace ordain::variations
