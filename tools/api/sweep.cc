#include <ordain/sweep.h>

#include <set>

#include "sim/base/text.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/other_protocol.h"
#include "sim/scenario/request/request.h"
#include "sim/scenario/swarm/pinned_settings.h"
#include "sim/scenario/systems.h"
#include "tools/api/run_steps.h"
#include "tools/api/seeds.h"

namespace ordain::api {
namespace {

[[noreturn]] void refuse_sweep(const std::string& pointer, const std::string& message,
                               const std::string& suggestion) {
  throw InputError("--sweep " + pointer, Problem{"", message, "", suggestion});
}

// Returns the number of combinations.
size_t check_sweep_keys(const std::vector<SweepKey>& keys) {
  std::set<std::string> seen;
  size_t points = 1;
  for (const auto& [pointer, values] : keys) {
    if (pointer == "/seed") refuse_sweep(pointer, "the seed cannot be swept", "use --seeds A..B");
    if (values.empty()) refuse_sweep(pointer, "the key has no values", "");
    if (!seen.insert(pointer).second) {
      refuse_sweep(pointer, "the key is swept twice", "list all its values once, with commas");
    }
    points *= values.size();
    if (points > kMaxSweepPoints) {
      refuse_sweep(pointer, "more than " + std::to_string(kMaxSweepPoints) + " combinations",
                   "sweep fewer keys or values");
    }
  }
  return points;
}

// The default swarm is expanded for each point, so that it follows the swept settings.
const Value& tree_to_sweep(const Scenario& scenario) {
  return scenario.unexpanded ? *scenario.unexpanded : scenario.tree;
}

// The swarm samples after settings are applied, so its range would replace a swept value.
void drop_swept_ranges(const Scenario& scenario, const std::vector<SweepKey>& keys,
                       SweepPoint& point) {
  const Value* ranges = tree_to_sweep(scenario).at_pointer("/swarm/config");
  if (ranges == nullptr) return;
  Value swarm = Value::object().with("config", *ranges);
  for (const SweepKey& key : keys) pin_setting(swarm, key.pointer);
  const Value& kept = *swarm.find("config");
  if (kept.keys.size() < ranges->keys.size()) {
    point.settings.push_back("/swarm/config=" + write_value_inline(kept));
  }
}

// Expresses compare()'s translation as settings, so that `run --set` can repeat it.
void translate_protocol(const Registry& registry, const Scenario& scenario,
                        const std::string& protocol, SweepPoint& point) {
  if (scenario.groups.size() > 1 || registry.find(protocol_called(registry, protocol)) == nullptr)
    return;
  const OtherProtocol other = with_protocol(scenario, protocol, {}, registry);
  point.measured.left_out = other.left_out;
  constexpr const char* kKeysWithDefaults[][2] = {
      {"config", "{}"},  {"clients", "{}"},           {"servers", "{}"},
      {"mutants", "[]"}, {"properties", "[\"all\"]"}, {"expect", R"({"verdict": "pass"})"}};
  for (const auto& [key, absent] : kKeysWithDefaults) {
    const Value* before = scenario.tree.find(key);
    const Value* after = other.scenario.tree.find(key);
    const std::string text = after == nullptr ? absent : write_value_inline(*after);
    if (text != (before == nullptr ? absent : write_value_inline(*before))) {
      point.settings.push_back(pointer_step(key) + "=" + text);
    }
  }
}

void load_point(const Registry& registry, const Scenario& scenario, const SweepOptions& options,
                size_t index, SweepPoint& point) {
  const std::vector<SweepKey>& keys = options.keys;
  std::vector<std::string> swept(keys.size());
  point.values.resize(keys.size());
  for (size_t k = keys.size(); k-- > 0; index /= keys[k].values.size()) {
    point.values[k] = keys[k].values[index % keys[k].values.size()];
    swept[k] = keys[k].pointer + "=" + point.values[k];
  }
  try {
    drop_swept_ranges(scenario, keys, point);
    for (size_t k = 0; k < keys.size(); ++k) {
      if (keys[k].pointer == "/protocol")
        translate_protocol(registry, scenario, point.values[k], point);
    }
    point.settings.insert(point.settings.end(), swept.begin(), swept.end());
    point.scenario = keys.empty() ? scenario
                     : options.load
                         ? options.load(point.settings)
                         : resolve_request(tree_to_sweep(scenario), scenario.source, registry,
                                           {parse_settings(point.settings, "--sweep")});
    prepare(registry, point.scenario, options.seeds.first);
  } catch (const InputError& error) {
    std::vector<Problem> problems = error.problems();
    for (Problem& problem : problems) {  // another key may be invalid only at this point
      if (problem.option == "--sweep" || swept.empty()) continue;
      problem.message += " (with --sweep " + join(swept, " ") + ")";
    }
    throw InputError(error.source(), std::move(problems));
  }
  point.measured.heading = join(swept, " ");
  point.measured.protocol = point.scenario.protocol;
}

void run_points(const RunPlace& place, const Registry& registry, const SweepOptions& options,
                std::vector<SweepPoint>& points) {
  SeedsOptions seeds;
  seeds.verify = options.verify;
  seeds.control = {.stop = options.control.stop, .warn = options.control.warn};
  SeedPlan plan{place};
  plan.execution = [&](const PreparedRun& run, std::string& observations) {
    Measurements one;
    JudgedRun judged = execute_measured(run, options.outage, options.control, one);
    observations = encode_measurements(one);
    return judged;
  };
  const uint64_t total = count_runs(options.seeds, points.size());
  uint64_t done = 0;
  plan.on_run = [&](size_t point, uint64_t seed, const std::string& observations) {
    add_encoded_measurements(observations, points[point].measured);
    if (options.on_run) {
      Measurements one;
      add_encoded_measurements(observations, one);
      one.sort();
      options.on_run(seed, one);
    }
    options.control.report({"runs", ++done, total, points[point].measured.heading});
  };
  std::vector<const Scenario*> scenarios;
  scenarios.reserve(points.size());
  for (const SweepPoint& point : points) scenarios.push_back(&point.scenario);
  auto outcomes = run_planned_seeds(registry, scenarios, options.seeds, seeds, plan);
  for (size_t i = 0; i < points.size(); ++i) {
    points[i].runs = std::move(outcomes[i]);
    points[i].measured.sort();
  }
}

// A reason about all the runs of a point has no seed by which to find that point.
Conclusion conclusion_naming(const SweepPoint& point) {
  Conclusion out = point.runs.conclusion;
  for (VerdictReason& reason : out.reasons) {
    if (reason.runs > 0 || reason.rule == VerdictRule::completion || point.values.empty()) continue;
    reason.text = "with " + point.measured.heading + ", " + reason.text;
  }
  return out;
}

}  // namespace

SweepOutcome sweep(const Registry& registry, const Scenario& scenario,
                   const SweepOptions& options) {
  return sweep_in({}, registry, scenario, options);
}

SweepOutcome sweep_in(const RunPlace& place, const Registry& registry, const Scenario& scenario,
                      const SweepOptions& options) {
  SweepOutcome out;
  out.points = std::vector<SweepPoint>(check_sweep_keys(options.keys));
  const Control& control = options.control;
  for (size_t i = 0; i < out.points.size() && !control.stopped(); ++i) {
    load_point(registry, scenario, options, i, out.points[i]);
  }
  std::set<std::string> warned;
  for (const Problem& problem : scenario_warnings(scenario)) warned.insert(problem.message);
  if (!control.stopped()) run_points(place, registry, options, out.points);
  while (!out.points.empty() && out.points.back().runs.runs == 0) out.points.pop_back();
  Conclusion all;
  for (const SweepPoint& point : out.points) {
    all.add(conclusion_naming(point));
    for (const std::vector<Problem>& problems :
         {scenario_warnings(point.scenario), point.runs.warnings}) {
      for (const Problem& problem : problems) {
        if (warned.insert(problem.message).second) out.warnings.push_back(problem);
      }
    }
  }
  if (control.stopped()) all.add(interruption());
  set_conclusion(out, std::move(all));
  return out;
}

}  // namespace ordain::api
