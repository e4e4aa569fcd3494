#include "sim/explore/steps/recording.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <tuple>

#include "sim/explore/counterexample/late_timers.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/run.h"
#include "sim/world/lies.h"

namespace ordain::stepwise {
namespace {

// Returns the kind of step that the event begins, if any. `first`: the world's step began with it.
std::optional<Step::Kind> step_begun_by(const TraceEvent& event, bool first) {
  switch (event.kind) {
    case EventKind::deliver:
      return Step::Kind::deliver;
    case EventKind::timer:
      return Step::Kind::timer;
    case EventKind::durable:
      return first ? std::optional(Step::Kind::write) : std::nullopt;
    case EventKind::crash:
      return Step::Kind::crash;
    case EventKind::start:
      return Step::Kind::restart;
    case EventKind::disk_fault:
      return event.b == 1 ? std::optional(Step::Kind::wipe) : std::nullopt;
    case EventKind::clock:
      return Step::Kind::clock;
    default:
      return std::nullopt;
  }
}

std::shared_ptr<const ChosenLie> chosen_lie(const StruckFault& fault) {
  const MessageFault* messages = message_fault(fault.action);
  return messages != nullptr ? messages->lie : nullptr;
}

class StepRecorder {
 public:
  StepRecorder(const RunSpec& spec, uint64_t seed, uint64_t most)
      : spec_(spec),
        most_(most),
        run_(spec, seed, {.record_trace = true, .choices = most > 0 ? &choices_ : nullptr}),
        latest_(run_.world().size()),
        writer_(run_.world().size()),
        clocks_(run_.world().size()),
        own_(run_.world().size()) {}

  Recording record(Until until) {
    take_start();
    World& world = run_.world();
    for (bool more = true; more;) {
      if (run_.core().empty()) out_.before_healing = out_.steps.size();
      world.trace().forget_events();
      choices_.clear();
      more = run_.step();
      if (until == Until::healing && !run_.core().empty()) break;
      take_events();
    }
    if (run_.core().empty()) out_.before_healing = out_.steps.size();
    for (NodeId node(0); node.value < world.size(); ++node.value) {
      if (world.is_faulty(node)) out_.byzantine.push_back(node);
      for (const OwnMessage& message : own_[node.value]) note_wait(message, world.now());
    }
    for (const StruckFault& fault : world.struck()) {
      if (chosen_lie(fault) && fault.messages > 0) out_.lies.push_back(fault.action);
    }
    if (out_.count > most_) out_.steps.clear();
    if (spec_.story && !out_.steps.empty()) number_actions();
    for (Step& step : out_.steps) {
      StepPicks& picks = picks_[step.id];
      std::erase_if(picks, [](const StepPick& pick) { return pick.value == 0; });
      if (!picks.empty()) step.picks = std::make_shared<const StepPicks>(std::move(picks));
    }
    return std::move(out_);
  }

 private:
  using Link = std::pair<NodeId, NodeId>;
  struct Sent {
    uint32_t by = 0;
    uint32_t delivered = 0;  // the step; 0: not yet
    Time at{};
    Payload payload{};  // of a Byzantine server, with the lies so far
    ChosenLies lies{};
  };

  struct OwnMessage {
    uint32_t by = 0;
    size_t pick = 0;     // its place among the picks of that step
    uint64_t begun = 0;  // the steps before it
    Time at{};
  };

  void take_start() {
    out_.steps.emplace_back();
    picks_.emplace_back();
    for (const TraceEvent& event : run_.world().trace().events()) {
      if (event.kind == EventKind::clock && (event.a != 0 || event.b != 0)) {
        const ClockSetting& clock = out_.clocks.emplace_back(ClockSetting{
            event.node, {static_cast<int64_t>(event.a)}, static_cast<int64_t>(event.b)});
        clocks_[event.node.value] = Clock(clock.skew, clock.drift_ppm);
      }
      take_own_send(event);
      take_effect(event);
    }
    take_choices();
  }

  void take_events() {
    const std::vector<TraceEvent>& events = run_.world().trace().events();
    const TraceEvent* previous = nullptr;  // that has begun a step
    for (const TraceEvent& event : events) {
      const std::optional<Step::Kind> kind = step_begun_by(event, &event == events.data());
      if (kind == Step::Kind::deliver && event.peer == event.node && !has_waited(event)) continue;
      const bool counts = kind || (&event == events.data() && is_story_event(event));
      const bool repeats = kind && is_same_fault(std::exchange(previous, &event), event);
      out_.count += counts ? 1 : 0;
      begun_ += counts && !repeats ? 1 : 0;
      if (kind == Step::Kind::timer) note_passing_timer(event);
      if (kind == Step::Kind::crash) {
        for (const OwnMessage& lost : std::exchange(own_[event.node.value], {}))
          note_wait(lost, event.time);
      }
      if (spec_.story && out_.count <= most_) take_hook_call(event);
      take_own_send(event);
      if (out_.count > most_) continue;
      if (repeats) {
        latest_[event.node.value] = out_.steps.back().id;
      } else {
        kind ? add_step(*kind, event) : take_effect(event);
      }
      if (spec_.story) take_fired_timer(event);
    }
    if (out_.count <= most_) take_choices();
  }

  // A fault has an event for each node of a machine, and is one step.
  bool is_same_fault(const TraceEvent* previous, const TraceEvent& event) const {
    const Groups& groups = run_.world().groups();
    return previous != nullptr && previous->kind == event.kind && previous->node < event.node &&
           groups.first_on_host(previous->node) == groups.first_on_host(event.node);
  }

  void take_own_send(const TraceEvent& event) {
    if (event.kind != EventKind::send || event.peer != event.node) return;
    const uint32_t by = latest_[event.node.value];
    own_[event.node.value].push_back({by, picks_[by].size(), begun_, event.time});
    if (out_.count <= most_)
      next_pick(picks_[by], own_message_site(event.node), out_.steps[by].node);
  }

  // Returns whether the delivery of a node's message to itself is a step.
  bool has_waited(const TraceEvent& event) {
    std::deque<OwnMessage>& pending = own_[event.node.value];
    if (pending.empty()) return false;  // older engines deliver what a crash should have discarded
    const OwnMessage message = pending.front();
    pending.pop_front();
    sent_[{{event.node, event.node}, event.a}] = {message.by, 0, event.time};
    return note_wait(message, event.time);
  }

  // Returns whether the message, which has not arrived before `now`, needs a step of its own.
  bool note_wait(const OwnMessage& message, Time now) {
    if (message.begun == begun_ && message.at == now) return false;
    if (out_.count <= most_) picks_[message.by][message.pick].value = 1;
    return true;
  }

  void note_passing_timer(const TraceEvent& event) {
    const std::deque<OwnMessage>& pending = own_[event.node.value];
    if (pending.empty()) return;
    out_.longest_wait =
        std::max(out_.longest_wait, event.time - pending.front().at + kNegligibleDelay);
  }

  void take_hook_call(const TraceEvent& event) {
    const std::vector<StoryProgress::HookCall>& calls = run_.world().story()->hook_calls;
    if (hook_calls_ == calls.size() || calls[hook_calls_].event != event.number) return;
    const StoryProgress::HookCall& hook = calls[hook_calls_++];
    add_step(hook.call ? Step::Kind::action : Step::Kind::action_timeout, event);
    ++begun_;
    Step& step = out_.steps.back();
    if (hook.call) {
      latest_action_[hook.node] = step.id;
      actions_[hook.entry].emplace(step.id, hook);
    }
    step.cause = latest_action_[hook.node];
  }

  // A timer that a "fire" entry lets expire early is that entry's action.
  void take_fired_timer(const TraceEvent& event) {
    if (is_story_event(event)) {
      const auto& change = run_.world().story()->entries[event.a].intervention.part;
      if (change && change->kind == Intervention::Kind::fire)
        fired_[{event.time, change->node, change->timer}] = static_cast<uint32_t>(event.a);
    }
    if (event.kind != EventKind::timer || fired_.empty()) return;
    const std::string timer(run_.world().table(event.node).timer_name(event.detail));
    const auto entry = fired_.extract({event.time, event.node, timer});
    if (entry.empty()) return;
    out_.steps.back().kind = Step::Kind::action;
    actions_[entry.mapped()][out_.steps.back().id] = {event.number, entry.mapped(), event.node};
  }

  void number_actions() {
    for (uint32_t i = 0; i < spec_.story->entries.size(); ++i) {
      const StoryEntry& entry = spec_.story->entries[i];
      const bool stands_alone = !entry.subject && entry.subjects.refs.empty();
      if (entry.kind == StoryEntry::Kind::action && stands_alone && actions_[i].empty())
        out_.actions.push_back({.entry = i});
      for (const auto& [step, hook] : actions_[i]) {
        out_.steps[step].key = out_.actions.size();
        out_.actions.push_back(hook);
      }
    }
    for (Step& step : out_.steps) {
      if (step.kind == Step::Kind::action_timeout) step.key = out_.steps[step.cause].key;
    }
  }

  void add_step(Step::Kind kind, const TraceEvent& event) {
    Step step{.kind = kind,
              .channel = event.channel,
              .id = static_cast<uint32_t>(out_.steps.size()),
              .node = event.node,
              .at = event.time};
    if (kind == Step::Kind::deliver) describe_delivery(event, step);
    if (kind == Step::Kind::clock) describe_clock(event, step);
    if (kind == Step::Kind::write) {
      step.cause = writer_[event.node.value];
      out_.longest_write = std::max(out_.longest_write, step.at - out_.steps[step.cause].at);
    }
    const bool by_rule = event.note && run_.core().empty();  // healing stops nodes too
    if (kind == Step::Kind::crash && by_rule) step.awaits = trigger_of_latest_fault();
    if (kind == Step::Kind::timer) {
      step.timer = event.detail;
      step.key = event.a;
    }
    latest_[event.node.value] = step.id;
    out_.steps.push_back(std::move(step));
    picks_.emplace_back();
  }

  void describe_delivery(const TraceEvent& event, Step& step) {
    const Link link{event.peer, event.node};
    Sent& sent = sent_[{link, event.a}];
    if (sent.delivered != 0) out_.steps[sent.delivered].duplicates = true;
    sent.delivered = step.id;
    uint64_t& newest = newest_[link];
    if (event.a < newest) out_.overtook.insert(link);
    newest = std::max(newest, event.a);
    const std::deque<OwnMessage>& own = own_[event.node.value];
    if (event.peer != event.node && !own.empty() && own.front().by <= sent.by)
      out_.overtook.insert({event.node, event.node});
    out_.longest_delay = std::max(out_.longest_delay, event.time - sent.at);
    step.cause = sent.by;
    step.from = event.peer;
    step.type = event.payload.type();
    step.key = event.payload.hash();
    if (!sent.lies.changes.empty()) step.lies = std::make_shared<const ChosenLies>(sent.lies);
  }

  // The event does not name its fault, so this looks for one that makes the same message.
  void take_chosen_lie(const TraceEvent& event) {
    const World& world = run_.world();
    Sent& sent = sent_[{{event.node, event.peer}, event.a}];
    const Payload& told = deviation_of(event)->told;
    for (const StruckFault& fault : world.struck()) {
      const std::shared_ptr<const ChosenLie> lie = chosen_lie(fault);
      if (!lie || !sent.payload ||
          try_lie(*lie, world.groups(), world, event.node, sent.payload, event.channel).told !=
              told)
        continue;
      if (sent.lies.changes.empty()) sent.lies = {event.node, event.peer, sent.by};
      sent.payload = told;
      return sent.lies.changes.push_back(lie);
    }
  }

  // The event has the new offset, so a copy of the clock gives the length of a jump.
  void describe_clock(const TraceEvent& event, Step& step) {
    Clock& clock = clocks_[event.node.value];
    step.change = static_cast<ClockChange>(event.detail);
    step.key = step.change == ClockChange::jump
                   ? event.a - static_cast<uint64_t>(clock.offset(event.time).ns)
                   : event.b;
    change_clock(clock, step, event.time);
  }

  const FactType* trigger_of_latest_fault() const {
    const uint32_t id = run_.world().struck().back().id.rule;
    const std::vector<FaultRule>& rules = is_story_rule(id) ? spec_.story->rules : spec_.faults;
    for (uint32_t i = 0; i < rules.size(); ++i) {
      const FaultRule& rule = rules[i];
      const bool struck = (rule.id == kByPlace ? i : rule.id) == id;
      if (struck && rule.trigger.kind == TriggerKind::fact) return rule.trigger.fact.type;
    }
    return nullptr;
  }

  void take_effect(const TraceEvent& event) {
    if (event.kind == EventKind::send) {
      const bool may_lie = run_.world().is_faulty(event.node);
      sent_[{{event.node, event.peer}, event.a}] = {latest_[event.node.value], 0, event.time,
                                                    may_lie ? event.payload : Payload()};
    } else if (is_deviation(event, DeviationKind::lies) && event.a != 0) {
      take_chosen_lie(event);
    } else if (event.kind == EventKind::write) {
      writer_[event.node.value] = latest_[event.node.value];
    } else if (event.kind == EventKind::drop) {
      take_drop(event, static_cast<DropCause>(event.detail));
    }
  }

  // A partition right before a crash imitates an interrupted broadcast.
  void take_drop(const TraceEvent& event, DropCause cause) {
    const Link link{event.peer, event.node};
    if (event.b == 0 && cause != DropCause::receiver_down) out_.lost.insert(link);
    if (event.b != 0 && cause == DropCause::loss)
      out_.dropped_types[link].emplace(event.payload.name());
    out_.interrupted |= cause == DropCause::sender_down || cause == DropCause::partition;
  }

  // Gives each choice to the latest step of its node. Stalls and errors become slow writes and
  // crashes, and only a node's last write can still be in progress.
  void take_choices() {
    for (auto choice = choices_.begin(); choice != choices_.end(); ++choice) {
      const Site& site = choice->site;
      const auto is = [&](DiskAspect aspect) {
        return site.stream == Stream::disk && site.aspect == static_cast<uint8_t>(aspect);
      };
      if (site.stream != Stream::node && site.stream != Stream::disk) continue;
      if (is(DiskAspect::stall) || is(DiskAspect::write_error) || is(DiskAspect::read_error)) {
        continue;
      }
      uint64_t value = choice->value;
      if (is(DiskAspect::latency)) {
        const bool last = std::none_of(choice + 1, choices_.end(), [&](const ChoiceRecord& later) {
          return std::tie(later.site.stream, later.site.aspect, later.site.a) ==
                 std::tie(site.stream, site.aspect, site.a);
        });
        value = last ? run_.world().view(kAnyGroup).writing[site.a] : 0;
      }
      const Step& step = out_.steps[latest_[site.a]];
      next_pick(picks_[step.id], site, step.node).value = value;
    }
  }

  const RunSpec& spec_;
  uint64_t most_;
  std::vector<ChoiceRecord> choices_;  // of the world's latest step
  Run run_;
  Recording out_;
  std::vector<StepPicks> picks_;           // by step
  std::vector<uint32_t> latest_, writer_;  // by node: its latest step, and the latest that wrote
  std::vector<Clock> clocks_;
  std::vector<std::deque<OwnMessage>> own_;  // by node: its messages to itself, until they arrive
  uint64_t begun_ = 0;                       // steps so far, even if they are only counted
  std::map<std::pair<Link, uint64_t>, Sent> sent_;  // by link and number
  std::map<Link, uint64_t> newest_;                 // the highest number that has arrived
  size_t hook_calls_ = 0;                           // that have their steps
  std::map<NodeId, uint32_t> latest_action_;
  std::map<std::tuple<Time, NodeId, std::string>, uint32_t> fired_;  // the entry of each such timer
  std::map<uint32_t, std::map<uint32_t, StoryProgress::HookCall>> actions_;  // by entry and step
};

}  // namespace

Recording record_steps(const RunSpec& spec, uint64_t seed, Until until, uint64_t most) {
  return StepRecorder(spec, seed, most).record(until);
}

}  // namespace ordain::stepwise
