#include "tools/report/pages/failure_page.h"

#include <filesystem>
#include <fstream>
#include <set>

#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/run/export/event_text.h"
#include "tools/api/run_steps.h"
#include "tools/files/own_files.h"
#include "tools/report/document_html.h"
#include "tools/report/pages/protocol_summary.h"
#include "tools/report/pages/state_samples.h"
#include "tools/report/plot_page.h"

namespace ordain::report {
namespace {

constexpr uint64_t kMostRepeatedEvents = 1'000'000;
// Messages and steps cost several times as much as the run, and --no-shrink asks for speed.
constexpr uint64_t kMostDetailedEvents = 5000, kMostNumberedEvents = 100'000;

void add_failure_details(const api::SavedFailure& saved, RunPage& page) {
  const DistinctFailure& failure = saved.failure;
  page.verdict = failure.is_undecided() ? "UNDECIDED" : failure.expected ? "EXPECTED" : "FAILED";
  page.tone = failure.is_undecided() || failure.expected ? "unsure" : "bad";
  page.command = failure.again;
  page.seed =
      failure.first.token.empty() ? std::to_string(failure.first.seed()) : failure.first.token;
  if (failure.count > 1) page.labels.push_back("in " + count(failure.count, "run"));
  page.labels.push_back(saved.shrunk ? "shrunk to " + saved.steps.length() : "not shrunk");
  if (saved.shrinking_cut_short) page.labels.emplace_back("a smaller run may exist");
  page.notes.push_back(saved.trouble);
  page.links = {{"All results", "index.html"},
                {"Repro", std::filesystem::path(saved.repro).filename()}};
}

std::string saved_packages(const Scenario& repro) {
  const Value* versions = repro.tree.at_pointer("/repro/versions");
  std::vector<std::string> out;
  for (size_t i = 0; versions != nullptr && i < versions->keys.size(); ++i) {
    out.push_back(versions->keys[i].name + " " + versions->items[i].text);
  }
  return join(out, ", ");
}

void add_scenario(const Registry& registry, const Scenario& scenario, RunPage& page) {
  page.mutants = enabled_mutants(registry, scenario);
  page.settings = changed_settings(registry, scenario);
  if (registry.find(scenario.protocol)->runs_programs) return;
  if (!page.command.empty()) page.explorer_command = page.command + " --html explorer.html";
}

// Liveness fails at no single moment, and the run may have waited beyond the end of its trace.
std::string time_of(const Violation& violation) {
  return violation.kind == ViolationKind::liveness ? "" : "at " + format_seconds(violation.time.ns);
}

// The run alone does not give the verdict: a violation may be expected, or may disprove a fix.
void add_document(const Document& document, RunPage& page) {
  const std::string& summary = document.conclusion.summary;
  page.verdict = document.verdict();
  page.tone = tone_of(document);
  if (page.violation && !page.labels.front().starts_with(summary)) {
    const Violation& violation = *page.violation;
    if (summary.find(violation.property) != std::string::npos) page.labels = {time_of(violation)};
    page.labels.insert(page.labels.begin(), summary);
  }
  if (!page.violation) page.headline = summary;
  page.warnings = document.warnings;
  page.rows = blocks_html(document.blocks);
}

RunPage describe_saved_run(const Registry& registry, const api::SavedFailure& saved,
                           const api::RunOutcome& run) {
  RunPage page = describe_run(run, saved.steps.empty() ? run.steps : saved.steps);
  if (!page.violation) {
    page.headline = headline_of(saved.failure.violation, saved.steps);
    page.reason = (saved.steps.empty() ? saved.failure.violation : saved.steps.violation).reason;
  }
  if (api::saved_violation(run.scenario, run.result) == nullptr && !saved.failure.is_undecided()) {
    page.notes.emplace_back("The saved violation did not recur in the run that this page shows.");
  }
  add_failure_details(saved, page);
  add_scenario(registry, run.scenario, page);
  return page;
}

// The replicas of a site hold its state, so they also take its names.
std::vector<StateLayout> state_layouts(const Registry& registry, const Scenario& scenario) {
  std::vector<StateLayout> out;
  std::set<std::string> known;
  for (const ScenarioGroup& group : scenario.groups) {
    if (!known.insert(group.protocol).second) continue;
    for (const StateLayout& layout : registry.find(group.protocol)->state_layouts) {
      if (!group.of_groups) {
        out.push_back(layout);
        continue;
      }
      for (StateLayout& replica : out) {
        replica.items.insert(replica.items.end(), layout.items.begin(), layout.items.end());
        replica.words.insert(replica.words.end(), layout.words.begin(), layout.words.end());
        if (!replica.routine.empty() && !layout.routine.empty()) replica.routine += '|';
        replica.routine += layout.routine;
      }
    }
  }
  return out;
}

void add_state_samples(const PreparedRun& prepared, const api::RunOutcome& run,
                       const api::Control& control, RunPage& page) {
  page.states = state_samples(prepared, run, page.steps, control);
  if (page.states.empty())
    page.notes.emplace_back("The servers' states are too large for this page.");
}

// Repeats the run, and adds the protocol's evidence to the page that `describe` makes of it.
// `events` is the length of the run, or 0 for a page with all details.
std::string repeat_for_page(const Registry& registry, const PreparedRun& prepared, uint64_t events,
                            const NumberedSteps& known, const api::Control& control,
                            const std::function<RunPage(const api::RunOutcome&)>& describe) {
  ProtocolSummary summary(registry, prepared.scenario);
  api::RunOptions options;
  options.keep_history = false;
  options.keep_record = true;
  const bool runs_programs = registry.find(prepared.scenario.protocol)->runs_programs;
  options.record_messages = events <= kMostDetailedEvents;
  options.number_steps =
      known.empty() && events <= (runs_programs ? kMostDetailedEvents : kMostNumberedEvents);
  options.control.stop = control.stop;
  EvidenceSubjects subjects;
  options.on_event = [&](const TraceEvent& event) {
    summary.take(event);
    subjects.take(event);
  };
  const api::RunOutcome run = api::run(registry, prepared, options);
  RunPage page = describe(run);
  if (page.violation)
    page.subjects =
        subjects.of(*page.violation, prepared.spec.groups[page.violation->group], run.names);
  page.summary = summary.lines();
  page.tasks = summary.tasks(run.record->end);
  if (runs_programs) {
    add_variables(registry, run, control, page);
  } else {
    add_state_samples(prepared, run, control, page);
    page.layouts = state_layouts(registry, prepared.scenario);
  }
  return run_page_html(page, run);
}

}  // namespace

std::string page_of_failure(const api::SavedFailure& saved) {
  if (saved.repro.empty()) return "";
  return std::filesystem::path(saved.repro).replace_extension(".html");
}

bool is_result_page(const std::string& path) {
  constexpr std::streamsize kHeadBytes = 20'000;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  std::string head(kHeadBytes, ' ');
  std::ifstream(path).read(head.data(), kHeadBytes);
  return head.find(kResultPageMark) != std::string::npos;
}

bool may_save_result_page(const std::string& path, const Warn& warn) {
  std::error_code ignored;
  if (!exists(std::filesystem::symlink_status(path, ignored)) || is_result_page(path)) return true;
  warn({"no page is saved as " + path + ", because another file has that name"});
  return false;
}

bool save_result_page(const std::string& path, const std::string& text, const Warn& warn) {
  if (!may_save_result_page(path, warn)) return false;
  try {
    write_own_file("--out", path, text, warn);
    return true;
  } catch (const InputError& error) {
    warn({error.what()});
    return false;
  }
}

RunPage describe_run(const api::RunOutcome& run, NumberedSteps steps) {
  RunPage page{run.scenario.name, std::string(api::name_of(run.status)), tone_of(run.status),
               run.conclusion.summary, run.result.undecided};
  page.steps = std::move(steps);
  const RunRecord& record = *run.record;
  if (!record.violation) return page;
  const Violation& violation = *record.violation;
  page.violation = violation;
  page.headline = record.headline;
  page.reason = violation.reason;
  const std::string time = time_of(violation);
  page.labels = {violation.property + " is violated" + (time.empty() ? "" : " " + time)};
  if (!record.property_about.empty()) {
    page.notes = {"The property " + violation.property + ": " + record.property_about};
  }
  return page;
}

void add_variables(const Registry& registry, const api::RunOutcome& run,
                   const api::Control& control, RunPage& page) {
  // An undecided run may have reached a limit, which would take seconds again.
  if (run.scenario.nodes.subject() != TestSubject::workload || !run.result.undecided.empty())
    return;
  const PreparedRun prepared = api::prepare(registry, run.scenario);
  if (shows_variables(prepared)) add_state_samples(prepared, run, control, page);
}

std::string page_of_run(const Document& document, const Registry& registry,
                        const PreparedRun& prepared, NumberedSteps steps,
                        const std::string& command, const api::Control& control,
                        std::string plots) {
  return repeat_for_page(registry, prepared, 0, steps, control, [&](const api::RunOutcome& run) {
    if (steps.empty()) steps = run.steps;
    RunPage page = describe_run(run, std::move(steps));
    add_document(document, page);
    page.command = command;
    page.plots = std::move(plots);
    page.seed =
        std::to_string(run.result.seed) + (run.scenario.repro() != nullptr ? " of the repro" : "");
    add_scenario(registry, run.scenario, page);
    return page;
  });
}

void save_failure_page(const Registry& registry, const api::SavedFailure& saved,
                       const api::RunOutcome& run, std::vector<PageStack> stacks,
                       std::string software, const Warn& warn) {
  RunPage page = describe_saved_run(registry, saved, run);
  if (software.empty()) software = saved_packages(run.scenario);
  if (!software.empty()) page.notes.push_back("Programs: " + software);
  add_variables(registry, run, {}, page);
  page.stacks = std::move(stacks);
  for (const api::NodeExcerpt& each : saved.last_states) {
    const char* start = each.kind == "stall" ? "In Python, " : "At the end, ";
    page.stacks.push_back({each.node, each.lines, start + each.title});
  }
  if (!saved.evidence.empty()) {
    const std::string folder = std::filesystem::path(saved.evidence).filename();
    page.links.push_back({"History", folder + "/history.edn"});
    for (const char* name : {"file-calls.txt", "acknowledged.txt", "start.sh"}) {
      std::error_code ignored;
      if (std::filesystem::exists(saved.evidence + "/" + name, ignored))
        page.links.push_back({name, folder + "/" + name});
    }
    for (const NodeId server : run.names.groups().servers()) {
      const std::string log = run.names.node(server) + ".log";
      std::error_code ignored;
      if (!std::filesystem::exists(saved.evidence + "/node-logs/" + log, ignored)) continue;
      page.links.push_back({log, folder + "/node-logs/" + log});
    }
  }
  save_result_page(page_of_failure(saved), run_page_html(page, run), warn);
}

void save_failure_page(const Registry& registry, const api::SavedFailure& saved,
                       const api::Control& control) {
  if (saved.repro.empty()) return;
  const DistinctFailure& failure = saved.failure;
  try {
    const Scenario scenario = api::load(registry, saved.repro);
    if (is_lost(failure.first) || (failure.is_undecided() && !saved.shrunk) ||
        saved.shrunk.value_or(failure.first.counts).events > kMostRepeatedEvents) {
      const Violation& violation = saved.steps.empty() ? failure.violation : saved.steps.violation;
      RunPage page{violation.property, "", "", headline_of(violation, saved.steps),
                   violation.reason};
      page.steps = saved.steps;
      add_failure_details(saved, page);
      add_scenario(registry, scenario, page);
      save_result_page(page_of_failure(saved), run_page_html(page), control.warn);
      return;
    }
    const PreparedRun prepared = api::prepare(registry, scenario);
    const uint64_t events = saved.shrunk ? 0 : failure.first.counts.events;
    const auto describe = [&](const api::RunOutcome& run) {
      return describe_saved_run(registry, saved, run);
    };
    save_result_page(page_of_failure(saved),
                     repeat_for_page(registry, prepared, events, saved.steps, control, describe),
                     control.warn);
  } catch (const InputError& error) {
    control.warn({"no page is saved: " + std::string(error.what())});
  }
}

}  // namespace ordain::report
