// A lab: its tests, their points, and the wording of its rules. tools/docs/labs.md describes
// the file. Its paths stay within its folder.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/program/bounds.h"
#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"

namespace ordain::programs {
struct TestPlan;
}

namespace ordain::grader {

using hosting::FactCounts;
using hosting::Hundredths;
using hosting::hundredths_text;
using hosting::Minimums;

BOOST_DEFINE_ENUM_CLASS(Visibility, visible, hidden, after_due_date, after_published)

struct RuleText {
  std::string title;
  std::string source;  // "Raft, section 5.2"
  std::string hint;
};

struct TestLimits {
  uint64_t events = 500'000;
  hosting::Maximums others;
};

// A test that fuzzes its scenario. Runs begin until their events add up to the budget.
struct SearchTask {
  uint64_t events = 0;         // for the seeds 1, 2, ...
  uint64_t hidden_events = 0;  // for seeds from the secret
  std::string strategy = "default";
  FactCounts each_run{};        // minimums; those of LabTest::progress apply to the sum of the runs
  uint64_t further_events = 0;  // for more seeds from the secret; see multiply_budget()
};

// The limits on scenarios that a student writes.
struct AnswerLimits {
  std::string scenario;            // the one from which an answer starts
  std::vector<std::string> allow;  // JSON pointers to further settings that it may change
  uint32_t max_nodes = 7;
  Duration max_duration = seconds(60);
};

struct ExposeTask : AnswerLimits {
  std::string mutant;
  std::string answer;
  std::string violates;  // empty: any property
  std::optional<uint64_t> max_faults;
};

struct CatchTask : AnswerLimits {
  std::vector<std::string> mutants;
  uint32_t hidden = 0;  // the secret picks so many of the mutants; 0: all count, and are named
  std::string answers;  // a folder
  uint32_t max_scenarios = 10;
};

struct LabTest {
  std::string name;
  std::string part;
  Hundredths points = 0;
  std::string scenario_file;  // relative to the lab
  std::vector<std::string> settings;
  std::vector<uint64_t> seeds;
  uint32_t hidden_seeds = 0;
  Visibility visibility = Visibility::visible;
  std::vector<std::string> needs;
  Minimums progress;
  TestLimits limits;
  std::map<std::string, std::string> hints;
  std::optional<ExposeTask> expose;
  std::optional<CatchTask> catches;

  size_t number = 0;  // from 1
  Scenario scenario;  // with the settings
  std::optional<SearchTask> search{};
  std::string cluster{};  // a cluster file, which `scenario_file` then names too
  std::vector<std::string> nemesis{};
  std::shared_ptr<const programs::TestPlan> cluster_plan{};  // from which `scenario` comes
  Value bounds{};  // of each run, as its scenario states them

  bool runs_program() const { return !expose && !catches; }
  bool has_hidden_runs() const {
    return hidden_seeds > 0 || (search && search->hidden_events + search->further_events > 0);
  }
  bool uses_secret() const { return has_hidden_runs() || (catches && catches->hidden > 0); }
};

struct LabDriver {
  std::string program{};
  std::vector<std::string> files{};
};

struct Language;

struct Lab {
  std::string path;
  uint32_t format = 1;
  std::string name;
  std::string title;
  std::string engine;
  std::string language;
  std::map<std::string, RuleText> rules;
  std::vector<LabTest> tests;
  std::vector<std::string> student_files{}, given_files{};  // languages.h adds the defaults
  uint32_t budget_factor = 1;
  std::vector<std::string> build{}, run{}, packages{};
  std::shared_ptr<const Language> own_language{};  // null: the lab takes the built-in ones
  std::optional<LabDriver> driver{};
  std::map<std::string, std::string> versions{};  // by language

  // Returns the path of a file that the lab names.
  std::string file(const std::string& relative) const;
  bool runs_program() const;
  std::vector<std::string> driver_files() const;  // with its program
  bool has_clusters() const;
  bool needs_run_command() const;  // a cluster file has its own commands
};

// Reads lab.json, or the one in the folder `path`, and its scenarios. Throws InputError with every
// error. Warns if the lab was made for another engine version.
Lab read_lab(const std::string& path, const Registry& registry, const Warn& warn);

// Multiplies the hidden seeds and the searches of a program's tests. The added runs are hidden and
// follow the usual ones, so they can only lower a mark.
inline constexpr uint32_t kLargestBudgetFactor = 100;
void multiply_budget(Lab& lab, uint32_t factor);

}  // namespace ordain::grader
