#include "tools/programs/grader/lab/lab.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/programs/grader/lab/lab_checks.h"
#include "tools/programs/grader/lab/lab_tables.h"

namespace ordain::grader {

std::string Lab::file(const std::string& relative) const {
  return (std::filesystem::path(path).parent_path() / relative).string();
}

bool Lab::runs_program() const {
  return std::any_of(tests.begin(), tests.end(),
                     [](const LabTest& test) { return test.runs_program(); });
}

std::vector<std::string> Lab::driver_files() const {
  if (!driver) return {};
  std::vector<std::string> out = driver->files;
  out.push_back(driver->program);
  return out;
}

bool Lab::has_clusters() const {
  return std::ranges::any_of(tests, [](const LabTest& test) { return !test.cluster.empty(); });
}

bool Lab::needs_run_command() const {
  return std::ranges::any_of(
      tests, [](const LabTest& test) { return test.runs_program() && test.cluster.empty(); });
}

void multiply_budget(Lab& lab, uint32_t factor) {
  lab.budget_factor = factor;
  for (LabTest& test : lab.tests) {
    if (test.runs_program()) test.hidden_seeds *= factor;
    if (!test.search) continue;
    test.search->further_events = (test.search->events + test.search->hidden_events) * (factor - 1);
  }
}

Lab read_lab(const std::string& path, const Registry& registry, const Warn& warn) {
  Lab out;
  std::error_code ignored;
  const bool is_folder = std::filesystem::is_directory(path, ignored);
  out.path = is_folder ? (std::filesystem::path(path) / "lab.json").string() : path;
  const Value tree = read_json(read_text_file(out.path, kMaxFileBytes), out.path);
  if (tree.find("lab") == nullptr && tree.find("protocol") != nullptr) {
    throw InputError(out.path, Problem{"", "this is a scenario, not a lab", "", "name lab.json"});
  }
  Reading reading;
  read_lab_keys({tree}, out, reading);
  check_lab_program(tree, out, reading);
  check_lab_tests(tree, out, registry, reading, warn);
  if (!reading.clean()) throw InputError(out.path, reading.problems());
  if (out.title.empty()) out.title = out.name;
  const EngineRules rules = EngineRules::of_engine(out.engine);
  const bool has_same_runs = out.engine == rules.name() && !rules.has(quirk::inexact_rules);
  if (!out.engine.empty() && out.engine != kEngineVersion && !has_same_runs) {
    warn({out.path + " was made for engine " + shortened(out.engine, 20) + ", and this is engine " +
          std::string(kEngineVersion) + "; the same seed may give another run and another score"});
  }
  return out;
}

}  // namespace ordain::grader
