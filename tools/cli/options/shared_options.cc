#include "tools/cli/options/shared_options.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/platform/usable_memory.h"
#include "tools/files/scenario_files.h"

namespace ordain::cli {
namespace {

CLI::Option* add_list_option(CLI::App& verb, const char* name,
                             const std::function<void(const CLI::results_t&)>& take,
                             const std::string& about) {
  const CLI::callback_t append = [take](const CLI::results_t& values) {
    take(values);
    return true;
  };
  return verb.add_option(name, append, about)->take_all();
}

std::string own_scenario_hint(const MutantEntry& mutant) {
  namespace fs = std::filesystem;
  const fs::path folder = bundled_folder(), file = folder.parent_path() / mutant.scenario;
  std::error_code none;
  if (folder.empty() || !fs::is_regular_file(file, none)) return "";
  return "; the scenario " + file.lexically_relative(folder).replace_extension().string() +
         " shows it";
}

}  // namespace

// A range is a list in a scenario, but a shell would remove its quotes.
TreeSetting KeyOption::setting(const std::string& text) const {
  const size_t dots = text.find("..");
  if (dots == text.npos || option != std::string_view("--delay"))
    return {pointer, text, option, text};
  const Value range = Value::strings({text.substr(0, dots), text.substr(dots + 2)});
  return {pointer, write_value_inline(range), option, text};
}

void add_setting_options(CLI::App& verb, ScenarioRequest& request) {
  add_list_option(
      verb, "--set", [&request](const CLI::results_t& texts) { request.add_settings(texts); },
      "set a scenario key by name (heartbeat=20ms) or JSON pointer; =@FILE uses the file's "
      "lines as a list; repeatable")
      ->option_text("KEY=VALUE");
  for (const KeyOption& key : kKeyOptions) {
    const auto take = [&request, key](const CLI::results_t& texts) {
      request.settings.push_back(key.setting(texts.back()));
    };
    add_list_option(verb, key.option, take, key.about)->option_text(key.value);
    if (verb.get_name() == "explore") break;  // a model has neither times nor probabilities
  }
  add_list_option(
      verb, "--mutant", [&request](const CLI::results_t& names) { request.mutants = names; },
      "enable a known bug (see `ordain list mutants`); repeatable")
      ->delimiter(',')
      ->option_text("NAME");
}

void add_jobs_option(CLI::App& verb, unsigned& jobs) {
  jobs = 0;
  verb.add_option("--jobs,-j", jobs,
                  "parallel workers; does not change the result; default: the usable cores")
      ->check(CLI::Range(1U, 256U))
      ->option_text("N");
}

unsigned jobs_or_default(unsigned jobs, uint64_t run_memory_mb) {
  if (jobs != 0) return jobs;
  return platform::usable_jobs(run_memory_mb != 0 ? run_memory_mb << 20 : WorkerLimits{}.memory);
}

void add_why_option(CLI::App& verb, bool& why) {
  verb.add_flag("--why", why, "shrink a failure, and show the steps to check first");
}

CLI::Option* add_runs_option(CLI::App& verb, SeriesOptions& series) {
  return verb.add_option("--runs", series.runs, "run N seeds, starting at --seed")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N");
}

void add_seeds_and_time_options(CLI::App& verb, SeriesOptions& series) {
  add_typed(verb, "--seeds", series.seeds, read_span, "run every seed from A to B")
      ->option_text("A..B")
      ->excludes("--seed", "--runs");
  add_time(verb, "--time", series.time, "run seeds for this much real time, such as 90s or 10m");
}

void SeriesOptions::apply_seed_range(GivenSeed& seed) {
  if (!seeds) return;
  const auto [first, last] = *seeds;
  if (last - first >= 1'000'000'000'000) {
    throw InputError("--seeds", Problem{"", "the range has too many seeds", "at most 1e12", ""});
  }
  seed.text = std::to_string(first);
  runs = last - first + 1;
}

Warnings undetected_mutant_warnings(const Registry& registry, const Scenario& passed,
                                    const ScenarioRequest& request, const std::string& remedy) {
  if (passed.expect.verdict != Verdict::pass) return {};
  Warnings out;
  std::set<std::string> seen;
  for (const ScenarioGroup& group : passed.groups) {
    const std::vector<std::string>& enabled = group.plan.mutants;
    for (const MutantEntry& mutant : registry.find(group.protocol)->mutants) {
      if (std::count(enabled.begin(), enabled.end(), mutant.name) == 0) continue;
      const std::string obstacle = passed.story && mutant.refuse ? mutant.refuse(group.plan) : "";
      if (request.mutants.empty() && obstacle.empty()) continue;
      if (!seen.insert(mutant.name).second) continue;
      std::string text = "the mutant " + mutant.name + " was not detected in " + passed.name;
      if (!mutant.armed_by.empty()) text += "; it needs: " + mutant.armed_by;
      const std::string more = passed.tree.find("swarm") == nullptr ? "--faults auto" : "more runs";
      const std::string advice = "try " + (remedy.empty() ? "`fuzz` with " + more : remedy);
      text += "; " + (obstacle.empty() ? advice : obstacle);
      out.push_back({text + own_scenario_hint(mutant)});
    }
  }
  return out;
}

}  // namespace ordain::cli
