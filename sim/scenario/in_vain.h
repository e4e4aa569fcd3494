// What a scenario asks for in vain: no errors, as a shorter run or another seed may well leave
// something out, but words that their author will want to hear of. Of a saved run nothing is said:
// shrinking leaves such things.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// What has to be remembered of a run's events to say what it had no use for.
class Heeded {
 public:
  void take(const TraceEvent& event);

  // Whether a fault that struck changed anything: a restart of a node that is up does not.
  bool changed(const StruckFault& fault) const;
  // How many messages were sent from one node to the other.
  uint64_t sent(NodeId from, NodeId to) const;
  // The first facts of each type that a group reported (kFactsKeptForWarnings), in order.
  std::vector<FactEvent> facts(uint16_t group) const;
  // Returns whether the result of a story's entry was seen.
  bool has_result(const StorySpec& story, uint32_t entry) const;

 private:
  void watch(const TraceEvent& event);

  // The first events of the faults in force that have affected no message, task or write yet.
  std::vector<TraceEvent> waiting_;
  std::set<uint64_t> unused_;  // the strikes that wait, or that ended while they waited
  std::map<std::pair<uint16_t, std::string_view>, std::vector<FactEvent>> facts_;
  std::map<std::pair<NodeId, NodeId>, uint64_t> sent_;
  std::multiset<uint64_t> story_events_;  // the entry of each
};

// Returns a warning for each type of message that a kind of node received and did not handle.
std::vector<Problem> unhandled_warnings(const UnhandledMessages& unhandled);

// Whether the scenario has faults, overrides or operator steps that a run may leave unused.
bool may_be_in_vain(const Scenario& scenario);

// What no run can heed: faults after the end.
std::vector<Problem> in_vain(const Scenario& scenario);

// What this run had no use for: faults and operator steps that changed nothing, overrides of
// choices that were never made, and messages that no handler took (also in a saved run).
std::vector<Problem> in_vain(const Scenario& scenario, const RunResult& result,
                             const Heeded& heeded);

// Returns why the run did not inject each single fault as it is written, by position in "faults".
std::map<uint32_t, std::string> missed_faults(const Scenario& scenario, const RunResult& result);

}  // namespace ordain
