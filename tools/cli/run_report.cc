#include "tools/cli/run_report.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/record/run_record.h"
#include "sim/scenario/systems.h"
#include "sim/story/story.h"
#include "tools/cli/prediction.h"
#include "tools/cli/reports/checked_text.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/fault_words.h"
#include "tools/cli/reports/job_results.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/reports/story_report.h"

namespace ordain::cli {
namespace {

// A protocol has dozens of probes, and a run needs few of them: a longer list is cut short.
constexpr size_t kAllListed = 7;
constexpr size_t kListedOfMore = 5;

std::string messages_text(const MessageCounts& messages) {
  std::string out = std::to_string(messages.sent) + " sent, " + std::to_string(messages.delivered) +
                    " delivered, " + std::to_string(messages.dropped) + " dropped";
  if (messages.duplicated > 0) out += ", " + std::to_string(messages.duplicated) + " duplicated";
  return out;
}

std::string operations_text(const RunReport& report) {
  const auto& operations = report.result.operations;
  std::string out =
      std::to_string(operations.invoked) + " invoked: " + std::to_string(operations.ok) + " ok";
  if (operations.failed > 0) out += ", " + std::to_string(operations.failed) + " failed";
  if (report.unasked > 0) out += " (" + std::to_string(report.unasked) + " never sent)";
  return out + ", " + std::to_string(operations.indeterminate) + " indeterminate";
}

// Rounded to a tenth.
std::string disks_text(const RunReport& report) {
  std::string out = count(report.fdatasyncs, "fdatasync");
  const uint64_t tenths = (report.result.operations.ok * 20 / report.fdatasyncs + 1) / 2;
  if (tenths == 0) return out;
  return out + ", " + std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) +
         " operations per fdatasync";
}

std::string outputs_text(const std::map<std::string, Bytes>& files) {
  uint64_t bytes = 0;
  for (const auto& [name, contents] : files) bytes += contents.size();
  return count(files.size(), "file") + ", " + count(bytes, "byte") +
         "; `--output FOLDER` writes them";
}

// Returns what to do about a simulated run that lacks the violation which its scenario expects.
std::string missing_violation_text(const RunReport& report, const Palette& palette) {
  const Expectation& expect = report.scenario.expect;
  if (expect.verdict != Verdict::violation || report.expected() || report.live ||
      report.scenario.story || !report.headline.empty() ||
      report.result.verdict == Verdict::undecided) {
    return "";
  }
  return labelled(palette, "hint",
                  "A seed may give another run after a change to the protocol or to Ordain. If the "
                  "bug is still there, search for it with `" +
                      suggested_command(report.registry, "fuzz", "SCENARIO").text() +
                      "`, and keep the repro that it saves.") +
         older_rules_text(report.scenario, palette);
}

std::string verified_row(const RunReport& report, const Palette& palette) {
  if (!report.verified) return "";
  return labelled(palette, "verified",
                  report.scenario.nodes.subject() == TestSubject::workload
                      ? "determinism check: a cold start and a copy match step by step"
                  : report.scenario.nodes.is_cluster_file()
                      ? "determinism check: two processes of each node match step by step"
                      : "determinism check: 2 of 2 reruns match event by event");
}

// Returns "" if the scenario's name already says which protocol it runs.
std::string protocol_prefix(const Scenario& scenario) {
  const BundledSystem* system = bundled_system(scenario.protocol);
  if (scenario.name == scenario.protocol) return "";
  if (system == nullptr) return scenario.protocol + ", ";
  return is_listed(scenario.name, listed_words(system->names)) ? ""
                                                               : words(scenario.protocol) + ", ";
}

bool is_simulated_protocol(const RunReport& report) {
  return !report.live && report.scenario.nodes.subject() == TestSubject::protocol;
}

// Returns the rows below a run's overview.
std::string brief_statistics(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  const bool is_sampled = has_swarm(report.scenario);
  std::string out = (is_sampled ? brief_job_results : job_results_text)(result.outputs, palette);
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty()) out += labelled_list(palette, label, text);
  };
  if (const std::map<std::string, Bytes> files = saved_files(result.outputs); !files.empty())
    add("output", outputs_text(files));
  const std::string faults = faults_text(result, true);
  const bool outlasts_job = !result.outputs.empty() && !result.struck.empty() && is_sampled;
  const std::string period = " (in " + approximate_duration(result.virtual_time - Time{}) +
                             ", including any after the job)";
  add("faults", faults + (outlasts_job && !faults.empty() ? period : ""));
  out += story_rows(report, palette);
  add("checked", safety_text(report));
  out += unchecked_row(unchecked_properties(report), palette);
  add("liveness", liveness_text(report));
  add("known", known_failures_text(result.known_failures, "time"));
  if (!is_simulated_protocol(report)) add("coverage", missed_probes(result.probes));
  add("digest", result.digest.hex() + " (a hash of all " + count(result.events, "event") + ")");
  return out + old_rules_row(report.scenario, palette) + verified_row(report, palette);
}

std::string statistics_text(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  std::string out = story_rows(report, palette) + old_rules_row(report.scenario, palette);
  if (report.shows_other_run)
    return out + report.workload_statistics + verified_row(report, palette);
  if (report.is_brief || (report.shown != nullptr && !report.verbose))
    return out + labelled(palette, "digest", result.digest.hex()) + verified_row(report, palette);
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty()) out += labelled(palette, label, text);
  };
  if (const Violation* violation = main_violation(report.scenario, result))
    add("fingerprint", hex64(violation->fingerprint));
  add("ran", format_seconds(result.virtual_time.ns) +
                 (report.live ? " of real time, " : " of virtual time, ") +
                 count(result.events, "event"));
  add("messages", messages_text(result.messages));
  out += job_results_text(result.outputs, palette);
  if (const std::map<std::string, Bytes> files = saved_files(result.outputs); !files.empty())
    add("output", outputs_text(files));
  if (result.operations.invoked > 0) add("operations", operations_text(report));
  out += report.workload_statistics;
  if (report.fdatasyncs > 0) add("disks", disks_text(report));
  if (report.state_in_memory) {
    add("storage", "on tmpfs, where fdatasync does nothing; set TMPDIR to a disk");
  }
  add("sampled", sampled_text(report.scenario, result));
  add("faults", faults_text(result));
  out += unchecked_row(unchecked_properties(report), palette);
  add("liveness", liveness_text(report));
  add("known", known_failures_text(result.known_failures, "time"));
  if (is_simulated_protocol(report)) {
    out += coverage_rows(report, palette);
  } else {
    add("probes", counts_text(result.probes));
    add("coverage", missed_probes(result.probes));
  }
  if (!report.live) add("digest", result.digest.hex());
  out += verified_row(report, palette);
  if (report.prediction != nullptr) out += report.prediction->text(palette);
  return out;
}

}  // namespace

RunReport report_of(const Registry& registry, const api::RunOutcome& run, const std::string& again,
                    const std::optional<CommandLine>& as_run) {
  RunReport out{registry, run.scenario, run.result, run.names, false, again, run.unsent_operations};
  out.conclusion = run.conclusion;
  out.planted = run.mutants;
  out.record = run.record.get();
  const NumberedSteps& steps = run.cause ? run.cause->counterexample : run.steps;
  if (!steps.empty()) out.shown = &steps;
  out.shows_other_run = run.cause && run.cause->shrunk;
  if (run.cause) out.why = &*run.cause;
  if (run.cause && run.cause->in_counterexample && as_run) {
    CommandLine without = as_run->with("--set", run.cause->setting);
    if (run.scenario.expect.verdict != Verdict::pass)
      without = without.with("--set", R"(/expect={"verdict":"pass"})");
    out.without = without.text();
  }
  return out;
}

std::vector<std::string> drawn_of(const RunReport& report) {
  std::vector<std::string> out = report.scenario.drawn;
  const auto& faults = report.result.swarm.on;
  out.insert(out.end(), faults.begin(), faults.end());
  return out;
}

std::string with_rounded_durations(std::string text) {
  for (size_t at = 0; (at = text.find_first_of("0123456789", at)) != text.npos;) {
    const size_t end = std::min(text.find_first_not_of("0123456789.mnsu", at), text.size());
    std::string word = text.substr(at, end - at);
    const std::optional<Duration> duration = parse_duration(word);
    if (duration && word.find('.') != word.npos) word = approximate_duration(*duration);
    text.replace(at, end - at, word);
    at += word.size();
  }
  return text;
}

std::string older_rules_text(const Scenario& scenario, const Palette& palette) {
  if (scenario.tree.find("fault_semantics") != nullptr || scenario.repro() != nullptr) return "";
  return labelled(
      palette, "hint",
      "A scenario for an earlier release may need that release's rules: add the key "
      R"("fault_semantics" with its engine, such as "0.14" for Ordain 0.14. That is )"
      R"("0.8" for Ordain 0.9, "0.4" for Ordain 0.4 to 0.8, and "0.3" for older ones.)");
}

std::string old_rules_row(const Scenario& scenario, const Palette& palette) {
  if (!scenario.rules().are_old()) return "";
  return labelled(palette, "rules",
                  R"(old rules apply ("fault_semantics": ")" +
                      std::string(scenario.rules().name()) +
                      R"x("); for the current ones, set that key to ")x" +
                      std::string(EngineRules().name()) + '"');
}

std::string counts_text(const std::map<std::string, uint64_t>& counts) {
  std::vector<std::string> parts;
  for (const auto& [name, times] : counts) {
    if (times > 0) parts.push_back(name + " " + std::to_string(times));
  }
  constexpr size_t kMostCounts = 100;  // a program's assertions can have thousands of messages
  return parts.size() > kMostCounts ? some_of(parts) : join(parts, ", ");
}

std::string some_of(const std::vector<std::string>& names) {
  if (names.size() <= kAllListed) return join(names, ", ");
  return join({names.begin(), names.begin() + kListedOfMore}, ", ") + " and " +
         std::to_string(names.size() - kListedOfMore) + " more (--format json lists all)";
}

std::string missed_probes(const std::map<std::string, uint64_t>& probes) {
  const std::vector<std::string> names = never_counted(probes);
  return names.empty() ? "" : "not reached: " + some_of(names);
}

std::string header_text(const Scenario& scenario, const std::string& seed, const Palette& palette,
                        bool is_brief) {
  std::string out =
      palette.paint(Colour::bold, scenario.name) + ": " + protocol_prefix(scenario) +
      (scenario.groups.size() > 1
           ? count(scenario.groups.size() - (scenario.groups.back().of_groups ? 1 : 0), "group") +
                 " with "
           : "") +
      count(scenario.nodes.servers().size(), "server");
  if (const size_t clients = scenario.nodes.clients().size(); clients > 0) {
    out += " and " + count(clients, "client");
  }
  // The rest of a swarm's description is about other seeds.
  const BundledSystem* system = bundled_system(scenario.protocol);
  const bool is_system = system != nullptr && is_listed(scenario.name, listed_words(system->names));
  const size_t stop = is_brief && (is_system || has_swarm(scenario)) ? scenario.about.find(". ")
                                                                     : std::string::npos;
  const std::string about =
      stop == std::string::npos ? scenario.about : scenario.about.substr(0, stop + 1);
  return wrapped(palette, out + ", seed " + seed) + wrapped(palette, about, "  ") + "\n";
}

std::string report_text(const RunReport& report, const Palette& palette) {
  if (!report.result.violations.empty()) {
    return failure_text(report,
                        missing_violation_text(report, palette) + statistics_text(report, palette),
                        palette);
  }
  const std::string headline =
      report.headline.empty() ? result_line(report.conclusion, palette) : report.headline;
  std::string mutants;
  for (const api::MutantActivity& mutant : report.planted)
    mutants += labelled(palette, "mutant", mutant.text(report.names));
  if (report.is_brief || is_simulated_protocol(report)) {
    return report.timeline + (report.is_brief ? "" : "\n") +
           (report.is_brief ? brief_statistics : statistics_text)(report, palette) + mutants +
           "\n" + headline + missing_violation_text(report, palette) +
           labelled_command(palette, "reproduce", report.replay);
  }
  const std::string result = headline + mutants + missing_violation_text(report, palette) + "\n";
  return (report.timeline.empty() ? "\n" + result : result + report.timeline + "\n") +
         statistics_text(report, palette) + "\n" + headline +
         labelled_command(palette, "reproduce", report.replay);
}

std::string quiet_text(const RunReport& report, const Palette& palette) {
  if (!report.headline.empty()) return report.headline;
  std::string out =
      painted(report.conclusion.status(), palette) + ": " + report.scenario.name + ", seed " +
      (report.seed_token.empty() ? std::to_string(report.result.seed) : report.seed_token);
  const bool plain_pass =
      report.conclusion.reasons.empty() && report.result.verdict == Verdict::pass;
  if (!plain_pass) out += ": " + report.conclusion.summary;
  for (const Violation& violation : report.result.violations) {
    const bool several = report.result.violations.size() > 1;
    out += "; " + (several ? violation.property + ": " : "") + violation.reason;
  }
  if (report.why != nullptr) out += "; why: " + report.why->cause;
  return out + (report.live ? "" : "; digest " + report.result.digest.hex()) + "\n";
}

Report make_report(const RunReport& report, const OutputOptions& output, int64_t wall_ms) {
  const auto members = [&](JsonWriter& out) {
    write_members(out, report);
    out.field("wall_ms", wall_ms);
  };
  return make_report(
      output, static_cast<int>(report.conclusion.status()),
      {[&] { return report_text(report, output.palette()); }, [&] { return report_line(members); },
       [&] { return quiet_text(report, output.palette()); }});
}

std::string divergence_text(const Divergence& divergence, const Names& names) {
  const std::string node = divergence.node.valid() ? names.node(divergence.node) + ", " : "";
  return message_lines(stderr, "",
                       "nondeterminism: two runs of the same seed differ first at event " +
                           std::to_string(divergence.event) + ", " + node +
                           format_seconds(divergence.time.ns) + ": " + divergence.what);
}

}  // namespace ordain::cli
