// Follows the servers' roles through a run. A role comes from the server's state: from
// Protocol::role_of, or else from a field named `role`. Without either, it follows from the facts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/explore/record/run_record.h"
#include "sim/scenario/scenario.h"
#include "sim/world/world.h"

namespace ordain {

class RoleSpans {
 public:
  RoleSpans(const Registry& registry, const Scenario& scenario, const RunSpec& spec,
            const Groups& groups, const World* world);  // without a world, it uses only facts

  void take(const TraceEvent& event);
  void end_step(const World& world);  // after the step's events
  // A very long run loses its shortest spans.
  std::vector<RoleSpan> finish(TracePoint end);
  // Returns null if the server has no role now.
  const RoleSpan* current(NodeId server) const {
    const std::vector<OpenSpan>& open = servers_.at(server).open;
    return open.empty() ? nullptr : &open.front().span;
  }

 private:
  struct GroupRules {
    LeaderFact leader;
    const Protocol* protocol = nullptr;
    bool reports_step_downs = false;
  };
  struct OpenSpan {
    RoleSpan span;
    uint64_t term = 0;
  };
  struct Server {
    uint16_t group = 0;
    bool has_role_in_state = false;
    std::vector<OpenSpan> open{};
  };

  void take_fact(const TraceEvent& event);
  void take_election(const TraceEvent& event);
  void set_role(NodeId node, std::string_view name, TracePoint now);
  void close(Server& server, TracePoint now, const std::function<bool(const OpenSpan&)>& ends);

  std::vector<GroupRules> rules_;
  std::map<NodeId, Server> servers_;
  std::map<NodeId, TracePoint> active_;  // in this step, with their first events
  std::vector<RoleSpan> closed_;
};

}  // namespace ordain
