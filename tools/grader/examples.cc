#include "tools/grader/examples.h"

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <filesystem>

#include "sim/core/node_error.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/teller.h"
#include "tools/files/output_file.h"
#include "tools/files/program_files.h"
#include "tools/files/warnings.h"
#include "tools/files/write_repro.h"

namespace ordain::grader {
namespace {

constexpr size_t kMostShrunkRules = 3;
constexpr uint64_t kShrinkReplays = 60;
constexpr uint64_t kShrinkWork = 40'000;  // meter.h
constexpr size_t kExcerptLines = 10;

}  // namespace

Example Examples::make(const LabTest& test, const Finding& finding) {
  if (const auto known = by_fingerprint_.find(finding.fingerprint);
      known != by_fingerprint_.end()) {
    return known->second;
  }
  Scenario scenario = load_scenario(finding.example, test.scenario_file, grading_.registry);
  Example out{test.number, scenario.seed};
  if (finding.status == TestStatus::not_graded) return out;
  bool is_shared = finding.fingerprint != 0 && !finding.worth_shrinking;
  try {
    if (finding.worth_shrinking && shrunk_rules_.size() < kMostShrunkRules &&
        shrunk_rules_.insert(finding.rule).second) {
      is_shared = shrink_into(scenario, out);
    }
    replay_and_save(scenario, finding, out);
  } catch (const Interrupted&) {
    return out;
  } catch (const RunAborted& error) {
    if (!grading_.control.stopped()) report_warning(error.what());
    return out;
  }
  if (is_shared) by_fingerprint_.emplace(finding.fingerprint, out);
  return out;
}

bool Examples::shrink_into(Scenario& scenario, Example& example) {
  api::ShrinkOptions options;
  options.max_replays = kShrinkReplays;
  options.time = seconds(1'000'000);  // the result must not depend on the machine's speed
  options.control.stop = [&, last = grading_.meter.work + kShrinkWork] {
    return grading_.meter.work > last;
  };
  const ShrinkOutcome outcome = api::shrink(grading_.registry, scenario, options);
  if (!outcome.recurs) return false;
  scenario = read_scenario(outcome.scenario, scenario.source, grading_.registry);
  example.reason = outcome.violation.reason;
  example.size = count(outcome.shrunk.faults, "fault") + ", " +
                 count(outcome.shrunk.operations, "operation") + ", " +
                 count(outcome.shrunk.nodes, "node");
  return true;
}

void Examples::replay_and_save(const Scenario& scenario, const Finding& finding, Example& example) {
  const Registry& registry = grading_.registry;
  std::optional<Names> names;
  std::optional<Excerpt> excerpt;
  api::RunOptions options;
  options.control.stop = grading_.control.stop;
  options.on_start = [&](const Names& started) {
    excerpt.emplace(names.emplace(started), fact_phrases(scenario, registry));
  };
  options.on_event = [&](const TraceEvent& event) { excerpt->take(event); };
  const api::RunOutcome run = api::run(registry, scenario, options);
  const Violation* violation = run.violation();
  if (finding.fingerprint != 0 && violation == nullptr) {
    report_warning("test " + std::to_string(example.test) +
                   ": the failure does not recur, so the program is not deterministic; "
                   "`ordain run --verify` finds the cause");
  }
  example.lines = violation != nullptr
                      ? excerpt->ranked(violation->reason, violation->event, kExcerptLines)
                      : excerpt->ranked("", run.result.events, kExcerptLines);
  if (options_.folder.empty()) return;
  Value repro = example.size.empty() ? make_repro(run.scenario, run.result) : scenario.tree;
  repro.erase("$schema");
  ProgramLauncher* launcher = launcher_of(registry, scenario.protocol);
  if (launcher != nullptr && options_.lists_files) record_program_files(repro, *launcher);
  const std::string name = std::to_string(example.test) + "-" + safe_file_name(finding.rule);
  example.repro = save(name + ".json", write_scenario(repro));
  if (example.repro.empty() || !options_.page) return;
  const std::string page = options_.page(run.scenario, registry);
  if (!page.empty()) example.page = save(name + ".html", page);
}

// The score does not depend on these files, so an error is only a warning.
std::string Examples::save(const std::string& name, const std::string& text) const {
  std::string path = (std::filesystem::path(options_.folder) / name).string();
  try {
    std::error_code ignored;
    std::filesystem::create_directories(options_.folder, ignored);
    // The folder may be a student's, and a link in it must not redirect root's write.
    if (std::filesystem::is_symlink(path, ignored)) std::filesystem::remove(path, ignored);
    OutputFile file("--out", path);
    file.write(text);
    file.close();
    return path;
  } catch (const InputError& error) {
    report_warning(error.what());
    return "";
  }
}

}  // namespace ordain::grader
