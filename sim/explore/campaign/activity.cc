#include "sim/explore/campaign/activity.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ordain {

std::string work_of_group(const std::string& group, bool has_clients) {
  return (has_clients ? "operation" : "election") + (group.empty() ? "" : " in group " + group);
}

class Activity::Observer final : public PropertyOf<Observer> {
 public:
  Observer(const GroupSpec& group, bool is_replica_group, Activity& activity)
      : activity_(&activity), leader_tag_(is_replica_group ? 0 : group.leader.tag) {
    activity.has_election_ |= !is_replica_group && group.leader.type != nullptr;
    // History checks tend to come last.
    for (auto make = group.properties.rbegin(); make != group.properties.rend(); ++make) {
      const std::unique_ptr<Property> property = (*make)();
      if (property->kind() == PropertyKind::sometimes) continue;
      activity.has_input_ |= property->as_state_invariant() != nullptr;
      checks_operations_ |= property->wants_operations();
      // A user's own clients may report only facts.
      if (checks_operations_ && group.clients > 0 && !group.registration.has_own_clients()) {
        // This saves a call for each fact. The counts of operations already show idle clients.
        activity.has_input_ = true;
        facts_.clear();
        return;
      }
      for (const FactType* type : property->facts()) {
        if (std::find(facts_.begin(), facts_.end(), type) == facts_.end()) facts_.push_back(type);
      }
    }
  }

  // A group without clients has work only if it has a leader.
  void watch_work(const GroupSpec& group) {
    if (group.clients == 0) {
      const auto is_election = [&](const FactType* type) { return type->tag == leader_tag_; };
      if (std::none_of(facts_.begin(), facts_.end(), is_election)) {
        if (group.leader.type == nullptr) return;
        facts_.push_back(unchecked_fact_ = group.leader.type);
      }
      elections_name_ = work_of_group(group.name, false);
      activity_->group_work_.try_emplace(elections_name_);
    } else if (!group.name.empty()) {
      operations_name_ = work_of_group(group.name, true);
    }
  }

  std::string_view name() const override { return "activity"; }
  std::vector<const FactType*> facts() const override { return facts_; }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    if (event.fact.type->tag == leader_tag_ && !elections_name_.empty())
      activity_->group_work_[elections_name_] = true;
    if (event.fact.type == unchecked_fact_) return;
    activity_->has_input_ = activity_->has_fact_ = true;
    activity_->has_election_ |= event.fact.type->tag == leader_tag_;
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    const OpEvent& op = record.op;
    activity_->has_input_ |= checks_operations_;
    if (!operations_name_.empty())
      activity_->group_work_[operations_name_] |= op.phase == OpPhase::ok;
    if (op.function != Function::call) {
      activity_->functions_[op.function] |= op.phase == OpPhase::ok;
    } else if (op.phase == OpPhase::invoke) {
      const std::string_view kind = op.body.name().empty() ? "call" : op.body.name();
      open_calls_[{record.client, op.number}] =
          activity_->calls_.try_emplace(std::string(kind)).first->first;
    } else if (const auto call = open_calls_.extract({record.client, op.number})) {
      activity_->calls_[call.mapped()] |= op.phase == OpPhase::ok;
    }
  }

 private:
  Activity* activity_;
  uint64_t leader_tag_;
  bool checks_operations_ = false;
  std::vector<const FactType*> facts_;
  const FactType* unchecked_fact_ = nullptr;      // no property receives it
  std::string elections_name_, operations_name_;  // its keys in Activity::group_work_
  std::map<std::pair<NodeId, uint64_t>, std::string> open_calls_;  // keys in Activity::calls_
};

class Activity::Review final : public PropertyOf<Review> {
 public:
  Review(const GroupSpec& group, detail::Findings& out) : out_(&out) {
    for (const auto& make : group.properties) reviewer_.watch(*make(), group.registration, out);
  }

  std::string_view name() const override { return "review"; }
  std::vector<const FactType*> facts() const override { return reviewer_.facts(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    reviewer_.on_input(event.fact.type, *out_);
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& /*record*/, Report& /*report*/) override {
    reviewer_.on_input(nullptr, *out_);
  }

 private:
  detail::Reviewer reviewer_;
  detail::Findings* out_;
};

void Activity::watch(RunSpec& spec) {
  for (GroupSpec& group : spec.groups) {
    if (group.runs_programs()) continue;
    watched_ = true;
    Observer observer(group, spec.groups.back().of_groups && !group.of_groups, *this);
    if (!spec.groups.back().of_groups) observer.watch_work(group);
    if (group.registration.is_reviewed)
      group.properties.emplace_back([review = Review(group, findings_)] { return review.clone(); });
    group.properties.emplace_back([observer] { return observer.clone(); });
  }
}

Evidence Activity::evidence() const {
  Evidence evidence{.watched_runs = watched_ ? 1U : 0U, .runs_with_input = has_input_ ? 1U : 0U};
  evidence.runs_with_facts = has_fact_ ? 1 : 0;
  evidence.runs_with_elections = has_election_ ? 1 : 0;
  for (const auto& [function, ok] : functions_)
    evidence.operations[std::string(enum_name(function))] += ok ? 1 : 0;
  for (const auto& [name, ok] : calls_) evidence.operations[name] += ok ? 1 : 0;
  for (const auto& [name, ok] : group_work_) evidence.operations[name] += ok ? 1 : 0;
  evidence.findings = findings_;
  return evidence;
}

}  // namespace ordain
