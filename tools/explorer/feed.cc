#include "tools/explorer/feed.h"

#include "tools/explorer/answers.h"
#include "tools/explorer/cuts_in_force.h"
#include "tools/explorer/exact_numbers.h"

namespace ordain::explorer {
namespace {

constexpr Duration kWriteEvery = milliseconds(100);
constexpr uint64_t kAlikeEachSecond = 50;

std::string& next_in(std::string& list) {
  if (!list.empty()) list += ',';
  return list;
}

}  // namespace

Feed::Feed(const Scenario& scenario, const Registry& registry, const Names& names, Write write)
    : names_(names),
      narrator_(scenario, registry, names),
      truth_(registry, scenario, names),
      write_(std::move(write)) {}

// Only of what nodes do: each fault is told.
bool Feed::too_many(const TraceEvent& event) {
  if (event.time - second_ >= seconds(1)) {
    second_ = event.time;
    alike_.clear();
  }
  const bool fact = event.kind == EventKind::fact;
  if (!fact && event.kind != EventKind::operation) return false;
  return ++alike_[fact ? event.fact.type->name : enum_name(event.kind)] > kAlikeEachSecond;
}

void Feed::take(const TraceEvent& event) {
  place_states(event.time);
  if (event.kind == EventKind::operation) {
    ok_ += event.op.phase == OpPhase::ok ? 1 : 0;
    failed_ += event.op.phase == OpPhase::failed ? 1 : 0;
    indeterminate_ += event.op.phase == OpPhase::indeterminate ? 1 : 0;
  }
  truth_.take_event(event, static_cast<uint32_t>(told_));
  if (too_many(event)) return;
  TraceEvent told = event;
  told.number = told_++;
  const auto step = static_cast<uint32_t>(told_);
  write_event(told, names_, step, MessageFates::kNone, next_in(events_));
  if (std::optional<Moment> moment = narrator_.moment(told, step))
    moments_.push_back(std::move(*moment));
}

void Feed::state(NodeId node, Time time, const std::string& json) {
  waiting_.emplace(time, State{node, json});
}

void Feed::place_states(Time until) {
  while (!waiting_.empty() && waiting_.begin()->first <= until) {
    const State& state = waiting_.begin()->second;
    next_in(states_) += "{\"step\":" + std::to_string(told_) + ",\"node\":\"" +
                        names_.node(state.node) + "\",\"state\":" + state.json + "}";
    waiting_.erase(waiting_.begin());
  }
}

void Feed::links(const Network& links, uint32_t nodes) {
  next_in(cuts_) += "{\"step\":" + std::to_string(told_ + 1) + ",\"cuts\":";
  const EverybodysNames names(names_);
  JsonWriter out(cuts_, &names);
  write_cuts(links, nodes, out);
  out.key("reach");
  write_reach(links, names_.groups(), out);
  cuts_ += '}';
}

void Feed::now(Time time) {
  if (time - written_ >= kWriteEvery) finish(time);
}

void Feed::finish(Time time) {
  place_states(time);
  written_ = time;
  std::string line = "{\"time_ns\":" + std::to_string(time.ns) + ",\"ok\":" + std::to_string(ok_) +
                     ",\"failed\":" + std::to_string(failed_) +
                     ",\"indeterminate\":" + std::to_string(indeterminate_) + ",\"events\":[" +
                     std::exchange(events_, {}) + "],\"states\":[" + std::exchange(states_, {}) +
                     "],\"cuts\":[" + std::exchange(cuts_, {}) + "]";
  if (truth_.seek(static_cast<uint32_t>(told_))) truth_.write(line += ",\"truth\":");
  truth_.forget_past();
  std::string moments;
  JsonWriter out(moments);
  write_moments(names_, std::exchange(moments_, {}), out);
  line += "," + moments + "}";
  spell_out_big_numbers(line);
  write_(line + "\n");
}

}  // namespace ordain::explorer
