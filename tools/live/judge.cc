#include "tools/live/judge.h"

#include <algorithm>

#include "sim/core/output.h"

namespace ordain::live {

Judge::Judge(const RunSpec& spec, const World& world, Options options)
    : groups_(world.shared_groups()), options_(std::move(options)), monitor_(spec, world) {
  reached_.resize(world.size() + size_t{1});
  trace_.set_recording(true);
}

void Judge::reached(NodeId source, Time time) {
  (source.valid() ? reached_[source.value] : reached_.back()) = time;
}

void Judge::settle() {
  const Time until = *std::min_element(reached_.begin(), reached_.end());
  while (!found_violation() && !waiting_.empty() && waiting_.begin()->first <= until) {
    TraceEvent event = std::move(waiting_.begin()->second);
    waiting_.erase(waiting_.begin());
    settled_ = std::max(settled_, event.time);
    event.time = settled_;
    take(event);
  }
  if (until != Time::max()) settled_ = std::max(settled_, until);
  for (const NodeFailure& failure : std::exchange(broken_, {}))
    monitor_.broken(failure.node, failure.what, trace_.count(), failure.time);
}

void Judge::take(const TraceEvent& event) {
  const uint64_t number = trace_.count();
  const NodeId node = event.node;
  const Time time = event.time;
  switch (event.kind) {
    case EventKind::fact:
      trace_.fact(time, node, event.channel, event.fact);
      seen_.facts.push_back(
          {event.fact, (*groups_)[event.channel].inside(node), time, number, event.channel, node});
      break;
    case EventKind::operation:
      trace_.operation(time, node, event.op);
      seen_.operations.push_back(
          {event.op, (*groups_)[event.channel].inside(node), time, number, event.channel});
      result_.count(event.op);
      if (options_.keep_history) result_.history.push_back(seen_.operations.back());
      break;
    case EventKind::start:
    case EventKind::crash:
      trace_.plain(time, event.kind, 0, node, event.a, event.b);
      seen_.lifecycle.push_back(
          {node, event.kind == EventKind::start, time, number, static_cast<uint32_t>(event.a)});
      break;
    default:
      trace_.message(time, event.kind, event.detail, event.channel, node, event.peer, event.a,
                     event.b, event.payload);
  }
  if (event.note) trace_.annotate(number, event.note);
  if (event.kind == EventKind::output) {
    const Output& made = event.payload.as<Output>();
    result_.outputs.insert_or_assign(made.name, made.contents);
  }
  monitor_.observe(seen_);
  if (event.kind == EventKind::phase) heal();
  if (options_.see) options_.see(trace_.events().back());
  trace_.forget_events();
}

// Each group's part of the core, in its numbers; parties are all in it.
void Judge::heal() {
  healed_ = true;
  for (uint16_t g = 0; g < groups_->size(); ++g) {
    const Group& group = (*groups_)[g];
    std::vector<NodeId> core;
    for (NodeId party(0); party.value < group.parties; ++party.value) core.push_back(party);
    for (const NodeId node : core_)
      if (group.has(node)) core.push_back(group.inside(node));
    monitor_.heal(g, core);
  }
}

RunResult Judge::finish() {
  monitor_.finish();
  RunResult out = std::move(result_);
  out.digest = trace_.digest();
  out.conclude(monitor_);
  out.virtual_time = settled_;
  out.events = trace_.count();
  out.core = core_;
  return out;
}

}  // namespace ordain::live
