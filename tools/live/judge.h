// Puts what all processes report in the order of its times, shows it, and has it judged by the
// properties of a simulated run.
//
// The processes of a machine share its steady clock, and what one of them hears of another was
// reported before it was sent. So the order of the times is one in which things can have happened,
// and what a client saw answered before it asked again stays so. Something is taken once nobody can
// report anything earlier.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "sim/run/monitor.h"
#include "sim/run/run.h"

namespace ordain::live {

class Judge {
 public:
  using See = std::function<void(const TraceEvent&)>;
  struct Options {
    bool keep_history = false;
    See see;  // each event as it is taken
  };
  // `world`: of the same nodes.
  Judge(const RunSpec& spec, const World& world, Options options);

  // Of a source, a node or whoever directs the run (kNoNode): in the order of its times.
  void hear(TraceEvent event) { waiting_.emplace(event.time, std::move(event)); }
  void broken(NodeId node, std::string what, Time at) { broken_.push_back({node, what, at, 0}); }
  // The source will report nothing from before this time.
  void reached(NodeId source, Time time);

  // Takes what has its place now, up to a violation.
  void settle();
  Time settled() const { return settled_; }

  // From the event `phase` on these have to make progress.
  void set_core(std::vector<NodeId> core) { core_ = std::move(core); }
  bool healed() const { return healed_; }
  bool goals_reached() { return monitor_.goals_reached(); }
  void miss_goals() { monitor_.report_missed_goals(trace_.count(), settled_); }
  // The run does not come to its end.
  void give_up(std::string why) {
    result_.set_undecided({UndecidedKind::unchecked, std::move(why)});
  }
  bool found_violation() const { return !monitor_.report().violations().empty(); }

  // The verdict, and everything that was seen. Once.
  RunResult finish();

 private:
  void take(const TraceEvent& event);
  void heal();

  std::shared_ptr<const Groups> groups_;
  Options options_;
  Monitor monitor_;
  Trace trace_;
  Observations seen_;
  RunResult result_;
  std::multimap<Time, TraceEvent> waiting_;
  std::vector<Time> reached_;  // by node; whoever directs comes last
  std::vector<NodeFailure> broken_;
  std::vector<NodeId> core_;
  Time settled_;
  bool healed_ = false;
};

}  // namespace ordain::live
