#include "sim/explore/variations/varied_story.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/quirks/stories.h"
#include "sim/base/text.h"
#include "sim/explore/variations/placement_finder.h"
#include "sim/scenario/fault_writer.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/swarm/time_scales.h"
#include "sim/story/story_progress.h"

namespace ordain::variations {
namespace {

using default_swarm::CommonTolerance;

constexpr Duration kUsualLength = seconds(1);  // outlasts every timeout of the usual time scale

void require_variable(const Scenario& story, const Registry& registry) {
  const auto refuse = [&](const char* place, const char* message, const std::string& advice) {
    throw InputError(story.source, Problem{place, message, "", advice});
  };
  refuse_continuation(story, "exploration");
  if (!story.story) refuse("/events", "the scenario has no story", "add an action to \"events\"");
  for (const ScenarioGroup& group : story.groups) {
    if (registry.find(group.protocol)->clients_are_programs)
      refuse("/protocol", "the story of a cluster file cannot be explored", "use `fuzz`");
  }
  if (story.tree.find("explore") != nullptr) {
    refuse("/explore", "the bounds of model checking do not apply to a story",
           "remove this key, and use --faults");
  }
  if (story.rules().has(quirk::expectations_judge_swarms)) {
    refuse("/fault_semantics", "a story cannot be explored under an earlier engine's rules",
           "set this key to \"" + std::string(EngineRules().name()) + '"');
  }
}

CommonTolerance tolerance_of(const Scenario& story, const Registry& registry) {
  CommonTolerance out;
  out.restrict_to(story, registry);
  const Value* without =
      story.unexpanded ? story.unexpanded->at_pointer("/swarm/without") : nullptr;
  if (without == nullptr) return out;
  for (const Value& name : without->items) {
    for (const default_swarm::Kind& kind : default_swarm::kKinds)
      out.kinds.*kind.tolerated &= name.text != kind.name;
  }
  return out;
}

std::vector<PlacementKind> tolerated_kinds(const Tolerance& tolerates) {
  std::vector<PlacementKind> out;
  if (tolerates.loss) out.push_back(PlacementKind::drop);
  if (tolerates.duplication) out.push_back(PlacementKind::duplicate);
  if (tolerates.long_delays) out.push_back(PlacementKind::delay);
  if (tolerates.duplication && tolerates.long_delays) out.push_back(PlacementKind::late_duplicate);
  if (tolerates.partitions) out.push_back(PlacementKind::isolate);
  if (tolerates.pauses) out.push_back(PlacementKind::pause);
  if (tolerates.crashes) out.insert(out.end(), {PlacementKind::restart, PlacementKind::crash});
  if (tolerates.crashes && tolerates.client_crashes) out.push_back(PlacementKind::client_death);
  return out;
}

// Returns the limits that the default swarm would add, as `--set` options.
std::vector<std::string> workload_settings(const Value& tree, const CommonTolerance& common) {
  std::vector<std::string> out{"/disturbed=true"};
  const auto add = [&](const std::string& pointer, const std::string& value) {
    if (tree.at_pointer(pointer) == nullptr) out.push_back(pointer + "=" + value);
  };
  const std::optional<Duration>& bound = common.kinds.liveness_bound;
  add("/liveness", bound ? R"({"bound": ")" + format_duration(*bound) + "\"}" : "true");
  if (const uint32_t down = common.down.setting(); down != MaxDown::kUnlimited)
    add("/max_down", down == MaxDown::kMinority ? "minority" : std::to_string(down));
  if (!common.kinds.reordering) add("/network/fifo", "true");
  return out;
}

}  // namespace

VariedStory::VariedStory(const Scenario& story, const Registry& registry) {
  require_variable(story, registry);
  Value tree = story.tree;
  for (const char* key : {"swarm", "reach", "repro"}) tree.erase(key);
  as_written_ = prepare_run(read_scenario(tree, story.source, registry), registry, story.seed);

  const CommonTolerance common = tolerance_of(story, registry);
  kinds_ = tolerated_kinds(common.kinds);
  Scenario workload = read_scenario(tree, story.source, registry, workload_settings(tree, common));
  const auto scales = default_swarm::measure_time_scales(workload, tree, registry);
  length_ = scales.main.of(kUsualLength);
  const Value scaled = default_swarm::scaled_settings(workload, registry, scales, scales.main);
  if (const Value* liveness = scaled.find("/liveness")) {
    workload.tree.set("liveness", *liveness);
    workload = read_scenario(workload.tree, story.source, registry);
  }
  workload_ = prepare_run(workload, registry, story.seed);

  first_id_ = static_cast<uint32_t>(workload.faults.size());
  for (const FaultRule& rule : workload.faults) {
    if (rule.id != kByPlace) first_id_ = std::max(first_id_, rule.id + 1);
  }
}

RunSpec VariedStory::spec_with(const Variation& variation) const {
  ScenarioChanges changes(variation, length_, first_id_);
  RunSpec out = workload_.spec;
  for (FaultRule& rule : changes.rules) out.faults.push_back(std::move(rule));
  out.overrides = overrides_with(out, std::move(changes.overrides));
  return out;
}

JudgedRun VariedStory::run(const Variation& variation, std::vector<Placement>* further) const {
  if (further == nullptr) return execute(workload_.scenario, spec_with(variation));
  PlacementFinder finder(kinds_, variation);
  JudgedRun out =
      execute(workload_.scenario, spec_with(variation), {.keep_trace = true}, finder.steering());
  *further = finder.take();
  return out;
}

// Returns the time at which the variation heals, or "" if it fails earlier.
std::string VariedStory::end_of_faults(const Variation& variation) const {
  RunSpec spec = spec_with(variation);
  spec.liveness.on = false;
  std::string out;
  RunWatch watch;
  watch.after_steps = [&](const World& world) {
    if (world.now() >= world.story()->end()) out = format_duration({world.now().ns});
  };
  drive(workload_.scenario, spec, watch);
  return out;
}

void VariedStory::add_choices(const Variation& variation, const WorkerLimits& limits,
                              const std::function<bool()>& stop, RunSummary& summary) const {
  const Scenario& scenario = workload_.scenario;
  ScenarioChanges changes(variation, length_, first_id_);
  summary.answered = std::move(changes.overrides);
  for (const FaultRule& rule : changes.rules) {
    const Value written = write_fault(rule, {scenario.nodes, scenario.network, scenario.disk});
    summary.settings.push_back("/faults/-=" + write_value_inline(written));
  }
  if (changes.rules.empty() || scenario.story->earliest_end != Time{}) return;
  // With "faults", the story would get the default duration. This run may end its process.
  const PoolTasks task{1, [&](uint32_t) { return end_of_faults(variation); }, stop, {}};
  for (const WorkResult& result : run_forked(task, limits)) {
    if (result.end == WorkResult::End::answered && !result.answer.empty())
      summary.settings.push_back("/duration=" + result.answer);
  }
}

JudgedRun VariationRunner::run(const Variation& variation) {
  constexpr Time kNever{int64_t{1} << 61};
  const Placement& last = variation.back();
  if (!last.shared_steps) return story_.run(variation);
  if (!prefix_ || prefix_->steps() > *last.shared_steps ||
      !std::equal(earlier_.begin(), earlier_.end(), variation.begin(), variation.end() - 1)) {
    earlier_.assign(variation.begin(), variation.end() - 1);
    Variation reserved = earlier_;
    reserved.push_back({.point = {kNever}, .node = last.node, .kind = PlacementKind::pause});
    prefix_.emplace(story_.workload_.scenario, story_.spec_with(reserved));
  }
  if (!prefix_->advance_to(*last.shared_steps)) return story_.run(variation);
  ScenarioChanges changes(variation, story_.length_, story_.first_id_);
  return prefix_->execute([&](World& world) {
    world.choices().set_overrides(
        overrides_with(story_.workload_.spec, std::move(changes.overrides)));
    if (!is_message_fault(last.kind)) world.replace_timed_rule(changes.rules.back());
  });
}

std::optional<Variation> VariationCursor::next() {
  for (bool is_new = !std::exchange(has_begun_, true);; is_new = true) {
    if (is_new) {
      if (current_.size() == faults_) return current_;
      std::vector<Placement>& further = untried_.emplace_back();
      story_.run(current_, &further);
      std::stable_sort(further.begin(), further.end(),
                       [](const Placement& a, const Placement& b) { return a.point < b.point; });
      std::reverse(further.begin(), further.end());
    }
    while (!untried_.empty() && untried_.back().empty()) untried_.pop_back();
    if (untried_.empty()) return std::nullopt;
    current_.resize(untried_.size());
    current_.back() = std::move(untried_.back().back());
    untried_.back().pop_back();
  }
}

}  // namespace ordain::variations
