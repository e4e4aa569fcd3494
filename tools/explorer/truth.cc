#include "tools/explorer/truth.h"

#include <algorithm>
#include <utility>

#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"

namespace ordain::explorer {
namespace {

constexpr size_t kMostStatements = 2'000;  // in one response
constexpr size_t kMostRoleNames = 24;

}  // namespace

Truth::Truth(const Registry& registry, const Scenario& scenario, const Names& names)
    : registry_(registry), scenario_(scenario), names_(names) {
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    blocked_.push_back(&protocol.blocked);
    group_ = static_cast<uint16_t>(rules_.size());
    rules_.push_back(protocol.truth ? protocol.truth(group.plan, *this) : nullptr);
  }
}

void Truth::take_step(const RunSpec& spec, const World& world, uint32_t step) {
  if (!role_spans_) {
    role_spans_.emplace(registry_, scenario_, spec, names_.groups(), &world);
    for (const NodeId server : names_.groups().servers()) roles_[server] = nullptr;
  }
  const auto& events = world.trace().events();
  bool affects_others = false;
  for (const TraceEvent& event : events) {
    take_event(event, step);
    role_spans_->take(event);
    const bool is_election = event.kind == EventKind::fact &&
                             event.fact.type->tag == spec.groups[event.channel].leader.tag;
    affects_others |= is_election || event.kind == EventKind::phase || is_story_event(event);
  }
  role_spans_->end_step(world);
  if (affects_others) {
    for (const auto& [server, role] : roles_) update_role(server);
  } else {
    NodeId last;
    for (const TraceEvent& event : events) {
      if (std::exchange(last, event.node) != event.node) update_role(event.node);
    }
  }
}

void Truth::take_event(const TraceEvent& event, uint32_t step) {
  SIM_ASSERT(step >= step_);
  step_ = step;
  time_ = event.time;
  if (event.kind == EventKind::fact) take_fact(event);
  if (event.kind != EventKind::crash) return;
  for (auto next = volatile_.begin(); next != volatile_.end();) {
    const auto [key, node] = *next++;
    if (node == event.node) release(key);
  }
}

void Truth::take_fact(const TraceEvent& event) {
  group_ = event.channel;
  const FactEvent fact = fact_of(event, names_.groups());
  const BlockedFacts& edges = *blocked_[group_];
  if (event.fact.type->tag == edges.begin.tag) {
    const Fact said = Fact::of(statement::Blocked{event.fact.words[edges.begin.subject]});
    hold(key_of(said, fact.node), {0, group_, event.node, time_, said, event.fact},
         Lifetime::until_crash);
  } else if (event.fact.type->tag == edges.end.tag) {
    remove(statement::Blocked{event.fact.words[edges.end.subject]}, fact.node);
  }
  if (rules_[group_]) rules_[group_](fact, *this);
}

void Truth::update_role(NodeId server) {
  const auto found = roles_.find(server);
  if (found == roles_.end()) return;
  Shared& known = found->second;
  const RoleSpan* now = role_spans_->current(server);
  if (known && now != nullptr && known->role == now->name) return;
  if (known) changes_.push_back({step_, std::exchange(known, nullptr)});
  if (now == nullptr) return;
  known = begin({0, names_.groups().of(server), server, time_, {}, {}, now->name, now->leads});
  if (role_names_.size() < kMostRoleNames &&
      std::count(role_names_.begin(), role_names_.end(), now->name) == 0)
    role_names_.push_back(now->name);
}

Truth::Key Truth::key_of(const Fact& said, NodeId node) const {
  Key out{group_, node.value, said.type->tag};
  std::copy(said.words.begin(), said.words.end(), out.end() - kFactWords);
  return out;
}

void Truth::insert(const Fact& said, NodeId node, Lifetime lifetime) {
  const NodeId outside = node.valid() ? names_.groups()[group_].outside(node) : kNoNode;
  hold(key_of(said, node), {0, group_, outside, time_, said, said}, lifetime);
}

void Truth::erase(const Fact& said, NodeId node) { release(key_of(said, node)); }

void Truth::hold(const Key& key, Statement statement, Lifetime lifetime) {
  Shared& held = holding_[key];
  if (held) return;
  held = begin(std::move(statement));
  if (lifetime == Lifetime::until_crash) volatile_[key] = held->node;
}

void Truth::release(const Key& key) {
  const auto held = holding_.find(key);
  if (held == holding_.end()) return;
  changes_.push_back({step_, held->second});
  holding_.erase(held);
  volatile_.erase(key);
}

Truth::Shared Truth::begin(Statement statement) {
  statement.number = begun_++;
  changes_.push_back({step_, std::make_shared<const Statement>(std::move(statement))});
  return changes_.back().statement;
}

void Truth::toggle(const Shared& statement) {
  if (selected_.erase(statement->number) == 0) selected_[statement->number] = statement;
}

bool Truth::seek(uint32_t step) {
  const size_t before = applied_;
  while (applied_ < changes_.size() && changes_[applied_].step <= step)
    toggle(changes_[applied_++].statement);
  while (applied_ > 0 && changes_[applied_ - 1].step > step) toggle(changes_[--applied_].statement);
  return applied_ != before;
}

void Truth::forget_past() {
  changes_.erase(changes_.begin(), changes_.begin() + static_cast<ptrdiff_t>(applied_));
  applied_ = 0;
}

// Roles are exempt from the limit, because there is at most one for each server.
void Truth::write(std::string& text) const {
  const size_t most = kMostStatements + roles_.size();
  size_t skipped = selected_.size() - std::min(selected_.size(), most);
  text += '[';
  for (const auto& [number, statement] : selected_) {
    if (skipped > 0 && statement->fact.type != nullptr) {
      --skipped;
      continue;
    }
    if (text.back() != '[') text += ',';
    write_statement(*statement, text);
  }
  text += ']';
}

void Truth::write_statement(const Statement& statement, std::string& text) const {
  const GroupNames inside = names_.inside(statement.group);
  const bool is_role = statement.fact.type == nullptr;
  JsonWriter out(text, &inside);
  out.begin_object();
  out.field("is", is_role ? "role" : statement.fact.type->name);
  if (statement.node.valid()) out.field("node", names_.node(statement.node));
  out.field("since_ns", statement.since);
  if (is_role) {
    out.field("text", statement.role);
    if (statement.leads) out.field("leads", true);
  } else {
    TraceEvent shown;
    shown.kind = EventKind::fact;
    shown.channel = statement.group;
    shown.fact = statement.shown;
    std::string words = detail_predicate(shown, names_);
    if (words.empty()) words = event_text(shown, names_);
    out.field("text", statement.fact.is<statement::Blocked>() ? words + " (blocked)" : words);
    out.field("fields", statement.fact);
  }
  out.end_object();
}

}  // namespace ordain::explorer
