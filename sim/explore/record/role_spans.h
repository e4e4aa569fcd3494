// Follows the servers' roles through a run. A role comes from the server's state: from
// Protocol::role_of, or else from a field named `role`. Without either, it follows from the facts.
// A running server that has no role shows the name of its kind.
#pragma once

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
  // Notes that the node's state may change in this step. take() does that too.
  void touch(NodeId node, TracePoint now) {
    if (node.value >= servers_.size()) return;
    Server& server = servers_[node.value];
    if (!server.has_role_in_state || server.active_since) return;
    server.active_since = now;
    active_.push_back(node);
  }
  // Returns whether a fact of this type can change a role, so that touch() does not suffice.
  bool reads(const FactType& type, uint16_t group) const {
    const LeaderFact& leader = rules_[group].leader;
    return type.tag == leader.tag || &type == leader.ends || !type.meaning.role.empty();
  }
  void end_step(const World& world);  // after the step's events
  // A very long run loses its shortest spans.
  std::vector<RoleSpan> finish(TracePoint end);
  // Returns null if the server has no role now.
  const RoleSpan* current(NodeId server) const {
    const std::vector<OpenSpan>& open = servers_.at(server.value).open;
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
    bool has_role_in_facts = false;
    std::string kind{};
    std::vector<OpenSpan> open{};
    std::optional<TracePoint> active_since{};  // its first event in this step
    std::string role_json{}, role{};           // of the last call of role_field()
  };

  const std::string& role_field(const World& world, NodeId node);
  void take_fact(const TraceEvent& event);
  void take_election(const TraceEvent& event);
  void set_role(NodeId node, std::string_view name, TracePoint now);
  void close(Server& server, TracePoint now, const std::function<bool(const OpenSpan&)>& ends);

  std::vector<GroupRules> rules_;
  std::vector<Server> servers_;  // by node; a client has no role
  std::vector<NodeId> active_;   // in this step
  std::vector<RoleSpan> closed_;
  std::vector<std::string> fields_{"role"};  // these two save allocations
  std::string json_;
};

}  // namespace ordain
