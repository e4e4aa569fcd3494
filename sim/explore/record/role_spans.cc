#include "sim/explore/record/role_spans.h"

#include <algorithm>
#include <utility>

#include "sim/base/value_tree.h"

namespace ordain {
namespace {

constexpr size_t kMostRoleSpans = 100'000;

// Returns the state's first field in lower case, or "" unless it is a `role` with a name.
std::string role_in(const ValueTree& state) {
  const std::vector<ValueRef> fields = state.root().items();
  if (fields.empty() || fields[0].name() != "role" || !fields[0].is(ValueKind::text)) return "";
  std::string text(fields[0].escaped());
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (text.size() > 1 && text[0] == 'k' && is_capital(text[1])) text.erase(0, 1);
  for (char& c : text) {
    if (is_capital(c)) c = static_cast<char>(c - 'A' + 'a');
  }
  return text;
}

}  // namespace

RoleSpans::RoleSpans(const Registry& registry, const Scenario& scenario, const RunSpec& spec,
                     const Groups& groups, const World* world) {
  for (size_t i = 0; i < spec.groups.size(); ++i) {
    const Protocol& protocol = *registry.find(scenario.groups[i].protocol);
    const LeaderFact& leader = spec.groups[i].leader;
    rules_.push_back({leader, &protocol, leader.ends != nullptr});
    for (const FactType* type : protocol.facts) {
      if (type->meaning.role == kFollowerRole && !protocol.runs_programs)
        rules_.back().reports_step_downs = true;
    }
  }
  for (const NodeId node : groups.servers()) {
    const uint16_t group = groups.of(node);
    servers_.resize(std::max<size_t>(servers_.size(), node.value + 1));
    const bool has_state = world != nullptr && !spec.groups[group].runs_programs();
    const bool in_state =
        has_state && (rules_[group].protocol->role_of || !role_field(*world, node).empty());
    servers_[node.value] = {group, in_state, !in_state, std::string(groups.kind_of(node))};
  }
}

// This follows each step, so it reads the field only if its JSON has changed.
const std::string& RoleSpans::role_field(const World& world, NodeId node) {
  Server& server = servers_[node.value];
  json_.clear();
  JsonWriter out(json_);
  world.table(node).write_fields(world.slot(node), fields_, out);
  if (json_ != server.role_json) {
    server.role_json = json_;
    server.role = role_in(ValueTree::parse(json_));
  }
  return server.role;
}

void RoleSpans::take(const TraceEvent& event) {
  const TracePoint now{event.number, event.time};
  if (event.kind == EventKind::phase || is_story_event(event)) {  // their hooks leave no event
    for (NodeId node(0); node.value < servers_.size(); ++node.value) touch(node, now);
  }
  if (event.node.value >= servers_.size()) return;
  Server& server = servers_[event.node.value];
  touch(event.node, now);
  if (event.kind == EventKind::crash) set_role(event.node, "", now);
  if (event.kind == EventKind::start && server.active_since) server.active_since = now;
  if (event.kind == EventKind::start && server.has_role_in_facts && !server.kind.empty())
    set_role(event.node, server.kind, now);
  if (event.kind == EventKind::fact && server.has_role_in_facts) take_fact(event);
}

void RoleSpans::end_step(const World& world) {
  for (const NodeId node : active_) {
    const TracePoint since = std::exchange(servers_[node.value].active_since, std::nullopt).value();
    const uint16_t group = world.group(node);
    if (!world.is_up(node)) {
      set_role(node, "", since);
      continue;
    }
    const auto role_of = rules_[group].protocol->role_of;
    const NodeId number = world.groups()[group].inside(node);
    const std::string_view role =
        role_of != nullptr ? role_of(world.table(node).inner_table(number), world.slot(node))
                           : role_field(world, node);
    set_role(node, role.empty() ? servers_[node.value].kind : role, since);
  }
  active_.clear();
}

void RoleSpans::take_fact(const TraceEvent& event) {
  Server& server = servers_[event.node.value];
  GroupRules& rules = rules_[server.group];
  const FactType* type = event.fact.type;
  const TracePoint now{event.number, event.time};
  if (type->tag == rules.leader.tag) return take_election(event);
  if (type == rules.leader.ends) {
    const uint32_t word = rules.leader.ended_shard;
    close(server, now, [&](const OpenSpan& open) {
      return open.span.leads && (word == kNoFactWord || open.span.shard == event.fact.words[word]);
    });
  }
  if (rules.leader.shard != kNoFactWord) return;  // a server then has several roles at once
  const std::string_view role = type->meaning.role;
  rules.reports_step_downs |= role == kFollowerRole;
  if (!role.empty()) set_role(event.node, role, now);
}

// If no fact says when a leader steps down, the election of a later term stands for it.
void RoleSpans::take_election(const TraceEvent& event) {
  Server& elected = servers_[event.node.value];
  const GroupRules& rules = rules_[elected.group];
  const LeaderFact& fact = rules.leader;
  const uint64_t shard = fact.shard == kNoFactWord ? 0 : event.fact.words[fact.shard];
  const uint64_t term = fact.term == kNoFactWord ? event.number : event.fact.words[fact.term];
  const TracePoint now{event.number, event.time};
  close(elected, now, [&](const OpenSpan& open) { return open.span.shard == shard; });
  for (Server& other : servers_) {
    if (rules.reports_step_downs || other.group != elected.group) continue;
    close(other, now, [&](const OpenSpan& open) {
      return open.span.leads && open.span.shard == shard && open.term < term;
    });
  }
  elected.open.push_back(
      {{event.node, now, kOpenEnd, std::string(kLeaderRole), true, shard}, term});
}

void RoleSpans::set_role(NodeId node, std::string_view name, TracePoint now) {
  Server& server = servers_[node.value];
  if (!server.open.empty() && server.open.front().span.name == name) return;
  close(server, now, [](const OpenSpan&) { return true; });
  if (name.empty()) return;
  const bool leads = rules_[server.group].protocol->role_leads(name);
  server.open.push_back({{node, now, kOpenEnd, std::string(name), leads}});
}

void RoleSpans::close(Server& server, TracePoint now,
                      const std::function<bool(const OpenSpan&)>& ends) {
  for (const OpenSpan& open : server.open) {
    if (ends(open)) closed_.emplace_back(open.span).to = now;
  }
  std::erase_if(server.open, ends);
  if (closed_.size() < kMostRoleSpans) return;
  for (Duration least{1}; closed_.size() > kMostRoleSpans / 2; least.ns *= 2) {
    size_t kept = 0;
    for (const RoleSpan& span : closed_) {
      if (span.to.time - span.from.time >= least) closed_[kept++] = span;
    }
    closed_.resize(kept);
  }
}

std::vector<RoleSpan> RoleSpans::finish(TracePoint end) {
  for (NodeId node(0); node.value < servers_.size(); ++node.value) set_role(node, "", end);
  std::sort(closed_.begin(), closed_.end(), [](const RoleSpan& a, const RoleSpan& b) {
    return std::pair(a.from.event, a.node.value) < std::pair(b.from.event, b.node.value);
  });
  return std::move(closed_);
}

}  // namespace ordain
