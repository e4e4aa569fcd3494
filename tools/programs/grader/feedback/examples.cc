#include "tools/programs/grader/feedback/examples.h"

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/registration.h"
#include "sim/core/node_error.h"
#include "sim/explore/repeated_runs.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/repro_origin.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/world/driver_node.h"
#include "tools/api/failure_path.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/program_files.h"
#include "tools/files/typed_command.h"
#include "tools/files/write_repro.h"
#include "tools/programs/grader/feedback/feedback.h"
#include "tools/programs/grader/feedback/final_exchange.h"
#include "tools/programs/grader/feedback/subject_excerpt.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::grader {
namespace {

constexpr uint64_t kShrinkWork = 100'000;  // for one run (meter.h)
constexpr uint64_t kAllShrinkWork = 160'000;
constexpr uint64_t kShortExample = 30;  // steps
constexpr size_t kExcerptLines = 16;

bool has_crash_rule(const Scenario& scenario) {
  const Value* faults = scenario.tree.find("faults");
  return faults != nullptr &&
         std::any_of(faults->items.begin(), faults->items.end(),
                     [](const Value& fault) { return fault.find("crash") != nullptr; });
}

// Several nodes can restart at once, so the recorded steps may continue after the violation.
void end_at(const Violation& violation, NumberedSteps& run) {
  while (!run.liveness && run.steps.size() > 1 && run.steps.back().event > violation.event) {
    run.steps.pop_back();
  }
}

// The student's program lacks the harness's facts. Of the driver's steps, only those with facts
// matter.
void hide_internals(NumberedSteps& run) {
  const auto is_internal = [](const StepReport& report) {
    return !maelstrom::is_reported_fact(report.fact);
  };
  for (NumberedStep& step : run.steps) {
    if (step.node == kDriverName && step.key_reports.empty()) step.relevance = Relevance::idle;
    if (step.kind != EventKind::timer || step.node.empty()) continue;
    if (!step.key_reports.empty() && std::ranges::all_of(step.key_reports, is_internal)) {
      step.relevance = Relevance::idle;
    }
  }
}

// Requires Maelstrom nodes. Leaves the example as it is if the failure has no subject.
void narrow_to_subject(const PreparedRun& run, const Violation& violation,
                       const std::vector<TraceEvent>& events, Example& example) {
  const auto& config = run.scenario.group().plan.config_as<maelstrom::Config>();
  const std::optional<Subject> subject = driver_node(run.scenario.nodes).valid()
                                             ? subject_of(violation, events, *config.declarations)
                                             : pending_subject_of(violation);
  if (!subject) return;
  example.subject = single_line(subject->text());
  example.lines = subject_excerpt(*subject, violation, events, Names(run.scenario.nodes, {}));
}

// Keeps the steps of the server for which a goal waits, and the events of the whole cluster. The
// messages that it repeats replace the steps after the healing.
void narrow_to_server(NodeId server, const FinalExchange& exchange, const Names& names,
                      NumberedSteps run, Example& example) {
  std::vector<ExcerptLine> lines = exchange.lines(server, names);
  if (lines.empty()) return;
  example.subject = names.node(server);
  std::erase_if(run.steps, [&](const NumberedStep& step) {
    return step.number > run.count - run.after_healing ||
           (!step.node.empty() && step.node != example.subject);
  });
  for (ExcerptLine& line : excerpt_of(run, {}, kExcerptLines)) lines.push_back(std::move(line));
  example.lines = std::move(lines);
}

// Uses only the example's run and the feedback's texts, so the page reveals no hidden run.
void word_for_students(const Grading& grading, const LabTest& test, const Finding& finding,
                       report::RunPage& page) {
  page.title = "Test " + std::to_string(test.number) + ": " + test.name;
  page.verdict = "FAILED";
  page.tone = "bad";
  const RuleText rule = text_of_rule(grading, test, finding.rule);
  page.notes = {rule.hint.empty() ? "" : "Hint: " + rule.hint};
  if (page.violation && !finding.only_grader_checks()) {
    page.reason = reason_for_students(*page.violation);
    return;
  }
  page.headline = page.steps.ending = finding.reason;
  page.labels = {finding.rule.name};
  if (!finding.only_grader_checks()) return;
  page.notes.emplace_back("Only `ordain grade` checks this rule, so a replay does not report it.");
}

// Adds -2, -3, ... if the name belongs to another run, such as that of another submission.
std::string unused_name(const std::string& folder, const std::string& stem, const Value& repro) {
  for (uint64_t n = 1;; ++n) {
    std::string name = n == 1 ? stem : stem + "-" + std::to_string(n);
    const std::string path = folder + "/" + name + ".json";
    std::error_code ignored;
    const bool exists = is_regular_file(std::filesystem::symlink_status(path, ignored));
    if (!exists || holds_same_run(path, repro)) return name;
  }
}

void until_stopped(const Grading& grading, const std::function<void()>& runs) {
  if (grading.control.stopped()) return;
  try {
    const RepeatedRuns repeated;
    runs();
  } catch (const Interrupted&) {
    return;
  } catch (const RunAborted& error) {
    if (!grading.control.stopped()) grading.control.warn({error.what()});
  }
}

// `facts` has the names of all facts, by event.
std::vector<std::string> witness_facts(const Violation& violation,
                                       const std::map<uint64_t, std::string>& facts) {
  std::vector<std::string> out;
  for (const uint64_t event : violation.witnesses) {
    if (facts.contains(event)) out.push_back(facts.at(event));
  }
  if (facts.contains(violation.event)) out.push_back(facts.at(violation.event));
  return out;
}

}  // namespace

Example Examples::make(const LabTest& test, const Finding& finding) {
  Scenario scenario =
      load_scenario(finding.example, test.scenario_file, grading_.registry_of(test));
  Example out{scenario.seed};
  if (finding.status == TestStatus::not_graded) return out;
  out.may_shrink_further = finding.worth_shrinking;
  until_stopped(grading_, [&] { replay(test, scenario, finding, out); });
  return out;
}

// Saves only the final run, and never replays its file, so that grading stays cheap.
class Examples::Store final : public api::FailureStore {
 public:
  Store(Examples& all, const LabTest& test, const Finding& finding, Example& example)
      : all_(all), test_(test), finding_(finding), example_(example) {}

  uint64_t work() const { return all_.grading_.meter.work - work_before_; }

  bool save_shrunk(const ShrinkOutcome& outcome, const Scenario& run) override {
    charge_work();
    const StorySize& size = outcome.shrunk;
    Example shorter{example_.seed, reason_for_students(outcome.violation)};
    shorter.size = count(size.faults, "fault") + ", " +
                   (size.operations == 0 ? "" : count(size.operations, "operation") + ", ") +
                   count(size.nodes, "node");
    shorter.may_shrink_further = !outcome.in_budget && size.steps > kShortExample;
    all_.replay(test_, run, finding_, shorter, &outcome.steps);
    if (all_.grading_.control.stopped()) return false;
    example_ = std::move(shorter);
    if (example_.run) all_.save(test_, finding_, run.tree, example_);
    return true;
  }

  void keep_found() override {
    charge_work();
    const auto& run = example_.run;
    if (run) all_.save(test_, finding_, make_repro(run->scenario, run->result), example_);
  }

 private:
  void charge_work() {
    all_.shrink_work_ += work();
    work_before_ += work();
  }

  Examples& all_;
  const LabTest& test_;
  const Finding& finding_;
  Example& example_;
  uint64_t work_before_ = all_.grading_.meter.work;
};

void Examples::finish(const LabTest& test, const Finding& finding, bool may_shrink,
                      Example& example) {
  Store store(*this, test, finding, example);
  api::FailurePlan plan{.store = &store, .stop = grading_.control.stop};
  if (may_shrink && !options_.no_shrink && example.may_shrink_further) {
    const bool is_first = shrunk_rules_.insert(finding.rule.name).second;
    if (shrink_work_ < (is_first ? kAllShrinkWork : kShrinkWork)) {
      plan.shrinking.emplace().stop = [&] {
        return store.work() > std::min(kShrinkWork, kAllShrinkWork - shrink_work_);
      };
    }
  }
  const Registry& registry = grading_.registry_of(test);
  try {
    const api::ExaminedFailure examined = api::examine_failure(
        registry, load_scenario(finding.example, test.scenario_file, registry), plan);
    if (examined.divergence) grading_.control.warn({api::difference_text(*examined.divergence)});
  } catch (const RunAborted& error) {
    if (!grading_.control.stopped()) grading_.control.warn({error.what()});
    store.keep_found();
  }
}

void Examples::replay(const LabTest& test, const Scenario& scenario, const Finding& finding,
                      Example& example, const NumberedSteps* shrunk) {
  const Registry& registry = grading_.registry_of(test);
  api::RunOptions options;
  options.control.stop = grading_.control.stop;
  std::optional<uint64_t> first_crash;
  std::map<uint64_t, std::string> facts;  // their names, by event
  const PreparedRun prepared = api::prepare(registry, scenario);
  const bool has_driver = grading_.lab.driver && driver_node(prepared.scenario.nodes).valid();
  std::vector<TraceEvent> events;
  const auto keep = [&](const TraceEvent& event) {
    if (may_concern_subject(event, prepared.scenario.nodes)) events.push_back(event);
  };
  FinalExchange exchange;
  options.on_event = [&](const TraceEvent& event) {
    exchange.take(event, prepared.scenario.nodes);
    if (has_driver) keep(event);
    if (event.kind == EventKind::fact) facts.emplace(event.number, event.fact.type->name);
    if (event.kind == EventKind::crash && !first_crash) first_crash = event.number;
  };
  options.keep_record = options.record_messages = !options_.folder.empty();
  const api::RunOutcome run = api::run(registry, prepared, options);
  const Violation* violation = run.violation();
  example.lacks_crash = violation != nullptr && has_crash_rule(test.scenario) &&
                        (!first_crash || *first_crash > violation->event);
  if (finding.fingerprint != 0 && violation == nullptr) {
    grading_.control.warn({"test " + std::to_string(test.number) +
                           ": the failure does not recur, so the program is not deterministic; "
                           "`ordain run --verify` finds the cause"});
  }
  Violation end;  // for a run that breaks only a rule of the grader
  end.event = run.result.events;
  const Violation& shown = violation != nullptr ? *violation : end;
  NumberedSteps steps =
      shrunk != nullptr ? *shrunk : api::counterexample(registry, prepared, shown, options.control);
  end_at(shown, steps);
  if (test.runs_program()) hide_internals(steps);
  example.lines = excerpt_of(steps, witness_facts(shown, facts), kExcerptLines);
  example.steps = steps.count;
  if (scenario.protocol == "maelstrom" && shown.subject.node.valid()) {
    narrow_to_server(shown.subject.node, exchange, Names(prepared.scenario.nodes, {}), steps,
                     example);
  }
  // Messages are large, so without a driver only a second run keeps them, if they are needed.
  const bool names_subject =
      !has_driver && scenario.protocol == "maelstrom" && pending_subject_of(shown);
  if (names_subject) {
    api::RunOptions again;
    again.control = options.control;
    again.on_event = keep;
    api::run(registry, prepared, again);
  }
  if (has_driver || names_subject) narrow_to_subject(prepared, shown, events, example);
  if (options_.folder.empty()) return;
  example.run = run;
  example.numbered = std::move(steps);
}

void Examples::save(const LabTest& test, const Finding& finding, Value repro,
                    Example& example) const {
  const Registry& registry = grading_.registry_of(test);
  const api::RunOutcome run = *std::exchange(example.run, std::nullopt);
  repro.erase("$schema");
  if (test.runs_program())  // the shrinker's description would outlive a fix
    repro.set("about", Value::string("A run of the test " + to_json(test.name) + "."));
  // The hidden seeds' results stay out of the file. A bound holds only for the test's own seeds.
  if (finding.visible.failed > 0 && !has_bounds(run.scenario))
    record_failure_rate(repro, finding.visible.run, finding.visible.failed);
  ProgramLauncher* launcher = launcher_of(registry, run.scenario.protocol);
  if (launcher != nullptr) record_processor(repro);
  if (launcher != nullptr && options_.lists_files) record_program_files(repro, *launcher);
  report::RunPage page = report::describe_run(run, std::move(example.numbered));
  word_for_students(grading_, test, finding, page);
  until_stopped(grading_,
                [&] { report::add_variables(registry, run, {grading_.control.stop}, page); });
  std::error_code ignored;
  std::filesystem::create_directories(options_.folder, ignored);
  const FolderLock lock(options_.folder);
  const std::string stem = std::to_string(test.number) + "-" + safe_file_name(finding.rule.name);
  const std::string path =
      std::filesystem::path(options_.folder) / unused_name(options_.folder, stem, repro);
  if (!write(path + ".json", write_scenario(repro))) return;
  example.repro = path + ".json";
  page.command = command_of("replay") + shell_word(context_.shown_path(example.repro)) +
                 context_.replay_words(test);
  if (write(path + ".html", report::run_page_html(page, run))) example.page = path + ".html";
}

// The score does not depend on these files, so an error is only a warning.
bool Examples::write(const std::string& path, const std::string& text) const {
  try {
    std::error_code ignored;
    // The folder may be a student's, and a link in it must not redirect root's write.
    if (std::filesystem::is_symlink(path, ignored)) std::filesystem::remove(path, ignored);
    write_own_file("--out", path, text, grading_.control.warn);
    return true;
  } catch (const InputError& error) {
    grading_.control.warn({error.what()});
    return false;
  }
}

}  // namespace ordain::grader
