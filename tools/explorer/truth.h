// What is true after each step of a run: the servers' roles, the blocked nodes, and the statements
// of the protocols' rules (sim/check/statements.h). It is recorded as the steps happen, so no later
// event can change an answer.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/statements.h"
#include "sim/explore/record/role_spans.h"
#include "sim/run/export/names.h"

namespace ordain::explorer {

class Truth final : private Statements {
 public:
  // `registry` and `names` must live as long, and for take_step() also `scenario`.
  Truth(const Registry& registry, const Scenario& scenario, const Names& names);

  // Call one of these for all steps or events, in their order. Roles need the first.
  void take_step(const RunSpec& spec, const World& world, uint32_t step);
  void take_event(const TraceEvent& event, uint32_t step);

  // Selects the step that write() describes, and returns whether any statement began or ended
  // between it and the previous one.
  bool seek(uint32_t step);
  // Appends a JSON list of the latest statements, the oldest first.
  void write(std::string& text) const;
  // Returns the roles that servers have had, in the order of their first appearance.
  const std::vector<std::string>& role_names() const { return role_names_; }
  // Frees the memory of the steps before the selected one.
  void forget_past();

 private:
  struct Statement {
    uint64_t number = 0;  // in the order of their beginning
    uint16_t group = 0;
    NodeId node;  // in the world
    Time since;
    Fact fact{};   // without a type for a role
    Fact shown{};  // in its text
    std::string role{};
    bool leads = false;
  };
  using Shared = std::shared_ptr<const Statement>;
  struct Change {
    uint32_t step = 0;
    Shared statement;  // it begins at its first change, and ends at its second
  };
  using Key = std::array<uint64_t, 3 + kFactWords>;  // the group, the node, the type, the words

  void insert(const Fact& said, NodeId node, Lifetime lifetime) override;
  void erase(const Fact& said, NodeId node) override;
  Key key_of(const Fact& said, NodeId node) const;
  void hold(const Key& key, Statement statement, Lifetime lifetime);
  void release(const Key& key);
  Shared begin(Statement statement);
  void take_fact(const TraceEvent& event);
  void update_role(NodeId server);
  void toggle(const Shared& statement);
  void write_statement(const Statement& statement, std::string& text) const;

  const Registry& registry_;
  const Scenario& scenario_;
  const Names& names_;
  std::vector<TruthRule> rules_;  // by group; may be null
  std::vector<const BlockedFacts*> blocked_;
  std::optional<RoleSpans> role_spans_;

  // The latest event.
  uint32_t step_ = 0;
  uint16_t group_ = 0;
  Time time_;
  uint64_t begun_ = 0;
  std::map<Key, Shared> holding_;
  std::map<Key, NodeId> volatile_;  // those that end with a crash of this node
  std::map<NodeId, Shared> roles_;  // of every server; null without a role

  std::vector<std::string> role_names_;

  std::vector<Change> changes_;
  size_t applied_ = 0;  // to `selected_`
  std::map<uint64_t, Shared> selected_;
};

}  // namespace ordain::explorer
