// The invariant that a field never decreases at a node.
//
//   add_monotonic_check(protocol, {"term_monotonic", "a server's term never decreases"},
//                       &TermAdvanced::term, &Recovered::term);
//
// A field is a member of a fact, or a function that takes (const Fact&) or (const Fact&, NodeId
// reporter, const ClusterPlan&). A function may return a std::optional, to skip some facts. All
// fields of a check have one type, with operator<.
//
// The rule: no node reports a value below the last one that it has reported in any of the fields.
//
// - The last value outlives a crash, so report the fact after the write that makes it durable. It
//   is forgotten at each restart of a node whose disk a fault has damaged, except in `ordain live`.
// - Each server of a replica group is checked by itself, since a deposed leader reports late.
// - A Byzantine server is not checked.
//
// The result has these modifiers:
//
//   strictly()            The value must increase, so a fact that is repeated is a violation.
//   until_restart()       Every restart forgets the last value, as for a value in memory.
//   despite_disk_loss()   No restart does, as for a value that a node recovers from its peers.
//
// The signature of a violation is the name of the fact. The check keeps one value for each node.
#pragma once

#include <map>
#include <memory>
#include <utility>

#include "sim/core/restart_evidence.h"
#include "sim/scenario/fact_field.h"

namespace ordain {
namespace detail {

enum class ForgottenAt : uint8_t { restart, disk_damage, nothing };

struct MonotonicOptions {
  bool is_strict = false;
  ForgottenAt forgotten_at = ForgottenAt::disk_damage;
};

template <class T>
struct MonotonicRule : MonotonicOptions {
  std::string name;
  std::vector<FactField<T>> fields;
};

template <class T>
class MonotonicProperty final : public PropertyOf<MonotonicProperty<T>>, public RestartEvidence {
 public:
  MonotonicProperty(std::shared_ptr<const MonotonicRule<T>> rule, const ClusterPlan& plan)
      : rule_(std::move(rule)), plan_(std::make_shared<const ClusterPlan>(plan)) {}

  std::string_view name() const override { return rule_->name; }
  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out;
    add_types_of(rule_->fields, out);
    return out;
  }

  void on_fact(const FactEvent& at, Report& report) override {
    for (const FactField<T>& field : rule_->fields) {
      if (field.type != at.fact.type) continue;
      if (auto value = field.read(at, *plan_)) compare({*value, &field, at.event}, at, report);
    }
  }

  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    // A value in memory is dropped at the crash, so that the model checker merges more states.
    const bool forgets = rule_->forgotten_at == ForgottenAt::restart
                             ? change != Lifecycle::started
                             : rule_->forgotten_at == ForgottenAt::disk_damage &&
                                   change == Lifecycle::restarted &&
                                   latest_restart(node) == RestartKind::damaged_disk;
    if (forgets) std::erase_if(last_, [&](const auto& each) { return each.first.first == node; });
  }

  bool encode(Encoder& out) const override {
    ordain::encode(out, last_);
    return true;
  }

 private:
  struct Reported {
    T value;
    const FactField<T>* field;  // this and `event` decide only what a violation says
    uint64_t event;

    void encode(Encoder& out) const {
      using ordain::encode;
      encode(out, value);
    }
    std::string text() const {
      return std::string(field->type->name) +
             (field->name.empty() ? " with the value " : " with ") + field_text(*field, value);
    }
  };

  void compare(const Reported& now, const FactEvent& at, Report& report) {
    const auto [found, is_first] = last_.try_emplace({at.node, at.speaker}, now);
    if (is_first) return;
    const Reported before = std::exchange(found->second, now);
    if (rule_->is_strict ? before.value < now.value : !(now.value < before.value)) return;
    Violation violation{rule_->name, reporter_text(at) + now.text() + " after " + before.text(),
                        at.event, at.time, at.node};
    violation.witnesses = {before.event};
    report.add(std::move(violation), at.fact.type->name);
  }

  std::shared_ptr<const MonotonicRule<T>> rule_;
  std::shared_ptr<const ClusterPlan> plan_;
  std::map<std::pair<NodeId, NodeId>, Reported> last_;  // by node and speaker
};

class MonotonicModifiers {
 public:
  explicit MonotonicModifiers(std::shared_ptr<MonotonicOptions> options)
      : options_(std::move(options)) {}

  MonotonicModifiers& strictly() {
    options_->is_strict = true;
    return *this;
  }
  MonotonicModifiers& until_restart() {
    options_->forgotten_at = ForgottenAt::restart;
    return *this;
  }
  MonotonicModifiers& despite_disk_loss() {
    options_->forgotten_at = ForgottenAt::nothing;
    return *this;
  }

 private:
  std::shared_ptr<MonotonicOptions> options_;
};

}  // namespace detail

template <class Field, class... More>
detail::MonotonicModifiers add_monotonic_check(Protocol& protocol, const PropertyText& text,
                                               Field field, More... more) {
  using T = detail::ValueOfField<Field>;
  const auto rule = std::make_shared<detail::MonotonicRule<T>>();
  rule->fields = detail::fact_fields<T>(field, more...);
  detail::add_rule_entry<detail::MonotonicProperty<T>>(protocol, text, rule);
  return detail::MonotonicModifiers(rule);
}

}  // namespace ordain
