#include "sim/explore/steps/replayer.h"

#include <algorithm>

#include "sim/explore/steps/story_actions.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/run.h"

namespace ordain::stepwise {
namespace {

constexpr size_t kMostInserted = 100, kLookAhead = 200;

// Probes cannot fail, and would be a large part of each replay.
Monitor monitor_without_probes(RunSpec spec, uint64_t seed) {
  for (GroupSpec& group : spec.groups) {
    std::erase_if(group.properties,
                  [](const auto& make) { return make()->kind() == PropertyKind::sometimes; });
  }
  return Monitor(spec, Run(spec, seed).world());
}

void aim_at(Step& step, NodeId node, const SteppedCluster::Timer& timer) {
  step.kind = Step::Kind::timer;
  step.node = node;
  step.from = kNoNode;
  step.timer = timer.name;
  step.channel = timer.channel;
  step.key = timer.key;
}

void aim_at(Step& step, NodeId from, NodeId to, const SteppedCluster::Message& message) {
  step.kind = Step::Kind::deliver;
  step.node = to;
  step.from = from;
  step.type = message.payload.type();
  step.channel = message.channel;
  step.cause = message.cause;
  step.key = message.payload.hash();
}

// A step may send equal messages. A delivery takes the oldest one, but prefers an original if it
// leaves a copy, and otherwise a copy, so that the later deliveries find theirs.
size_t first_of_equals(const std::vector<SteppedCluster::Message>& in_flight, size_t last,
                       bool duplicates) {
  size_t out = last;
  for (size_t i = last; i-- > 0 && in_flight[i].cause == in_flight[last].cause;) {
    const bool suits = in_flight[i].copy != duplicates || in_flight[out].copy == duplicates;
    if (suits && in_flight[i].channel == in_flight[last].channel &&
        in_flight[i].payload == in_flight[last].payload)
      out = i;
  }
  return out;
}

}  // namespace

RunSpec with_timetable(RunSpec spec, Timetable timetable) {
  if (!timetable.actions.empty()) {
    auto story = std::make_shared<StorySpec>(*spec.story);
    time_actions(*story, timetable);
    spec.story = std::move(story);
  }
  spec.faults = std::move(timetable.faults);
  spec.duration = timetable.duration;
  spec.overrides = std::make_shared<const Overrides>(std::move(timetable.overrides));
  return spec;
}

Replayer::Replayer(ReplaySetting setting)
    : setting_(std::move(setting)),
      cluster_(setting_.spec),
      limits_(setting_.spec.max_down, cluster_),
      first_monitor_(monitor_without_probes(setting_.spec, setting_.seed)) {}

bool Replayer::fails(StepList& steps, Fallback fallback) {
  const platform::RunAheadScope scope;
  const bool heals = setting_.spec.liveness.on;
  if (next_id_ == 0) next_id_ = steps.back().id + 1;
  const uint32_t unused_id = next_id_;
  Timetable timetable(heals);
  const uint64_t crashes = platform::handler_crashes();
  play(steps, fallback, heals ? &timetable : nullptr);
  limits_.fix();
  constexpr uint64_t kStepsPerCrash = 200;  // each one costs two child processes
  work_ += kStepsPerCrash * (platform::handler_crashes() - crashes);

  const std::vector<Violation>& violations = monitor_->report().violations();
  if (!heals && violations.empty()) monitor_->finish();
  const bool failed = heals ? violations.empty() && fails_after_healing(std::move(timetable))
                            : has_wanted(violations);
  if (!failed) next_id_ = unused_id;
  return failed;
}

Timetable Replayer::timetable(StepList steps) {
  Timetable out(setting_.spec.liveness.on);
  play(steps, Fallback::none, &out);
  return out;
}

bool Replayer::is_about_time(StepList steps) {
  timeless_ = true;
  const bool still_fails = fails(steps, Fallback::none);
  timeless_ = false;
  return !still_fails;
}

void Replayer::take_rules(const std::vector<LinkRules>& links, const std::vector<bool>& punctual,
                          const std::vector<NodeId>& old_ids) {
  setting_.links.clear();
  setting_.punctual.clear();
  for (const NodeId from : old_ids) {
    setting_.punctual.push_back(setting_.synchrony || punctual.at(from.value));
    for (const NodeId to : old_ids)
      setting_.links.push_back(links[from.value * punctual.size() + to.value]);
  }
}

void Replayer::continue_from(const Replayer& larger, const std::vector<NodeId>& old_ids) {
  take_rules(larger.setting_.links, larger.setting_.punctual, old_ids);
  limits_.continue_from(larger.limits_, old_ids);
  next_id_ = larger.next_id_;
  frees_timers_ = larger.frees_timers_;
  gap_ = larger.gap_;
}

bool Replayer::has_wanted(const std::vector<Violation>& violations) const {
  return std::any_of(violations.begin(), violations.end(), setting_.is_wanted);
}

bool Replayer::fails_after_healing(Timetable timetable) {
  constexpr uint64_t kEventsPerStep = 4;
  ++replays_;
  work_ += timetable.overrides.size();
  const RunResult result = run(with_timetable(setting_.spec, std::move(timetable)), setting_.seed);
  work_ += result.events / kEventsPerStep;
  return has_wanted(result.violations);
}

void Replayer::play(StepList& steps, Fallback fallback, Timetable* timetable) {
  ++replays_;
  abandoned_before_ = Time{};
  monitor_.emplace(first_monitor_);
  limits_.begin_replay();
  cluster_.set_punctual(frees_timers_ ? std::vector<bool>() : setting_.punctual);
  cluster_.set_synchrony(setting_.synchrony);
  for (uint32_t i = 0; setting_.synchrony && i < setting_.links.size(); ++i) {
    cluster_.limit_delay(NodeId(i / size()), NodeId(i % size()), setting_.links[i].longest);
  }
  cluster_.start(steps.front(), timetable);
  observe();
  taken_.assign(1, steps.front());
  const size_t longest = 2 * steps.size() + kMostInserted;
  size_t next = 1;
  while (next < steps.size() && taken_.size() < longest &&
         monitor_->report().violations().empty()) {
    blocked_ = false;
    if (take(steps[next], fallback)) {
      taken_.push_back(std::move(steps[next++]));
      interrupt_sends(steps, next);
    } else if (!blocked_) {
      ++next;
    } else if (!take_urgent(steps, next)) {
      break;
    }
    cluster_.forget_expired();
    observe();
  }
  steps.swap(taken_);
  work_ += cluster_.size() + std::max<uint64_t>({next, steps.size(), cluster_.cost()});
  if (timetable != nullptr) close_timetable();
}

// Takes the step that blocks `steps[next]`.
bool Replayer::take_urgent(StepList& steps, size_t next) {
  const SteppedCluster::Timer* timer = cluster_.first_urgent_timer().first;
  hurries_ = timer == nullptr || cluster_.first_deadline().latest < timer->latest;
  Step step = hurries_ ? overdue_step(steps, next) : urgent_step(steps, next + 1);
  const bool taken = take(step, Fallback::none);
  hurries_ = false;
  if (taken) taken_.push_back(std::move(step));
  return taken;
}

// Returns the step for the message or write with the first deadline, from the list if possible.
Step Replayer::overdue_step(StepList& steps, size_t from) {
  const SteppedCluster::Deadline due = cluster_.first_deadline();
  Step out{.kind = Step::Kind::write,
           .id = new_id(),
           .cause = cluster_.node(due.node).writer,
           .node = due.node};
  if (due.message != nullptr) aim_at(out, due.from, due.node, *due.message);
  for (size_t i = from; i < std::min(steps.size(), from + kLookAhead); ++i) {
    Step& step = steps[i];
    if (step.kind == out.kind && step.node == out.node && step.from == out.from &&
        step.type == out.type && step.cause == out.cause && step.key == out.key) {
      return std::exchange(step, Step{});
    }
  }
  return out;
}

// If a server has just crashed, its last messages miss each receiver that has no step for them.
void Replayer::interrupt_sends(const StepList& steps, size_t next) {
  const Step& crash = taken_.back();
  if (crash.kind != Step::Kind::crash || !groups().is_server(crash.node)) return;
  if (!setting_.synchrony || !setting_.synchrony->partial_broadcasts) return;
  for (NodeId to(0); to.value < size(); ++to.value) {
    const auto delivers = [&](const Step& step) {
      return step.kind == Step::Kind::deliver && step.from == crash.node && step.node == to &&
             step.cause == cluster_.node(crash.node).sender;
    };
    if (cluster_.node(to).up &&
        std::none_of(steps.begin() + static_cast<ptrdiff_t>(next), steps.end(), delivers)) {
      cluster_.interrupt_sends(crash.node, to);
    }
  }
}

// Returns the step for the urgent timer that is due: one of the next few in the list, or a new one.
Step Replayer::urgent_step(StepList& steps, size_t from) {
  const auto [timer, node] = cluster_.first_urgent_timer();
  for (size_t i = from; i < std::min(steps.size(), from + kLookAhead); ++i) {
    Step& step = steps[i];
    if (step.kind == Step::Kind::timer && step.node == node && step.timer == timer->name &&
        step.key == timer->key && step.channel == timer->channel) {
      return std::exchange(step, Step{});
    }
  }
  Step out{.id = new_id()};
  aim_at(out, node, *timer);
  return out;
}

// A run that heals would deliver everything that is in flight, so its lossy links are emptied. The
// others lose the messages that have met a crash of their receiver.
void Replayer::close_timetable() {
  for (NodeId from(0); setting_.spec.liveness.on && from.value < cluster_.size(); ++from.value) {
    for (NodeId to(0); to.value < cluster_.size(); ++to.value) {
      const auto& in_flight = cluster_.link(from, to).in_flight;
      const auto is_lost = [&](const SteppedCluster::Message& message) {
        return rules(from, to).loses ||
               (!setting_.synchrony && message.life < cluster_.node(to).starts);
      };
      cluster_.lose(from, to, std::count_if(in_flight.begin(), in_flight.end(), is_lost));
      for (size_t i = in_flight.size(); i-- > 0;) {
        if (rules(from, to).loses_type_of(in_flight[i].payload)) cluster_.lose(from, to, 1, i);
      }
    }
  }
  cluster_.close_timetable(std::max(cluster_.now(), Time{} + milliseconds(1)));
}

void Replayer::observe() {
  if (monitor_->reads_states()) {
    monitor_->check_states(cluster_.views(), cluster_.events(), cluster_.now(),
                           [&] { return cluster_.has_waiting_message(); });
  }
  Observations& seen = cluster_.observations();
  if (seen.empty()) return;
  for (const NodeFailure& failure : seen.failures) monitor_->broken(failure);
  for (const FactEvent& fact : seen.facts) limits_.see(fact);
  if (timeless_) {
    const auto squeeze = [](auto& list) {
      for (auto& entry : list) entry.time = Time{static_cast<int64_t>(entry.event)};
    };
    squeeze(seen.facts);
    squeeze(seen.operations);
    squeeze(seen.lifecycle);
  }
  monitor_->observe(seen);
}

std::optional<Time> Replayer::moment(const Step& step, Time earliest) {
  const Time at = hurries_ ? std::max(cluster_.now() + nanoseconds(1), earliest)
                           : std::max({cluster_.now() + gap_, step.at, earliest});
  if (at > setting_.horizon) return std::nullopt;
  const SteppedCluster::Timer* urgent = cluster_.first_urgent_timer().first;
  blocked_ = (urgent != nullptr && urgent->latest <= at) || cluster_.first_deadline().latest <= at;
  return !blocked_ && limits_.admit_clocks(at) ? std::optional(at) : std::nullopt;
}

bool Replayer::take(Step& step, Fallback fallback) {
  if (step.kind == Step::Kind::start) return false;  // urgent_step() has taken it
  if (step.kind == Step::Kind::due && !choose_due(step)) return false;
  const SteppedCluster::Node& node = cluster_.node(step.node);
  const bool needs_down = step.kind == Step::Kind::restart || step.kind == Step::Kind::wipe;
  if (step.kind != Step::Kind::clock && node.up == needs_down) return false;
  const bool open = step.kind == Step::Kind::any || step.kind == Step::Kind::any_timer;
  if (open && !choose_enabled(step)) return false;
  if (step.kind == Step::Kind::deliver) return deliver(step, fallback);
  if (step.kind == Step::Kind::timer) return fire(step, fallback);
  if (step.is_of_action()) return act(step);
  if (step.kind == Step::Kind::write && !node.writing()) return false;
  const std::optional<Time> at = moment(step, setting_.synchrony ? limits_.earliest(step) : Time{});
  if (!at || (step.is_fault() && !limits_.admit(step, *at))) return false;
  if (step.is_fault()) {
    cluster_.inject(step, *at);
  } else {
    step.cause = node.writer;
    cluster_.finish_write(step, *at);
  }
  return true;
}

bool Replayer::choose_enabled(Step& step) const {
  const SteppedCluster::Node& node = cluster_.node(step.node);
  size_t enabled = node.timers.size() + (node.writing() ? 1 : 0);
  for (NodeId from(0); from.value < cluster_.size(); ++from.value) {
    enabled += cluster_.link(from, step.node).in_flight.size();
  }
  if (step.kind == Step::Kind::any_timer) enabled = node.timers.size();
  if (enabled == 0) return false;
  size_t place = step.key % enabled;
  if (place < node.timers.size()) {
    aim_at(step, step.node, node.timers[place]);
    return true;
  }
  place -= node.timers.size();
  step.kind = Step::Kind::write;
  for (NodeId from(0); from.value < cluster_.size(); ++from.value) {
    const auto& in_flight = cluster_.link(from, step.node).in_flight;
    if (place < in_flight.size()) {
      aim_at(step, from, step.node, in_flight[place]);
      break;
    }
    place -= in_flight.size();
  }
  return true;
}

// Messages come first, then writes. A timer fires only when nothing else can happen.
bool Replayer::choose_due(Step& step) {
  if ((step.key & Step::kAbandons) != 0) abandoned_before_ = cluster_.now();
  work_ += cluster_.size() * cluster_.size() / 64;
  step.id = new_id();
  if (choose_due_message(step)) return true;
  Time first = Time::max();
  for (NodeId id(0); id.value < cluster_.size(); ++id.value) {
    const SteppedCluster::Node& node = cluster_.node(id);
    if (node.up && node.writing()) {
      step = {.kind = Step::Kind::write, .id = step.id, .node = id, .picks = step.picks};
      return true;
    }
    for (const SteppedCluster::Timer& timer : node.timers) {
      if (timer.deadline < first) aim_at(step, id, timer);
      first = std::min(first, timer.deadline);
    }
  }
  return step.kind == Step::Kind::timer;
}

bool Replayer::choose_due_message(Step& step) const {
  const NodeId stalled = step.from;
  const bool isolated = (step.key & Step::kIsolates) != 0;
  Time first = Time::max();
  for (NodeId to(0); to.value < cluster_.size(); ++to.value) {
    if (!cluster_.node(to).up || (isolated && to == stalled)) continue;
    for (NodeId from(0); from.value < cluster_.size(); ++from.value) {
      const auto& in_flight = cluster_.link(from, to).in_flight;
      const bool in_order = !rules(from, to).loses && !rules(from, to).reorders;
      const auto oldest = std::find_if(in_flight.begin(), in_flight.end(), [&](const auto& one) {
        return one.earliest >= abandoned_before_ ||
               (in_order && !rules(from, to).loses_type_of(one.payload));
      });
      if (from == stalled || oldest == in_flight.end() || oldest->earliest >= first) continue;
      first = oldest->earliest;
      aim_at(step, from, to, *oldest);
    }
  }
  return step.kind == Step::Kind::deliver;
}

// Prefers the message that the same step sent, then one with the same content.
bool Replayer::deliver(Step& step, Fallback fallback) {
  constexpr int kExact = 4;
  const auto& in_flight = cluster_.link(step.from, step.node).in_flight;
  const LinkRules& link = rules(step.from, step.node);
  size_t reachable = in_flight.size(), place = 0;
  if (!link.loses && !link.reorders) {  // only a copy, or what met a crash, may be passed over
    const uint32_t life = cluster_.node(step.node).starts;
    const auto due = std::find_if(in_flight.begin(), in_flight.end(), [&](const auto& one) {
      return !one.is_optional() && (setting_.synchrony || one.life == life) &&
             !link.loses_type_of(one.payload);
    });
    if (due != in_flight.end()) reachable = static_cast<size_t>(due - in_flight.begin()) + 1;
  }
  int best = 0;
  for (size_t i = reachable; i-- > 0 && best < kExact;) {
    const SteppedCluster::Message& message = in_flight[i];
    if (message.payload.type() != step.type || message.channel != step.channel) continue;
    const int score =
        1 + (message.cause == step.cause ? 2 : 0) + (message.payload.hash() == step.key ? 1 : 0);
    if (score > best || (score == best && fallback == Fallback::oldest)) {
      best = score;
      place = i;
    }
  }
  if (best == kExact) place = first_of_equals(in_flight, place, step.duplicates);
  if (best < kExact) work_ += reachable / 64;
  if (best < (fallback == Fallback::none ? 2 : 1)) return false;
  const SteppedCluster::Message* own = cluster_.waiting_message(step.node);
  if (own != nullptr && own->event < in_flight[place].event &&
      !rules(step.node, step.node).waits_for_younger)
    return false;
  const std::optional<Time> at = moment(step, in_flight[place].earliest);
  const Time expiry = in_flight[place].earliest + cluster_.link(step.from, step.node).slack;
  if (!at || (setting_.synchrony && *at >= expiry)) return false;
  step.cause = in_flight[place].cause;
  step.key = in_flight[place].payload.hash();
  if (!link.reorders) cluster_.lose(step.from, step.node, std::exchange(place, 0));
  cluster_.deliver(step, *at, place);
  return true;
}

// An edit may have moved the step to a node that its entry does not name.
bool Replayer::act(const Step& step) {
  const StorySpec& story = *setting_.spec.story;
  const StoryEntry& entry = story.entries[step.key];
  if (entry.intervention.example) return fire_early(step, *entry.intervention.example);
  const Group& group = groups()[groups().size() - 1];
  NodeId performer(size() - 1);
  if (entry.performer == Performer::subject) performer = group.outside(entry.call.subject);
  if (entry.performer == Performer::client)
    performer = group.outside(NodeId(story.first_client + entry.client.value_or(0)));
  const bool begins = step.kind == Step::Kind::action;
  if (step.node != performer || (!begins && cluster_.node(step.node).action != step.cause))
    return false;
  const std::optional<Time> at = moment(step, Time{});
  if (!at || (begins && !limits_.admit_action(step))) return false;
  cluster_.act(step, *at);
  return true;
}

bool Replayer::fire_early(const Step& step, const Intervention& change) {
  const std::vector<SteppedCluster::Timer>& timers = cluster_.node(step.node).timers;
  std::optional<size_t> first;
  for (size_t i = 0; i < timers.size(); ++i) {
    if (timers[i].name != step.timer || change.number.value_or(timers[i].key) != timers[i].key)
      continue;
    if (!first || timers[i].deadline < timers[*first].deadline) first = i;
  }
  if (!first || step.node != change.node) return false;
  const std::optional<Time> at = moment(step, Time{});
  if (!at || *at >= timers[*first].deadline || !limits_.admit_action(step)) return false;
  cluster_.fire(step, *at, *first);
  return true;
}

bool Replayer::fire(Step& step, Fallback fallback) {
  const std::vector<SteppedCluster::Timer>& timers = cluster_.node(step.node).timers;
  std::optional<size_t> place;
  for (size_t i = 0; i < timers.size(); ++i) {
    if (timers[i].name != step.timer || timers[i].channel != step.channel) continue;
    if (timers[i].key == step.key || (!place && fallback != Fallback::none)) place = i;
  }
  if (!place) return false;
  const SteppedCluster::Timer& timer = timers[*place];
  const SteppedCluster::Message* own = cluster_.waiting_message(step.node);
  if (own != nullptr && timer.deadline >= own->earliest + rules(step.node, step.node).longest)
    return false;
  std::optional<Time> at;
  if (timer.latest == Time::max()) {
    at = moment(step, timer.deadline);
  } else {
    const SteppedCluster::Timer* first = cluster_.first_urgent_timer().first;
    at = timer.exact ? timer.deadline
                     : std::max(timer.deadline, cluster_.now() + std::min(gap_, nanoseconds(1)));
    blocked_ = *at <= setting_.horizon && ((&timer != first && first->latest <= *at) ||
                                           cluster_.first_deadline().latest <= *at);
    if (blocked_ || !(timer.exact || limits_.admit_clocks(*at))) return false;
  }
  if (!at || *at > setting_.horizon) return false;
  step.key = timer.key;
  cluster_.fire(step, *at, *place);
  return true;
}

}  // namespace ordain::stepwise
