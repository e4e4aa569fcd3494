#include "sim/run/group_monitor.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/base/strings.h"
#include "sim/check/healing_adviser.h"
#include "sim/check/idle_invariant.h"

namespace ordain {
namespace {

// Returns the progress of a goal that is switched off, or "".
std::string unchecked_progress(const std::vector<std::unique_ptr<Property>>& properties, Time now) {
  for (const auto& property : properties) {
    if (dynamic_cast<const HealingAdviser*>(property.get()) == nullptr) continue;
    if (std::string text = property->progress(now); !text.empty()) return text;
  }
  return "";
}

// Takes the place of a property that cannot do without a Byzantine server's facts.
class SwitchedOff final : public PropertyOf<SwitchedOff> {
 public:
  explicit SwitchedOff(std::string_view name) : name_(name) {}
  std::string_view name() const override { return name_; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}

 private:
  std::string name_;
};

}  // namespace

GroupMonitor::GroupMonitor(const GroupSpec& spec) {
  for (const auto& make : spec.properties) properties_.push_back(make());
  for (size_t i = 0; !spec.need_honest_servers.empty() && i < properties_.size(); ++i) {
    if (is_listed(properties_[i]->name(), spec.need_honest_servers))
      need_honest_servers_.push_back(i);
  }
  subscribe();
}

GroupMonitor::GroupMonitor(const GroupMonitor& other)
    : subscriptions_(other.subscriptions_),
      listeners_(other.listeners_),
      operation_watchers_(other.operation_watchers_),
      goals_(other.goals_),
      invariants_(other.invariants_),
      healed_(other.healed_),
      reached_(other.reached_),
      news_(other.news_),
      livelock_(other.livelock_),
      need_honest_servers_(other.need_honest_servers_),
      restart_watchers_(other.restart_watchers_) {
  for (const auto& property : other.properties_) properties_.push_back(property->clone());
}

GroupMonitor& GroupMonitor::operator=(const GroupMonitor& other) {
  GroupMonitor copy(other);
  *this = std::move(copy);
  return *this;
}

void GroupMonitor::subscribe() {
  std::vector<std::pair<const FactType*, std::vector<uint32_t>>> wanted;
  for (uint32_t i = 0; i < properties_.size(); ++i) {
    if (properties_[i]->wants_operations()) operation_watchers_.push_back(i);
    if (properties_[i]->kind() == PropertyKind::eventually) goals_.push_back(i);
    if (properties_[i]->as_state_invariant() != nullptr) invariants_.push_back(i);
    for (const FactType* type : properties_[i]->facts()) {
      auto found = std::find_if(wanted.begin(), wanted.end(),
                                [&](const auto& entry) { return entry.first == type; });
      if (found == wanted.end()) found = wanted.insert(wanted.end(), {type, {}});
      found->second.push_back(i);
    }
  }
  subscriptions_.assign(std::bit_ceil(2 * wanted.size() + 1), {});
  for (const auto& [type, properties] : wanted) {
    subscription(type) = {type, static_cast<uint32_t>(listeners_.size()),
                          static_cast<uint32_t>(properties.size())};
    listeners_.insert(listeners_.end(), properties.begin(), properties.end());
  }
}

void GroupMonitor::on_operation(const OpRecord& record, Report& report) {
  news_ = true;
  if (healed_ && record.op.phase == OpPhase::ok) livelock_.on_progress();
  for (size_t i : operation_watchers_)
    detail::call_property(*properties_[i],
                          [&](Property& one) { one.on_operation(record, report); });
}

void GroupMonitor::on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place,
                                Report& report) {
  news_ = true;
  for (const auto& property : properties_)
    detail::call_property(*property,
                          [&](Property& one) { one.on_lifecycle(node, change, place, report); });
}

void GroupMonitor::note_restart(NodeId node, RestartKind kind) {
  if (!restart_watchers_) {
    restart_watchers_.emplace();
    for (size_t i = 0; i < properties_.size(); ++i) {
      if (dynamic_cast<RestartEvidence*>(properties_[i].get()) != nullptr)
        restart_watchers_->push_back(i);
    }
  }
  for (const size_t i : *restart_watchers_)
    dynamic_cast<RestartEvidence&>(*properties_[i]).note_restart(node, kind);
}

void GroupMonitor::on_byzantine(NodeId server) {
  restart_watchers_.reset();
  news_ = true;
  for (const size_t i : std::exchange(need_honest_servers_, {}))
    properties_[i] = std::make_unique<SwitchedOff>(properties_[i]->name());
  for (const auto& property : properties_) property->on_byzantine(server);
}

void GroupMonitor::heal(const std::vector<NodeId>& core) {
  healed_ = news_ = true;
  for (const auto& property : properties_)
    detail::call_property(*property, [&](Property& one) { one.on_heal(core); });
}

bool GroupMonitor::core_suffices(const std::vector<NodeId>& core) const {
  return std::all_of(properties_.begin(), properties_.end(),
                     [&](const auto& property) { return property->core_suffices(core); });
}

bool GroupMonitor::needs_after_healing(NodeId node, const std::vector<NodeId>& healthy) const {
  return std::any_of(properties_.begin(), properties_.end(), [&](const auto& property) {
    return property->needs_after_healing(node, healthy);
  });
}

bool GroupMonitor::is_exempt_from_deadline() const {
  return std::all_of(properties_.begin(), properties_.end(), [](const auto& property) {
    return property->kind() != PropertyKind::eventually || property->reached() ||
           property->is_exempt_from_deadline();
  });
}

void GroupMonitor::finish(Report& report) {
  for (const auto& property : properties_)
    detail::call_property(*property, [&](Property& one) { one.finish(report); });
}

bool GroupMonitor::goals_reached() {
  if (!std::exchange(news_, false)) return reached_;
  reached_ = std::all_of(goals_.begin(), goals_.end(), [&](size_t i) {
    return detail::call_property(*properties_[i], std::mem_fn(&Property::reached));
  });
  return reached_;
}

void GroupMonitor::report_missed_goals(uint64_t event, Time now, Report& report) const {
  const std::string livelock = livelock_.describe_at(now);
  const std::string cause = livelock.empty() ? "" : "; " + livelock;
  const auto needs_idleness = [](const auto& property) {
    return dynamic_cast<const IdleInvariant*>(property.get()) != nullptr;
  };
  const bool is_busy = std::any_of(properties_.begin(), properties_.end(), [&](const auto& goal) {
    return goal->kind() == PropertyKind::eventually && !needs_idleness(goal) &&
           !goal->pending().empty();
  });
  for (const auto& property : properties_) {
    if (property->kind() != PropertyKind::eventually) continue;
    if (is_busy && needs_idleness(property)) continue;
    const std::string pending = property->pending();
    if (pending.empty()) continue;
    std::string progress = property->progress(now);
    if (progress.empty() && needs_idleness(property))
      progress = unchecked_progress(properties_, now);
    if (!progress.empty()) {
      report.undecided(
          property->name(),
          "still making progress (" + progress + "): raise /duration or /liveness/bound",
          UndecidedKind::still_progressing);
    } else {
      Violation missed{std::string(property->name()), "still pending: " + pending + cause, event,
                       now, kNoNode};
      missed.kind = ViolationKind::liveness;
      missed.pending = pending;
      missed.subject = property->pending_subject();
      missed.cycle = livelock_.cycle_at(now);
      if (const auto* invariant = dynamic_cast<const EventualInvariant*>(property.get()))
        invariant->explain(missed);
      report.add(std::move(missed), property->pending_signature());
    }
  }
}

void GroupMonitor::add_probes(std::map<std::string, uint64_t>& out) const {
  for (const auto& property : properties_) {
    if (property->kind() == PropertyKind::sometimes) out.emplace(std::string(property->name()), 0);
  }
}

}  // namespace ordain
