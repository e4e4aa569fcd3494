#include "sim/explore/steps/cluster.h"

#include <algorithm>
#include <tuple>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/causal_step.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/story/story.h"
#include "sim/world/byzantine_nodes.h"
#include "sim/world/handler_call.h"
#include "sim/world/unknown_receiver.h"

namespace ordain::stepwise {

SteppedCluster::SteppedCluster(const RunSpec& spec) : SteppedCluster(spec, make_cast(spec)) {}

SteppedCluster::SteppedCluster(const RunSpec& spec, Cast cast)
    : groups_(std::move(cast.groups)),
      population_(std::move(cast.tables), groups_),
      rules_(spec.rules()),
      story_(spec.story),
      first_clocks_(size(), Clock(spec.clocks.skew_low, spec.clocks.drift_low_ppm)),
      nodes_(size()),
      links_(size_t{size()} * size()) {
  disk_.budget = spec.disk.budget;
  disk_.lying_for = spec.disk.lying_for;
  disk_.torn = disk_.lying = Ratio{1, 2};  // only an uncertain fault is a choice
  if (!spec.disk.bit_rot.zero()) disk_.bit_rot = Ratio{1, 2};
  for (const ClockSetting& setting : spec.clocks.nodes) {
    for (const NodeId id : groups_.whole_hosts({setting.node})) {
      first_clocks_[id.value] = Clock(setting.skew, setting.drift_ppm);
    }
  }
  Network network;
  network.reset(size(), spec.network);
  for (uint32_t i = 0; i < links_.size(); ++i) {
    const NodeId from(i / size()), to(i % size());
    if (from != to) links_[i].shortest = network.link(from, to).delay.shortest();
  }
  for (const FaultRule& rule : spec.faults) {
    if (rule.action.as<faults::Byzantine>() != nullptr) byzantine_rules_.push_back(rule);
  }
  choices_.set_strategy(this);
  choices_.delegate_buggify();
}

bool SteppedCluster::answer(const Site& site, uint64_t bound, uint64_t& value) {
  value = 0;
  if (step_->picks) {
    // A client that skips operations makes thousands of choices in one step.
    const auto precedes = [](const StepPick& a, const StepPick& b) {
      return std::tie(a.stream, a.aspect, a.node, a.nth) <
             std::tie(b.stream, b.aspect, b.node, b.nth);
    };
    constexpr size_t kFewPicks = 32;
    auto range = std::pair(step_->picks->cbegin(), step_->picks->cend());
    const StepPick& asked = next_pick(asked_, site, step_->node);
    if (step_->picks->size() > kFewPicks) {
      if (asked_.size() == 1) {
        sorted_picks_ = *step_->picks;
        std::stable_sort(sorted_picks_.begin(), sorted_picks_.end(), precedes);
      }
      range = std::equal_range(sorted_picks_.cbegin(), sorted_picks_.cend(), asked, precedes);
    }
    for (auto pick = range.first; pick != range.second; ++pick) {
      if (precedes(*pick, asked) || precedes(asked, *pick)) continue;
      value = bound == 0 ? pick->value : pick->value % bound;
      if (pick->value == StepPick::kGreatest) value = bound - 1;
    }
  }
  if (timetable_ != nullptr && bound != 1) timetable_->chooses(site, value);
  return true;
}

void SteppedCluster::begin(const Step& step, Time at) {
  step_ = &step;
  now_ = at;
  asked_.clear();
}

void SteppedCluster::set_punctual(const std::vector<bool>& nodes) {
  for (size_t i = 0; i < nodes_.size(); ++i) nodes_[i].punctual = i < nodes.size() && nodes[i];
}

void SteppedCluster::start(const Step& first, Timetable* timetable) {
  timetable_ = timetable;
  processors_.clear();
  exact_timers_set_ = 0;
  events_ = bytes_sent_ = 0;
  seen_.clear();
  effects_.clear();
  own_messages_.clear();
  for (Link& link : links_) {
    link.sent = 0;
    link.in_flight.clear();
  }
  for (NodeId id(0); id.value < size(); ++id.value) {
    Node& node = nodes_[id.value];
    node.damaged = false;
    node.starts = node.action = 0;
    node.timers_set = node.work_begun = 0;
    node.timers.clear();
    node.clock = first_clocks_[id.value];
    node.drifts.clear();
    if (population_.table(id).uses_disk()) node.barrier.emplace();
    std::fill_n(population_.means(id).picks, population_.table(id).pick_count(), 0);
  }
  begin(first, Time{});
  corrupt_servers();
  for (NodeId id(0); id.value < size(); ++id.value) boot(id);
  handle_own_messages();
}

void SteppedCluster::corrupt_servers() {
  for (const FaultRule& rule : byzantine_rules_) {
    if (timetable_ != nullptr) timetable_->faults.push_back(rule);
    for (const NodeId id : rule.action.target()->nodes) {
      ByzantineNodes& table = population_.make_faulty(id);
      table.corrupt(population_.slot(id), id, *rule.action.as<faults::Byzantine>());
      table.rewind();
      seen_.lifecycle.push_back({id, false, now_, events_++, 0, true});
    }
  }
}

template <class Handler>
void SteppedCluster::handle(NodeId id, uint16_t heard, Handler&& handler) {
  Node& node = nodes_[id.value];
  const Population::Means means = population_.means(id);
  CtxSource window{
      &effects_,   &choices_, means.picks,           &groups_, node.clock.read(now_), id,
      means.group, heard,     node.clock.steps(now_)};
  window.incarnation = node.starts - 1;
  const auto let_go = [&](Effect& effect, const EffectList& list) { release(id, effect, list); };
  try {
    handler(HandlerCall{population_.table(id), population_.slot(id), window});
    if (node.barrier) {
      node.barrier->carry_out(effects_, let_go, [&] { submit_write(id); });
    } else {
      for (Effect& effect : effects_.effects) let_go(effect, effects_);
    }
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const NodeUndecided& error) {
    throw OverBudget(error.what());
  } catch (const RunAborted&) {
    throw;
  } catch (const std::exception& error) {
    seen_.failures.push_back(
        failure_of(error, id, population_.table(id), groups_, now_, events_, rules_));
    stop(id);
  }
  effects_.clear();
}

void SteppedCluster::receive(NodeId id, NodeId from, uint16_t channel, const Payload& payload) {
  handle(id, channel,
         [&](const HandlerCall& call) { call.deliver(payload, groups_[channel].inside(from)); });
}

void SteppedCluster::deliver(const Step& step, Time at, size_t place) {
  begin(step, at);
  std::vector<Message>& in_flight = links_[step.from.value * size() + step.node.value].in_flight;
  if (step.lies) tell_lies(step, in_flight[place]);
  const Message message = in_flight[place];
  if (step.duplicates && !message.copy) {
    in_flight[place].copy = true;
  } else {
    in_flight.erase(in_flight.begin() + static_cast<ptrdiff_t>(place));
  }
  if (timetable_ != nullptr) {
    timetable_->arrives({step.from, step.node, message.number}, message.copy,
                        at - message.earliest);
  }
  receive(step.node, step.from, message.channel, message.payload);
  handle_own_messages();
}

void SteppedCluster::lose(NodeId from, NodeId to, size_t count, size_t kept) {
  std::vector<Message>& in_flight = links_[from.value * size() + to.value].in_flight;
  for (size_t i = kept; timetable_ != nullptr && i < kept + count; ++i) {
    if (!in_flight[i].is_optional()) timetable_->is_lost({from, to, in_flight[i].number});
  }
  const auto first = in_flight.begin() + static_cast<ptrdiff_t>(kept);
  in_flight.erase(first, first + static_cast<ptrdiff_t>(count));
}

void SteppedCluster::fire(const Step& step, Time at, size_t place) {
  begin(step, at);
  std::vector<Timer>& timers = nodes_[step.node.value].timers;
  const Timer timer = timers[place];
  timers.erase(timers.begin() + static_cast<ptrdiff_t>(place));
  if (timer.works) processors_of(step.node).finish(step.node, static_cast<uint32_t>(timer.nth));
  if (timetable_ != nullptr)
    timetable_->fires(step.node, timer.aspect, timer.nth, lateness(step.node, timer));
  if (timetable_ != nullptr && step.is_of_action()) timetable_->actions[step.key].began = at;
  handle(step.node, timer.channel,
         [&](const HandlerCall& call) { call.timer(timer.name, timer.key); });
  handle_own_messages();
}

void SteppedCluster::finish_write(const Step& step, Time at) {
  begin(step, at);
  const Node& node = nodes_[step.node.value];
  if (timetable_ != nullptr) {
    timetable_->becomes_durable(step.node, node.write, at - node.write_began);
  }
  handle(step.node, 0, [&](const HandlerCall&) {
    complete_write(step.node);
    submit_write(step.node);
  });
  handle_own_messages();
}

void SteppedCluster::act(const Step& step, Time at) {
  begin(step, at);
  const bool begins = step.kind == Step::Kind::action;
  nodes_[step.node.value].action = begins ? step.id : 0;
  if (timetable_ != nullptr && begins) timetable_->actions[step.key].began = at;
  if (timetable_ != nullptr && !begins) timetable_->actions[step.key].timed_out = at;
  handle(step.node, population_.group(step.node), [&](const HandlerCall& call) {
    call.act(begins ? &story_->entries[step.key].call : nullptr);
  });
  handle_own_messages();
}

void SteppedCluster::inject(const Step& fault, Time at) {
  begin(fault, at);
  if (timetable_ != nullptr) timetable_->injects(fault, at);
  for (const NodeId id : groups_.whole_hosts({fault.node})) {
    Node& node = nodes_[id.value];
    if (fault.kind == Step::Kind::crash && node.up) stop(id);
    if (fault.kind == Step::Kind::restart && !node.up) restart(id);
    if (fault.kind == Step::Kind::clock) change_clock(node.clock, fault, at);
    if (fault.kind == Step::Kind::clock && fault.change == ClockChange::drift) follow_drift(node);
    if (fault.kind == Step::Kind::wipe && !node.up && node.barrier && may_damage(id)) {
      node.barrier->disk.wipe();
      node.damaged = true;
    }
  }
  handle_own_messages();
}

InspectedNode SteppedCluster::view(NodeId id) const {
  const std::optional<Barrier>& barrier = node(id).barrier;
  return inspect_node(population_.table(id), population_.slot(id), node(id).up,
                      barrier ? &*barrier : nullptr);
}

std::vector<InspectedNode> SteppedCluster::views() const {
  std::vector<InspectedNode> out;
  out.reserve(size());
  for (NodeId id(0); id.value < size(); ++id.value) out.push_back(view(id));
  return out;
}

bool SteppedCluster::may_damage(NodeId id) const {
  const Group& group = groups_[population_.group(id)];
  uint32_t damaged = 0;
  for (NodeId other(0); other.value < size(); ++other.value) {
    damaged += group.has(other) && (node(other).damaged || population_.is_faulty(other)) ? 1 : 0;
  }
  const bool minority = disk_.budget == DiskConfig::kMinority;
  return node(id).damaged || damaged < (minority ? (group.servers - 1) / 2 : disk_.budget);
}

void SteppedCluster::boot(NodeId id) {
  Node& node = nodes_[id.value];
  const bool again = node.starts > 0;
  node.up = true;
  seen_.lifecycle.push_back({id, true, now_, events_++, node.starts++});
  if (again) seen_.lifecycle.back().restart = simulated_restart(node.damaged, rules_);
  handle(id, population_.group(id), [&](const HandlerCall& call) {
    const Durable& disk = node.barrier ? node.barrier->disk.contents() : Durable::none();
    call.boot(again ? &disk : nullptr);
  });
}

void SteppedCluster::stop(NodeId id) {
  Node& node = nodes_[id.value];
  abandon_pending(id);
  node.up = false;
  node.action = 0;
  node.stopped = now_;
  node.timers.clear();
  forget_own_messages(id);
  if (!processors_.empty()) {
    processors_of(id).give_up_all(now_, id);
    follow_plan(processors_of(id));
  }
  if (node.barrier) {
    const uint64_t queued = node.barrier->disk.last_queued();
    Disk::CrashLoss loss{.lost_unsynced = queued};
    try {
      loss = node.barrier->disk.crash(id, now_, disk_, choices_, may_damage(id));
    } catch (const DiskMisuse& error) {
      seen_.failures.push_back(
          failure_of(error, id, population_.table(id), groups_, now_, events_));
    }
    node.damaged = node.damaged || loss.lost_acknowledged > 0;
    if (!rules_.has(quirk::surviving_writes_unreported)) {
      node.barrier->release_facts_up_to(
          queued - loss.lost_unsynced,
          [&](Effect& fact, const EffectList& list) { release(id, fact, list); });
    }
    node.barrier->forget();
  }
  seen_.lifecycle.push_back({id, false, now_, events_++, node.starts});
}

void SteppedCluster::restart(NodeId id) {
  Node& node = nodes_[id.value];
  if (node.barrier) {
    Disk& disk = node.barrier->disk;
    disk.read_fails(id, disk_, choices_);  // never, but it numbers the recovery
    if (may_damage(id) && disk.rot(id, disk_, choices_) > 0) node.damaged = true;
  }
  miss_messages(id);
  boot(id);
}

void SteppedCluster::release(NodeId id, Effect& effect, const EffectList& list) {
  const uint16_t channel = effect.channel;
  switch (effect.kind) {
    case EffectKind::send:
      return send(id, effect);
    case EffectKind::cancel_timer:
      return cancel_timer(id, effect);
    case EffectKind::set_timer:
    case EffectKind::work:
    case EffectKind::read:
      return set_timer(id, effect);
    case EffectKind::fact:
      if (!list.facts[effect.number].is<CausalStep>()) ++events_;
      return seen_.facts.push_back(
          {list.facts[effect.number], groups_[channel].inside(id), now_, events_ - 1, channel, id});
    case EffectKind::operation:
      return seen_.operations.push_back(
          {list.operations[effect.number], groups_[channel].inside(id), now_, events_++, channel});
    case EffectKind::output:
      if (effect.payload.is<ActionResult>()) nodes_[id.value].action = 0;
      return;
    default:
      if (is_write(effect.kind)) refuse_missing_disk();
  }
}

void SteppedCluster::send(NodeId id, Effect& effect) {
  if (effect.to.value >= size()) refuse_receiver(effect);
  ++events_;
  bytes_sent_ += effect.payload.bytes();
  nodes_[id.value].sender = step_->id;
  Link& link = links_[id.value * size() + effect.to.value];
  ++link.sent;
  if (effect.to == id && !own_message_waits(id))
    return own_messages_.push_back({id, effect.channel, std::move(effect.payload)});
  if (timetable_ != nullptr && population_.is_faulty(id))
    timetable_->is_sent_by_liar({id, effect.to, link.sent}, effect.payload);
  const uint32_t life = std::max(node(effect.to).starts, 1U);
  link.in_flight.push_back({std::move(effect.payload), now_ + link.shortest, link.sent, step_->id,
                            life, effect.channel, false, false, events_});
}

// Notes that the node's timers and its write have not ended by now.
void SteppedCluster::abandon_pending(NodeId id) {
  if (timetable_ == nullptr) return;
  const Node& node = nodes_[id.value];
  for (const Timer& timer : node.timers) abandon_timer(id, timer);
  if (!node.writing()) return;
  const Duration waited = now_ - node.write_began;
  if (synchrony_) return timetable_->becomes_durable(id, node.write, waited + nanoseconds(1));
  timetable_->stays_unsynced(id, node.write, waited);
}

void SteppedCluster::close_timetable(Time end) {
  now_ = end;
  timetable_->duration = end - Time{};
  for (NodeId id(0); id.value < size(); ++id.value) {
    if (!node(id).up) miss_messages(id);
  }
  for (NodeId from(0); from.value < size(); ++from.value) {
    abandon_pending(from);
    for (NodeId to(0); to.value < size(); ++to.value) {
      for (const Message& message : link(from, to).in_flight) {
        if (!message.is_optional() && message.earliest <= end) keep_in_flight(from, to, message);
      }
    }
  }
  timetable_->add_rules_of_lies();
}

void SteppedCluster::submit_write(NodeId id) {
  Node& node = nodes_[id.value];
  Disk& disk = node.barrier->disk;
  while (!disk.writing() && !disk.idle()) {
    const Disk::Batch batch = disk.begin_write(id, disk_, choices_);
    node.write = batch.number;
    node.writer = step_->id;
    node.write_began = now_;
    if (batch.latency.ns == 0 || batch.lied) complete_write(id);
  }
}

void SteppedCluster::complete_write(NodeId id) {
  Barrier& barrier = *nodes_[id.value].barrier;
  barrier.release_up_to(barrier.disk.end_write(now_, disk_),
                        [&](Effect& effect, const EffectList& list) { release(id, effect, list); });
}

}  // namespace ordain::stepwise
