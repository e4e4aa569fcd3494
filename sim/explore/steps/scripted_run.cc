#include "sim/explore/steps/scripted_run.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/group_names.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/run/export/value_text.h"
#include "sim/run/run.h"

namespace ordain::stepwise {
namespace {

PreparedRun prepare_for_script(const Registry& registry, const Scenario& scenario) {
  constexpr uint32_t kMostNodes = 100;  // each step searches all links
  const auto reject = [&](const char* place, const std::string& why) {
    throw InputError(scenario.source, Problem{place, why, "", "use a scenario's faults instead"});
  };
  uint32_t nodes = 0;
  for (const ScenarioGroup& group : scenario.groups) {
    nodes += group.plan.servers + group.plan.clients;
    if (registry.find(group.protocol)->runs_programs) {
      reject("/protocol", "a script cannot run programs");
    }
  }
  if (nodes > kMostNodes) {
    reject("/nodes", "a script can have at most " + std::to_string(kMostNodes) + " nodes");
  }
  Scenario plain = scenario;
  for (const char* key : {"swarm", "max_down", "limits"}) plain.tree.erase(key);
  Recording start;
  start.clocks = scenario.clocks.nodes;
  return prepare_run(quiet_scenario(plain, start, false, registry), registry);
}

Digest128 digest_of_node(const NodeTable& table, uint32_t slot) {
  Encoder out;
  table.encode(slot, out);
  return digest_bytes(out.data(), out.size());
}

}  // namespace

ScriptedRun::ScriptedRun(const Registry& registry, const Scenario& scenario, ScriptLine line)
    : line_(line),
      registry_(registry),
      quiet_(prepare_for_script(registry, scenario)),
      cluster_(quiet_.spec),
      monitor_(quiet_.spec, Run(quiet_.spec, scenario.seed).world()) {
  network_.reset(cluster_.size(), quiet_.spec.network);
  cluster_.start(Step{}, &timetable_);
  observe();
}

const SteppedCluster::Message& ScriptedRun::message_of(const Event& event) const {
  return cluster_.link(event.from, event.node).in_flight[event.place];
}

const SteppedCluster::Timer& ScriptedRun::timer_of(const Event& event) const {
  return cluster_.node(event.node).timers[event.place];
}

std::string_view ScriptedRun::timer_name(const Event& timer) const {
  return cluster_.view(timer.node).table->timer_name(timer_of(timer).name);
}

Time ScriptedRun::earliest(const Event& event) const {
  return event.from.valid() ? message_of(event).earliest : timer_of(event).deadline;
}

Time ScriptedRun::moment(Time not_before) const {
  const Time at = std::max(cluster_.now() + microseconds(1), not_before);
  if (at >= Time{} + kMaxDuration) {
    refuse("the script would exceed " + format_duration(kMaxDuration) + " of simulated time");
  }
  return at;
}

std::optional<ScriptedRun::Event> ScriptedRun::work_due(Time at) const {
  const auto [timer, node] = cluster_.first_urgent_timer();
  if (timer == nullptr || timer->latest > at) return std::nullopt;
  return Event{node, kNoNode, static_cast<size_t>(timer - cluster_.node(node).timers.data())};
}

Step ScriptedRun::make_step(Step::Kind kind, NodeId node, const StepPicks& more) const {
  StepPicks picks;
  for (const NodeId id : cluster_.groups().whole_hosts({node})) {
    const uint32_t offset = id.value - node.value;
    if (held_.contains(id)) {
      picks.push_back({Stream::disk, static_cast<uint8_t>(DiskAspect::latency), offset, 0, 1});
      picks.push_back(
          {Stream::disk, static_cast<uint8_t>(DiskAspect::lost), offset, 0, StepPick::kGreatest});
    }
    if (!chosen_.contains(id)) continue;
    for (const auto& [pick, value] : chosen_.at(id)) {
      picks.push_back({Stream::node, pick, offset, 0, value});
    }
  }
  picks.insert(picks.end(), more.begin(), more.end());  // of equal picks, the last one counts
  return {.kind = kind, .node = node, .picks = std::make_shared<const StepPicks>(std::move(picks))};
}

void ScriptedRun::end_work(const Event& timer) {
  cluster_.fire(make_step(Step::Kind::timer, timer.node), earliest(timer), timer.place);
  observe();
}

bool ScriptedRun::take(const Event& event, bool duplicates, const StepPicks& picks) {
  const bool is_message = event.from.valid();
  if (is_message && event.place > 0 && network_.link(event.from, event.node).fifo) {
    refuse("the link is FIFO: deliver or drop its older messages first", event.node);
  }
  if (duplicates && message_of(event).copy) fail("a message can be duplicated only once");
  const Time at = moment(earliest(event));
  if (const std::optional<Event> work = work_due(at)) {
    end_work(*work);
    return !is_message && work->node == event.node && work->place == event.place;
  }
  Step step = make_step(is_message ? Step::Kind::deliver : Step::Kind::timer, event.node, picks);
  step.from = event.from;
  step.duplicates = duplicates;
  is_message ? cluster_.deliver(step, at, event.place) : cluster_.fire(step, at, event.place);
  observe();
  return true;
}

void ScriptedRun::take(Step::Kind kind, NodeId node, const StepPicks& picks) {
  while (const std::optional<Event> work = work_due(moment({}))) end_work(*work);
  const Step step = make_step(kind, node, picks);
  step.is_fault() ? cluster_.inject(step, moment({})) : cluster_.finish_write(step, moment({}));
  std::erase_if(held_, [&](NodeId id) { return !cluster_.node(id).up; });
  observe();
}

std::optional<ScriptedRun::Event> ScriptedRun::next_message(
    const std::vector<NodeId>& nodes) const {
  std::optional<Event> first;
  for (const NodeId to : nodes) {
    for (const NodeId from : nodes) {
      if (cluster_.link(from, to).in_flight.empty()) continue;
      const Event oldest{to, from, 0};
      if (!first || earliest(oldest) < earliest(*first)) first = oldest;
    }
  }
  return first;
}

std::optional<ScriptedRun::Event> ScriptedRun::next_timer(const std::vector<NodeId>& nodes,
                                                          bool only_work) const {
  std::optional<Event> first;
  for (const NodeId node : nodes) {
    for (Event timer{node, kNoNode, 0}; timer.place < cluster_.node(node).timers.size();
         ++timer.place) {
      if (only_work && !timer_of(timer).exact) continue;
      if (!cluster_.groups().is_server(node) && timer_name(timer) == kOperationTimer) continue;
      if (!first || earliest(timer) < earliest(*first)) first = timer;
    }
  }
  return first;
}

// Messages precede timers, because all nodes pick the same timeouts and would always collide. Only
// a long exchange of messages is interrupted by a timer that is due.
void ScriptedRun::run(const std::vector<NodeId>& nodes, const std::function<bool()>& done) {
  constexpr size_t kMostSteps = 10'000, kMessagesPerLink = 4;
  const ScriptLine line = line_;
  for (size_t steps = 0, streak = 0; !(done && done()); ++steps) {
    line_ = line;  // `done` may have called the script
    const std::optional<Event> message = next_message(nodes), timer = next_timer(nodes, !done);
    if (!message && !timer && !done) return;
    if (steps == kMostSteps || (!message && !timer)) {
      refuse((done ? "the condition is still false after " : "the nodes are still busy after ") +
             std::to_string(steps) + " steps");
    }
    const bool starves = ++streak > kMessagesPerLink * nodes.size() * nodes.size();
    if (timer && (!message || (starves && earliest(*timer) <= cluster_.now()))) {
      streak = 0;
      take(*timer);
    } else if (message) {
      cluster_.node(message->node).up ? static_cast<void>(take(*message)) : drop(*message);
    }
  }
}

void ScriptedRun::observe() {
  Observations& seen = cluster_.observations();
  history_.insert(history_.end(), seen.operations.begin(), seen.operations.end());
  for (const NodeFailure& failure : seen.failures) monitor_.broken(failure);
  monitor_.observe(seen);
  if (monitor_.reads_states()) {
    monitor_.check_states(cluster_.views(), cluster_.events(), cluster_.now());
  }
  require_no_violation();
}

void ScriptedRun::require_no_violation() const {
  if (violations().empty()) return;
  fail(violations().front().property + " is violated: " + violations().front().reason);
}

Scenario ScriptedRun::timed() {
  while (const std::optional<Event> work = work_due(cluster_.now())) {
    if (!violations().empty()) break;
    end_work(*work);
  }
  Timetable closed = timetable_;
  const Time now = cluster_.now();
  cluster_.close_timetable(std::max(now, Time{} + milliseconds(1)));  // the shortest duration
  std::swap(closed, timetable_);
  Scenario out = read_scenario(timed_scenario(quiet_.scenario, closed, quiet_.spec),
                               quiet_.scenario.source, registry_);
  Run again(prepare_run(out, registry_).spec, out.seed, {.stop_at_violation = false});
  World& world = again.world();
  while (world.step(now)) world.observations().clear();
  for (NodeId id(0); id.value < cluster_.size(); ++id.value) {
    const InspectedNode node = cluster_.view(id);
    if (digest_of_node(*node.table, node.slot) != digest_of_node(world.table(id), world.slot(id))) {
      fail("a replay of these steps leaves " + name(id) +
           " in another state; check the protocol's determinism with `run --verify`");
    }
  }
  return out;
}

void ScriptedRun::list_pending(NodeId node, std::vector<std::string>& lines) const {
  constexpr size_t kWidth = 74;
  const SteppedCluster::Node& state = cluster_.node(node);
  if (!state.up) lines.push_back("restart " + name(node));
  if (state.writing()) lines.push_back("sync " + name(node));
  std::vector<std::string> timers;
  for (Event timer{node, kNoNode, 0}; timer.place < state.timers.size(); ++timer.place) {
    const uint64_t key = timer_of(timer).key;
    timers.push_back(std::string(timer_name(timer)) +
                     (key == 0 ? "" : " (key " + std::to_string(key) + ")"));
  }
  if (!timers.empty()) lines.push_back("fire " + name(node) + ": " + join(timers, ", "));
  for (NodeId from(0); from.value < cluster_.size(); ++from.value) {
    for (const SteppedCluster::Message& message : cluster_.link(from, node).in_flight) {
      const GroupNames names(cluster_.groups(), message.channel);
      const ValueTree fields = ValueTree::of(message.payload, &names);
      lines.push_back(shortened((state.up ? "deliver " : "drop ") + name(from) + " -> " +
                                    name(node) + ": " + std::string(message.payload.name()) + " " +
                                    print_fields(fields.root(), kWidth),
                                kWidth));
    }
  }
}

void ScriptedRun::refuse(const std::string& text, NodeId first) const {
  constexpr size_t kMostLines = 30;
  std::vector<std::string> lines;
  if (first.valid()) list_pending(first, lines);
  for (NodeId id(0); id.value < cluster_.size(); ++id.value) {
    if (id != first) list_pending(id, lines);
  }
  if (lines.empty()) fail(text + "\nNo message, timer or write is pending.");
  if (const size_t all = lines.size(); all > kMostLines) {
    lines.resize(kMostLines);
    lines.push_back("and " + std::to_string(all - kMostLines) + " more");
  }
  fail(text + "\nThese steps are possible:\n  " + join(lines, "\n  "));
}

}  // namespace ordain::stepwise
