#include "tools/api/inspect.h"

#include "sim/base/text.h"
#include "sim/core/group_names.h"
#include "sim/explore/campaign/execute.h"
#include "sim/platform/run_ahead.h"
#include "sim/story/story.h"
#include "sim/world/program_timers.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

// Whether the node's own code ran, or its memory was lost.
bool is_step(const TraceEvent& event, const Scenario& scenario) {
  if (is_story_event(event)) {
    const StoryEntry& entry = scenario.story->entries.at(event.a);
    const auto& change = entry.intervention.example;
    const bool fires = change && change->kind == Intervention::Kind::fire;
    return entry.kind == StoryEntry::Kind::action ||
           (fires && scenario.nodes.subject() == TestSubject::workload);
  }
  return event.kind == EventKind::start || event.kind == EventKind::deliver ||
         event.kind == EventKind::timer || event.kind == EventKind::crash;
}

// A run whose steps are counted: 0 is the start of all nodes.
class Walk {
 public:
  Walk(const PreparedRun& prepared, const Control& control)
      : run_(prepared.spec, prepared.scenario.seed, {true}), control_(control) {}

  bool step() {
    if (ended_) return false;
    if (++steps_ % 4096 == 0 && platform::asks_to_stop(control_.stop)) throw Interrupted{};
    run_.world().trace().forget_events();
    ended_ = !run_.step();
    return true;
  }
  uint64_t steps() const { return steps_; }
  const std::vector<TraceEvent>& events() { return run_.world().trace().events(); }
  const Run& run() const { return run_; }

 private:
  Run run_;
  const Control& control_;
  uint64_t steps_ = 0;
  bool ended_ = false;
};

struct HandlerSteps {
  uint64_t first = 0, last = 0, count = 0;
};

bool is_within_handler(const World& world, NodeId node) {
  const ProgramTimers* program = ProgramTimers::of(world.table(node));
  return program != nullptr && world.is_up(node) && program->is_in_handler(world.slot(node));
}

// Finds the node's last step up to the event that was asked for.
HandlerSteps find_step(const PreparedRun& prepared, std::optional<uint64_t> at,
                       const Control& control, NodeState& out, Conclusion* whole) {
  constexpr uint64_t kMostHandlerSteps = 32;
  HandlerSteps found;
  uint64_t steps = 0;
  const uint64_t last = at.value_or(~uint64_t{0});
  bool is_beyond = false, continues = false;
  RunWatch watch;
  watch.stop = [&] { return is_beyond || control.stopped(); };
  watch.before_step = [&](const World& world) {
    ++steps;
    continues = is_within_handler(world, out.node);
  };
  watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
    is_beyond = event.number > last;
    if (is_beyond) return;
    if (event.node == out.node && is_step(event, prepared.scenario)) {
      if (!continues || event.kind == EventKind::crash || ++found.count == kMostHandlerSteps)
        found = {steps};
      found.last = steps;
    }
    out.event = event.number;
    out.time = event.time;
  };
  RunSummary summary;
  try {
    summary = execute(prepared.scenario, prepared.spec, watch).summary;
  } catch (const Interrupted&) {
    if (!is_beyond) throw;
  }
  if (is_beyond) return found;
  if (whole != nullptr && !at) *whole = conclude(prepared.scenario, summary);
  if (at && out.event < last) {
    throw InputError("--at", Problem{"", "the run has no event " + std::to_string(last),
                                     "its events are 0 to " + std::to_string(out.event), ""});
  }
  const auto& violations = summary.violations;
  if (!violations.empty()) out.violation = violations.front();
  return found;
}

std::string json_of(const World& world, NodeId node, JsonUse use = JsonUse::data) {
  const GroupNames inside(world.groups(), world.groups().of(node), use);
  std::string out;
  JsonWriter writer(out, &inside);
  world.table(node).write_json(world.slot(node), writer);
  return out;
}

}  // namespace

NodeId parse_node(const std::string& option, const std::string& text, const Groups& nodes) {
  if (const std::optional<NodeId> node = nodes.find(text)) return *node;
  throw InputError(option,
                   Problem{"", "there is no node \"" + text + "\"", allowed_nodes(nodes), ""});
}

NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event, const Control& control) {
  return inspect(prepared, node, event, control, nullptr);
}

NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event, const Control& control, Conclusion* whole,
                  std::shared_ptr<const FileImage>* folder_before, bool spans_handler) {
  NodeState state;
  const Names names(make_cast(prepared.spec));
  state.node = parse_node("--state", node, names.groups());
  const HandlerSteps found = find_step(prepared, event, control, state, whole);
  const uint64_t step = spans_handler && found.first > 0 ? found.first : found.last;

  const platform::RunAheadScope scope;
  Walk walk(prepared, control);
  while (walk.steps() + 1 < step) walk.step();
  const World& world = walk.run().world();
  const auto folder = [&] {
    return world.table(state.node).program_folder(world.slot(state.node));
  };
  const uint64_t crashes = platform::handler_crashes();
  if (step > 0) {
    if (folder_before != nullptr) *folder_before = folder();
    state.named_before = json_of(walk.run().world(), state.node, JsonUse::text);
    state.before = json_of(walk.run().world(), state.node);
    walk.step();
  }
  do {
    for (const TraceEvent& own : walk.events()) {
      if (own.node == state.node && own.number <= state.event) state.step.push_back(own);
    }
  } while (walk.steps() < found.last && walk.step());
  state.now = json_of(world, state.node);
  state.up = world.is_up(state.node);
  state.folder = folder();
  state.named_now = json_of(walk.run().world(), state.node, JsonUse::text);
  if (!state.up && platform::handler_crashes() != crashes) {  // only a placeholder is left
    state.now = std::exchange(state.before, "");
    state.named_now = std::exchange(state.named_before, "");
  }
  return state;
}

uint64_t last_event_until(const PreparedRun& prepared, Time time, const Control& control) {
  const int64_t precision = time.ns % milliseconds(1).ns == 0 ? milliseconds(1).ns : 1;
  uint64_t last = 0;
  Time end{};
  bool is_beyond = false;
  RunWatch watch;
  watch.stop = [&] { return is_beyond || control.stopped(); };
  watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
    end = event.time;
    is_beyond = event.time.ns / precision > time.ns / precision;
    if (!is_beyond) last = event.number;
  };
  try {
    execute(prepared.scenario, prepared.spec, watch);
  } catch (const Interrupted&) {
    if (!is_beyond) throw;
  }
  if (end >= time) return last;
  throw InputError("--at", Problem{"", "the run's last event is at " + format_seconds(end.ns), "",
                                   "choose an earlier time, or leave out --at"});
}

}  // namespace ordain::api
