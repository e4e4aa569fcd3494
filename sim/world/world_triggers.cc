// Decides when a rule fires: at its time, or at a fact, a message or a step. The observer sees the
// same events, and carries out its own rules.
#include <algorithm>

#include "sim/base/strings.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/driver_node.h"
#include "sim/world/fault_targets.h"
#include "sim/world/parts/message_triggers.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {
namespace {

constexpr uint32_t kAlarmRule = kByPlace - 2;

// In a rule's trigger, a role covers whole machines, and one such as `minority` is sampled.
bool is_at_end(const World& world, NodeId node, const Target& end, uint32_t rule) {
  using enum TargetKind;
  if (is_listed(end.kind, std::array{nodes, all, any, any_client}))
    return world.roles(node).is(end);
  Target role = end;
  if (role.kind == follower) role.kind = followers;
  return world.roles(node).is_within(end) &&
         is_listed(node, nodes_of_target(world, role, {rule, 0}, node));
}

bool observer_admits(World& world, const FaultRule& rule, const WorldEvent& event) {
  return !is_observed_rule(rule.id) || world.observer().admits(world, rule, event);
}

}  // namespace

WorldObserver& World::observer() {
  SIM_ASSERT(observer_ != nullptr);
  if (observer_.use_count() > 1) observer_ = observer_->clone();
  return *observer_;
}

const StoryProgress* World::observed_story() const { return observer_->story(); }

void World::install_rules(std::vector<FaultRule> rules) {
  if (observer_) {
    for (FaultRule& rule : observer_->first_rules()) rules.push_back(std::move(rule));
  }
  faults_.reset(std::move(rules));
  const std::vector<FaultRule>& all = faults_.rules();
  const bool may_grow = observer_ && observer_->growth() != WorldObserver::Growth::none;
  if (may_grow || std::any_of(all.begin(), all.end(), involves_messages)) watch_messages();
  for (uint32_t place = 0; place < all.size(); ++place) {
    if (!all[place].trigger.step.empty()) step_triggers_.add(all, place);
  }
}

void World::watch_messages() {
  transport_.network().watch_sends();
  message_triggers_ = std::make_shared<detail::MessageTriggers>(faults_.rules(), size());
  message_faults_ = std::make_shared<detail::MessageFaults>();
}

// A fault at time 0 that selects messages precedes the first ones, even those without a delay.
void World::start_rules() {
  for (const Strike& due : faults_.initial(env_.choices)) {
    if (!ByzantineFaults::precedes_start(faults_.rule(due.id))) schedule_strike(due);
  }
  if (observer_ && observer_->growth() == WorldObserver::Growth::all_rules) return;
  const auto selects = [](const FaultRule& rule) { return message_fault(rule.action) != nullptr; };
  if (std::none_of(faults_.rules().begin(), faults_.rules().end(), selects)) return;
  const auto is_due = [](const Pending& message) { return message.time.ns == 0; };
  for (const uint32_t slot : env_.queue.find(PendingKind::message, is_due))
    env_.queue.requeue(slot, Time{});
}

void World::add_rule(FaultRule rule) {
  SIM_ASSERT(!faults_.has(rule.id) && rule.trigger.kind != TriggerKind::fact);
  rule.trigger.needs_arming = true;
  faults_.add(std::move(rule));
}

void World::arm_rule(uint32_t id) {
  if (const std::optional<Strike> due = faults_.arm(id, now(), env_.choices)) schedule_strike(*due);
}

void World::add_step_rule(FaultRule rule) {
  faults_.add(std::move(rule));
  step_triggers_.add(faults_.rules(), static_cast<uint32_t>(faults_.rules().size() - 1));
}

void World::observe_steps(StepObserver* observer) { step_triggers_.set_observer(observer); }

void World::replace_timed_rule(const FaultRule& rule) {
  const auto is_own = [&](const Pending& due) { return due.from == NodeId(rule.id); };
  const std::vector<uint32_t> slots = env_.queue.find(PendingKind::strike, is_own);
  SIM_ASSERT(!slots.empty() && !rule.crash_point);
  faults_.replace(rule);
  env_.queue.requeue_in_rank(slots.front(), rule.trigger.at);
}

void World::resume_faults() {
  SIM_ASSERT(has_healed());
  std::vector<FaultRule> all = faults_.rules();
  for (FaultRule& rule : all) rule.trigger.needs_arming = true;
  faults_.reset(std::move(all));
  crash_points_ = {};
  for (uint32_t slot = 0; slot < env_.queue.slots(); ++slot) {
    const Pending& event = env_.queue[slot];
    const bool ends_fault = event.kind == PendingKind::undo && event.flags != kMaintenanceOrder;
    if (ends_fault || event.kind == PendingKind::strike) env_.queue.release(slot);
  }
}

void World::set_alarm(Time at) {
  SIM_ASSERT(observer_ != nullptr);
  schedule_strike({{kAlarmRule, 0}, at, kNoNode});
}

void World::schedule_strike(const Strike& due) {
  Pending& event =
      env_.queue[env_.queue.schedule(std::max(due.at, now()), PendingKind::strike, kNoNode)];
  event.from = NodeId(due.id.rule);
  event.number = due.id.strike;
  event.incarnation = due.reporter.value;
  event.flags = due.has_waited ? 1 : 0;
  if (observer_ && is_observed_rule(due.id.rule) && due.id.rule != kAlarmRule)
    observer().on_scheduled(*this, due);
}

void World::strike(uint32_t slot) {
  const StrikeId id{env_.queue[slot].from.value, static_cast<uint32_t>(env_.queue[slot].number)};
  const NodeId reporter(env_.queue[slot].incarnation);
  const bool has_waited = env_.queue[slot].flags != 0;
  env_.queue.release(slot);
  if (faults_.stopped()) return;
  if (has_waited) return end_wait(id);
  if (observer_ && id.rule == kAlarmRule) return observer().on_alarm(*this);
  if (Strike next; faults_.next(id, now(), env_.choices, next)) schedule_strike(next);
  if (observer_ && is_observed_rule(id.rule)) return observer().on_due(*this, id, reporter);
  inject(faults_.rule(id), id, reporter);
}

std::optional<Strike> World::count_match(uint32_t place, NodeId reporter) {
  const std::optional<Strike> due = faults_.on_match(place, now(), reporter, env_.choices);
  if (due) schedule_strike(*due);
  return due;
}

void World::match_fact(const FactEvent& fact, bool led_before) {
  if (!observer_ && !faults_.awaits(fact.fact.type)) return;
  std::optional<WorldEvent> event;
  std::function<bool(const FaultRule&)> admits;
  if (observer_) {
    event = WorldEvent{fact.event, roles(fact.speaker), {}, &fact, led_before};
    admits = [&](const FaultRule& rule) { return observer_admits(*this, rule, *event); };
  }
  std::vector<Strike> strikes;
  faults_.on_fact(fact, fact.speaker, env_.choices, strikes, admits);
  for (Strike& due : strikes) {
    due.reporter = targeted_reporter(groups(), fact);
    schedule_strike(due);
  }
  if (event) observer().on_event(*this, *event);
}

// Returns the flags that the message needs in the queue.
uint8_t World::note_send(NodeId from, const Effect& effect, uint32_t number) {
  if (!message_triggers_ || has_healed()) return 0;
  detail::unshared(message_triggers_).note_send(now(), from, effect.to, number);
  if (!message_triggers_->has_rules()) return 0;
  match_message({false, from, effect.to, effect.channel, effect.payload});
  return kAwaited;
}

// Returns false if the message was queued again.
bool World::note_delivery(uint32_t slot) {
  if (has_healed()) return true;
  if (message_triggers_->yields_to_fault(env_.queue, slot)) return false;
  const Pending message = env_.queue[slot];
  match_message({true, message.from, message.node, message.channel, message.payload});
  return true;
}

void World::match_message(const detail::MessageEvent& message) {
  std::optional<WorldEvent> event;
  if (observer_) {  // a receipt is about to be traced
    event = WorldEvent{.number = env_.trace.count() - (message.is_receipt ? 0 : 1),
                       .node = roles(message.node()),
                       .peer = roles(message.peer()),
                       .message = &message.payload,
                       .channel = message.channel,
                       .is_receipt = message.is_receipt};
  }
  const auto admits = [&](const FaultRule& rule) {
    const MessageTrigger& trigger = *rule.trigger.message;
    return (!trigger.from || is_at_end(*this, message.from, *trigger.from, rule.id)) &&
           (!trigger.to || is_at_end(*this, message.to, *trigger.to, rule.id)) &&
           (!event || observer_admits(*this, rule, *event));
  };
  const auto count = [&](uint32_t place) { return count_match(place, message.node()); };
  detail::unshared(message_triggers_)
      .match(env_, faults_.rules(), message, messages().delivered, admits, count);
  if (event) observer().on_event(*this, *event);
}

void World::note_other_call() {
  if (StepObserver* watcher = step_triggers_.observer()) watcher->on_other_call(effects_);
}

[[gnu::noinline]] void World::note_step(NodeId node, HandlerStep::Cause cause,
                                        const Payload* message, uint8_t timer) {
  const HandlerStep step{cause, timer, node, message, &table(node), &effects_};
  if (StepObserver* watcher = step_triggers_.observer()) watcher->on_step(*this, step);
  if (!is_up(node)) return;
  std::optional<uint32_t> kept;  // of the step's writes, by the crash that it triggers
  step_triggers_.match(faults_, step, group(node), [&](uint32_t place) {
    const FaultRule& rule = faults_.rules()[place];
    if (observer_ && !observer_admits(*this, rule, {env_.trace.count() - 1, roles(node)})) return;
    if (count_match(place, node) && !kept) kept = rule.trigger.after_writes;
  });
  if (!kept || disks_.of(node) == nullptr) return;
  NodeDisk& unit = *disks_.of(node);
  unit.disk.interrupt(now(), unit.unforced.size() + *kept);
  if (write_log_ != nullptr) log_requested_writes(node);
  apply_behind_disk(node, unit);
}

}  // namespace ordain
