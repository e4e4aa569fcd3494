#include "tools/report/pages/state_samples.h"

#include <set>

#include "sim/base/strings.h"
#include "sim/explore/record/run_record.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/run.h"
#include "sim/world/program_timers.h"
#include "tools/api/text_delta.h"

namespace ordain::report {
namespace {

constexpr size_t kMostSampledSteps = 128, kMostSampledNodes = 16, kSampleBytes = 400'000;
constexpr size_t kMostSampledProgramSteps = 64;  // each copies a process

struct SampledNode {
  NodeId id;
  std::string state{};
  bool is_stale = true;
};

// Prefers the servers of the most relevant steps.
std::vector<SampledNode> nodes_to_sample(const Groups& groups, const NumberedSteps& steps) {
  std::set<NodeId> chosen;
  const auto choose = [&](NodeId node) {
    if (chosen.size() < kMostSampledNodes && groups.is_server(node)) chosen.insert(node);
  };
  for (const size_t i : by_relevance(steps.ratings())) {
    if (const std::optional<NodeId> node = groups.find(steps.steps[i].node)) choose(*node);
  }
  for (const NodeId node : groups.servers()) choose(node);
  std::vector<SampledNode> out;
  out.reserve(chosen.size());
  for (const NodeId node : chosen) out.push_back({node});
  return out;
}

// Returns the most important event first.
std::vector<uint64_t> events_to_sample(const RunRecord& record, const NumberedSteps& steps) {
  std::vector<uint64_t> out{record.violation ? record.violation->event : record.end.event};
  if (!steps.steps.empty()) out.push_back(steps.steps.back().event);
  for (const KeyCause& cause : steps.causes) out.push_back(cause.event);
  for (const KeyEvent& event : record.key_events()) out.push_back(event.at.event);
  for (const size_t i : by_relevance(steps.ratings())) out.push_back(steps.steps[i].event);
  return out;
}

void write_changed_states(const World& world, std::vector<SampledNode>& nodes, JsonWriter& out) {
  out.begin_array();
  for (size_t i = 0; i < nodes.size(); ++i) {
    SampledNode& node = nodes[i];
    if (!node.is_stale) continue;
    const GroupNames names(world.groups(), world.groups().of(node.id), JsonUse::short_text);
    std::string state;
    JsonWriter writer(state, &names);
    world.table(node.id).write_json(world.slot(node.id), writer);
    state = state.size() > kSampleBytes / 2 ? "null" : replace_all(state, kLabelMark, "");
    out.begin_array();
    out.unsigned_integer(i);
    out.boolean(world.is_up(node.id));
    write_delta(node.state, state, out);
    out.end_array();
    node = {node.id, std::move(state), false};
  }
  out.end_array();
}

// Takes a sample at the start, and after each step that has one of the events.
void write_samples(const PreparedRun& prepared, std::vector<SampledNode> nodes,
                   const std::set<uint64_t>& events, const api::Control& control, JsonWriter& out) {
  if (prepared.scenario.nodes.subject() != TestSubject::protocol) out.field("of_programs", true);
  out.key("nodes");
  out.begin_array();
  for (const SampledNode& node : nodes) out.string(prepared.scenario.nodes.name(node.id));
  out.end_array();
  out.key("samples");
  out.begin_array();
  Run run(prepared.spec, prepared.scenario.seed, {.record_trace = true});
  Trace& trace = run.world().trace();
  uint64_t first = 0;
  for (bool goes_on = true;; goes_on = run.step()) {
    if (platform::asks_to_stop(control.stop)) throw Interrupted{};
    for (const TraceEvent& event : trace.events()) {
      for (SampledNode& node : nodes) node.is_stale |= node.id == event.node;
    }
    trace.forget_events();
    const auto wanted = events.lower_bound(first);
    if (wanted == events.end()) break;
    if (first == 0 || *wanted < trace.count() || !goes_on) {
      out.begin_object();
      out.field("at", std::pair(first, run.world().now()));
      out.field("next", trace.count());
      out.key("changes");
      write_changed_states(run.world(), nodes, out);
      out.end_object();
    }
    if (!goes_on) break;
    first = trace.count();
  }
  out.end_array();
}

}  // namespace

bool shows_variables(const PreparedRun& prepared) {
  constexpr Time kAfterStart{milliseconds(50).ns};
  Run run(prepared.spec, prepared.scenario.seed, {});
  const World& world = run.world();
  while (world.now() < kAfterStart && run.step()) {
  }
  for (const NodeId node : world.groups().servers()) {
    const ProgramTimers* program = ProgramTimers::of(world.table(node));
    if (program != nullptr && program->program_timers(world.slot(node))) return true;
  }
  return false;
}

std::string state_samples(const PreparedRun& prepared, const api::RunOutcome& run,
                          const NumberedSteps& steps, const api::Control& control) {
  const platform::RunAheadScope scope;
  const std::vector<SampledNode> nodes = nodes_to_sample(run.names.groups(), steps);
  const std::vector<uint64_t> ranked = events_to_sample(*run.record, steps);
  const bool of_programs = prepared.scenario.nodes.subject() != TestSubject::protocol;
  for (size_t most = of_programs ? kMostSampledProgramSteps : kMostSampledSteps; most > 0;
       most /= 8) {
    std::set<uint64_t> events;
    for (size_t i = 0; i < std::min(most, ranked.size()); ++i) {
      events.insert({ranked[i], std::max<uint64_t>(ranked[i], 1) - 1});  // and the step before
    }
    std::string out = json_line(
        [&](JsonWriter& writer) { write_samples(prepared, nodes, events, control, writer); });
    if (out.size() <= kSampleBytes) return out;
  }
  return "";
}

}  // namespace ordain::report
