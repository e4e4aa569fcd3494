#include "sim/explore/exhaustive/step_graph.h"

namespace ordain {

StepGraph::StepGraph(const RunSpec& spec, uint32_t most_picks)
    : steps_(spec, most_picks), ledgers_(spec, steps_.groups()) {}

uint32_t StepGraph::unborn(NodeId node) {
  LocalState state = steps_.unborn(node);
  return number(state);
}

LocalEvent StepGraph::event_of(uint32_t state, EventCode event) const {
  using Kind = LocalEvent::Kind;
  if (is_message(event)) {
    const MessageKind& message = messages_[event];
    return {Kind::deliver, message.from, message.channel, message.payload, {}};
  }
  if (is_timer_event(event)) {
    return {Kind::timer, kNoNode, 0, {}, states_[state].timers[event - kTimerEvent]};
  }
  const Kind kind = event == kDiskEvent    ? Kind::disk
                    : event == kCrashEvent ? Kind::crash
                    : event == kStartEvent ? Kind::start
                                           : Kind::restart;
  return {kind, kNoNode, 0, {}, {}};
}

const StepGraph::Step& StepGraph::take(uint32_t state, EventCode event) {
  Step step{static_cast<uint32_t>(outcomes_.size())};
  const LocalState before = states_[state];
  steps_.each_outcome(before, event_of(state, event), [&](LocalState& after, const auto& effects) {
    Outcome outcome;
    outcome.after = number(after);
    outcome.batch = ledgers_.batch(effects.seen);
    outcome.sends = static_cast<uint32_t>(sends_.size());
    outcome.send_count = static_cast<uint32_t>(effects.sent.size());
    outcome.node = before.node.value;
    outcome.event = event;
    outcome.change = key_of(StatePart::local, outcome.after) - key_of(StatePart::local, state);
    for (const LocalEffects::Send& send : effects.sent) {
      sends_.push_back(number(before.node, send));
      outcome.change += key_of(StatePart::message, sends_.back());
    }
    if (!effects.failure.empty()) {
      outcome.failed = true;
      Violation failed{effects.failed_property, effects.failure, 0, {}, before.node};
      failed.kind = ViolationKind::node_failure;
      Report report;
      report.add(std::move(failed), effects.failure_signature);
      failures_[{state, event, step.count}] = report.violations().front();
    }
    outcomes_.push_back(outcome);
    ++step.count;
  });
  const Outcome& last = outcomes_.back();
  step.is_idle = step.count == 1 && last.after == state && last.batch == Ledgers::kNothing &&
                 last.send_count == 0 && !last.failed;
  return known_.add((uint64_t{state} << 32) | event, step);
}

uint32_t StepGraph::number(LocalState& state) {
  Encoder out;
  steps_.encode(state, out);
  const auto number = static_cast<uint32_t>(states_.size());
  const auto [at, fresh] = known_states_.emplace(digest_bytes(out.data(), out.size()), number);
  if (!fresh) return at->second;
  if (state.up) steps_.keep(state);
  SIM_ASSERT(state.timers.size() < 256);
  states_.push_back(state);
  return number;
}

uint32_t StepGraph::number(NodeId from, const LocalEffects::Send& send) {
  const MessageId id{(uint64_t{from.value} << 32) | send.to.value, send.channel,
                     send.message.hash()};
  const auto [at, fresh] = known_messages_.emplace(id, static_cast<uint32_t>(messages_.size()));
  if (fresh) messages_.push_back({from, send.to, send.channel, send.message});
  return at->second;
}

const Violation& StepGraph::violation(uint32_t state, EventCode event, uint32_t outcome) const {
  const auto found = failures_.lower_bound({state, event, outcome});
  SIM_ASSERT(found != failures_.end() && found->first[0] == state && found->first[1] == event);
  return found->second;
}

}  // namespace ordain
