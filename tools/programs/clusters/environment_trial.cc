#include "tools/programs/clusters/environment_trial.h"

#include <algorithm>
#include <exception>

#include "sim/core/program.h"
#include "sim/explore/campaign/worker_pool.h"
#include "tools/programs/clusters/caller_variables.h"

namespace ordain::clusters {
namespace {

// Other variables also give a seed another schedule. A test that fails with the probability p then
// fails all seeds and passes them all with (p * (1 - p))^8, which is at most 1 in 65,536.
constexpr uint32_t kSeedsOfTrial = 8;

struct TriedEnvironment {
  bool is_today = false;
  std::vector<std::string> variables{};
};

struct EnvironmentTrial {
  const Registry& registry;
  const programs::TestPlan& plan;
  const WorkerLimits& workers;
  const api::Control& control;
  const Scenario scenario = plan.load(registry);
  const bool has_own_date = scenario.tree.at_pointer("/config/date") != nullptr;
  const std::time_t today = std::time(nullptr) + 1;  // as for --date now

  // Each seed starts in another second, because a flaky test may seed its generator with that.
  Verdict run(const TriedEnvironment& tried, uint32_t nth) const {
    programs::TestPlan own = plan;
    own.seed = scenario.seed + nth;
    if (!has_own_date)
      own.flags.date = date_text((tried.is_today ? today : kDefaultDate / seconds(1).ns) + nth);
    try_caller_variables(tried.variables);
    return api::run(registry, own.load(registry)).result.verdict;
  }

  // Returns whether the seeds with the numbers from `first` up to `end` all get this verdict.
  bool all_give(Verdict verdict, const TriedEnvironment& tried, uint32_t first,
                uint32_t end) const {
    const std::string yes = "yes";
    PoolTasks tasks;
    tasks.count = end - first;
    tasks.work = [&](uint32_t number) -> std::string {
      try {
        return run(tried, first + number) == verdict ? yes : "";
      } catch (const std::exception&) {
        return "";  // its text may quote a variable
      }
    };
    tasks.stop = [&] { return control.stopped(); };
    tasks.is_last = [&](const WorkResult& result) { return result.answer != yes; };
    if (control.stopped()) return false;
    const std::vector<WorkResult> results = run_forked(tasks, workers);
    return results.size() == tasks.count && std::ranges::none_of(results, tasks.is_last);
  }

  // Removes all that the first seed does not need to pass, in ever smaller parts.
  TriedEnvironment reduced(TriedEnvironment needed) const {
    const auto keep_if_passes = [&](const TriedEnvironment& fewer) {
      control.report({"trials", 0, 0, "looking for the variables that the command needs"});
      const bool passes = all_give(Verdict::pass, fewer, 0, 1);
      if (passes) needed = fewer;
      return passes;
    };
    if (needed.is_today && keep_if_passes({true, {}})) return needed;
    for (ptrdiff_t part = std::ssize(needed.variables); part > 1;) {
      part = (part + 1) / 2;
      for (ptrdiff_t at = 0; at < std::ssize(needed.variables);) {
        TriedEnvironment fewer = needed;
        std::vector<std::string>& names = fewer.variables;
        names.erase(names.begin() + at, names.begin() + std::min(at + part, std::ssize(names)));
        if (names.empty() || !keep_if_passes(fewer)) at += part;
      }
    }
    if (needed.is_today) keep_if_passes({false, needed.variables});
    return needed;
  }
};

}  // namespace

std::string date_text(std::time_t time) {
  std::tm parts{};
  char text[sizeof "2030-01-31T23:59:00Z"] = "";
  std::strftime(text, sizeof text, "%FT%TZ", gmtime_r(&time, &parts));
  return text;
}

// In this order, a true failure usually costs one or two further runs.
std::optional<MissingEnvironment> find_missing_environment(const Registry& registry,
                                                           const programs::TestPlan& plan,
                                                           bool has_first_seed_failed,
                                                           const WorkerLimits& workers,
                                                           const api::Control& control) {
  const EnvironmentTrial trial{registry, plan, workers, control};
  const TriedEnvironment all{!trial.has_own_date, exported_variables()};
  if ((!has_first_seed_failed && !trial.all_give(Verdict::violation, {}, 0, 1)) ||
      !trial.all_give(Verdict::pass, all, 0, 1) ||
      !trial.all_give(Verdict::violation, {}, 1, kSeedsOfTrial))
    return std::nullopt;
  const TriedEnvironment needed = trial.reduced(all);
  if (!trial.all_give(Verdict::pass, needed, 1, kSeedsOfTrial)) return std::nullopt;
  return MissingEnvironment{needed.is_today ? date_text(trial.today) : "", needed.variables};
}

}  // namespace ordain::clusters
