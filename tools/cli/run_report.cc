#include "tools/cli/run_report.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/record/run_record.h"
#include "sim/scenario/systems.h"
#include "sim/story/story.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/prediction.h"
#include "tools/cli/reports/checked_text.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/fault_words.h"
#include "tools/cli/reports/job_results.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/story_report.h"

namespace ordain::cli {
namespace {

// A protocol has dozens of probes, and a run needs few of them: a longer list is cut short.
constexpr size_t kAllListed = 7;
constexpr size_t kListedOfMore = 5;

std::string messages_text(const MessageCounts& messages) {
  return fmt::format("{} sent, {} delivered, {} dropped", messages.sent, messages.delivered,
                     messages.dropped) +
         (messages.duplicated > 0 ? fmt::format(", {} duplicated", messages.duplicated) : "");
}

std::string operations_text(const RunReport& report) {
  const auto& [invoked, ok, failed, indeterminate] = report.result.operations;
  if (invoked == 0) return "";
  std::string out = fmt::format("{} invoked: {} ok", invoked, ok);
  if (failed > 0) out += fmt::format(", {} failed", failed);
  if (report.unasked > 0) out += fmt::format(" ({} never sent)", report.unasked);
  return fmt::format("{}, {} indeterminate", out, indeterminate);
}

// Rounded to a tenth.
std::string disks_text(const RunReport& report) {
  std::string out = count(report.fdatasyncs, "fdatasync");
  const uint64_t tenths = (report.result.operations.ok * 20 / report.fdatasyncs + 1) / 2;
  if (tenths == 0) return out;
  return fmt::format("{}, {}.{} operations per fdatasync", out, tenths / 10, tenths % 10);
}

std::string outputs_text(const RunResult& result) {
  const std::map<std::string, Bytes> files = saved_files(result.outputs);
  if (files.empty()) return "";
  uint64_t bytes = 0;
  for (const auto& [name, contents] : files) bytes += contents.size();
  return count(files.size(), "file") + ", " + count(bytes, "byte") +
         "; `--output FOLDER` writes them";
}

// Returns what to do about a simulated run that lacks the violation which its scenario expects.
Blocks missing_violation_text(const RunReport& report) {
  const Expectation& expect = report.scenario.expect;
  if (expect.verdict != Verdict::violation || report.expected() || report.live ||
      report.scenario.story || report.is_replayed || report.result.verdict == Verdict::undecided) {
    return {};
  }
  return row("hint",
             "A seed may give another run after a change to the protocol or to Ordain. If the "
             "bug is still there, search for it with `" +
                 suggested_command(report.registry, "fuzz", "SCENARIO").text() +
                 "`, and keep the repro that it saves.") +
         older_rules_text(report.scenario);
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
Blocks brief_statistics(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  const bool is_sampled = has_swarm(report.scenario);
  std::string faults = faults_text(result, true);
  if (!faults.empty() && !result.outputs.empty() && !result.struck.empty() && is_sampled) {
    faults += fmt::format(" (in {}, including any after the job)",
                          approximate_duration(result.virtual_time - Time{}));
  }
  return Drawing{(is_sampled ? brief_job_results : job_results_text)(result.outputs, palette)} +
         list_row("output", outputs_text(result)) + list_row("faults", faults) +
         story_rows(report) + list_row("checked", safety_text(report)) +
         unchecked_row(unchecked_properties(report)) + list_row("liveness", liveness_text(report)) +
         list_row("known", known_failures_text(result.known_failures, "time")) +
         list_row("coverage", is_simulated_protocol(report) ? "" : missed_probes(result.probes)) +
         list_row("digest", fmt::format("{} (a hash of all {})", result.digest.hex(),
                                        count(result.events, "event"))) +
         old_rules_row(report.scenario) + verified_row(report.scenario, report.verified);
}

Blocks mutant_rows(const RunReport& report) {
  Blocks out;
  for (const api::MutantActivity& mutant : report.planted)
    out += row("mutant", mutant.text(report.names));
  return out;
}

Blocks blocks_of_violation(const RunReport& report, const Palette& palette) {
  Blocks out = violation_rows(report);
  if (!report.shows_other_run) out += mutant_rows(report);
  out += Gap{} + report.timeline + Gap{};
  if (report.shown != nullptr)
    out += StepList{*report.shown, report.shows_other_run ? "shrunk" : "", report.verbose} + Gap{};
  if (report.why != nullptr)
    out += row("why", report.why->cause) + command_row("counterfactual", report.without);
  return out + missing_violation_text(report) + statistics_rows(report, palette) +
         reproduce_row(report.replay) + report.closing;
}

// The verdict follows the timeline, where a terminal leaves it in view.
Blocks blocks_without_violation(const RunReport& report, const Palette& palette) {
  const Blocks hint = missing_violation_text(report), again = reproduce_row(report.replay);
  if (report.is_brief || is_simulated_protocol(report)) {
    return report.timeline +
           (report.is_brief ? brief_statistics(report, palette)
                            : Gap{} + statistics_rows(report, palette)) +
           mutant_rows(report) + Gap{} + VerdictLine{} + hint + again;
  }
  return (report.verbose || report.live ? Gap{} : Blocks()) + VerdictLine{} + mutant_rows(report) +
         hint + Gap{} + report.timeline + Gap{} + statistics_rows(report, palette) + Gap{} +
         VerdictLine{} + again;
}

}  // namespace

Blocks verified_row(const Scenario& scenario, bool is_verified) {
  if (!is_verified) return {};
  return row("verified", scenario.nodes.subject() == TestSubject::workload
                             ? "determinism check: a cold start and a copy match step by step"
                         : scenario.nodes.is_cluster_file()
                             ? "determinism check: two processes of each node match step by step"
                             : "determinism check: 2 of 2 reruns match event by event");
}

Blocks statistics_rows(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  Blocks out = story_rows(report) + old_rules_row(report.scenario);
  if (report.shows_other_run)
    return out + report.workload_statistics + verified_row(report.scenario, report.verified);
  if (report.is_brief || (report.shown != nullptr && !report.verbose))
    return out + row("digest", result.digest.hex()) +
           verified_row(report.scenario, report.verified);
  if (const Violation* violation = main_violation(report.scenario, result))
    out += row("fingerprint", hex64(violation->fingerprint));
  out += row("ran", "{} of {} time, {}", format_seconds(result.virtual_time.ns),
             report.live ? "real" : "virtual", count(result.events, "event")) +
         row("messages", messages_text(result.messages)) +
         Drawing{job_results_text(result.outputs, palette)} + row("output", outputs_text(result)) +
         row("operations", operations_text(report)) + report.workload_statistics;
  if (report.fdatasyncs > 0) out += row("disks", disks_text(report));
  if (report.state_in_memory)
    out += row("storage", "on tmpfs, where fdatasync does nothing; set TMPDIR to a disk");
  out += row("sampled", sampled_text(report.scenario, result)) +
         row("faults", faults_text(result)) + unchecked_row(unchecked_properties(report)) +
         row("liveness", liveness_text(report)) +
         row("known", known_failures_text(result.known_failures, "time"));
  out += is_simulated_protocol(report) ? coverage_rows(report)
                                       : row("probes", counts_text(result.probes)) +
                                             row("coverage", missed_probes(result.probes));
  out += row("digest", report.live ? "" : result.digest.hex()) +
         verified_row(report.scenario, report.verified);
  return report.prediction != nullptr ? out + report.prediction->blocks() : out;
}

std::string brief_of(const RunReport& report) {
  const RunResult& result = report.result;
  std::string out =
      fmt::format("{}, seed {}", report.scenario.name,
                  report.seed_token.empty() ? std::to_string(result.seed) : report.seed_token);
  if (!report.conclusion.passed() || result.verdict != Verdict::pass)
    out += ": " + report.conclusion.summary;
  const bool is_shrunk_run = report.shows_other_run && report.shown != nullptr;
  const std::vector<Violation> violations =
      is_shrunk_run ? std::vector{report.shown->violation} : result.violations;
  for (const Violation& violation : violations) {
    const std::string& reason = violation.reason;  // a program's output follows its first line
    out += "; " + (violations.size() > 1 ? violation.property + ": " : "") +
           reason.substr(0, reason.find('\n'));
  }
  if (report.why != nullptr) out += "; why: " + report.why->cause;
  return report.live ? out : out + "; digest " + result.digest.hex();
}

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

Blocks older_rules_text(const Scenario& scenario) {
  if (scenario.tree.find("fault_semantics") != nullptr || scenario.repro() != nullptr) return {};
  return row("hint",
             "A scenario for an earlier release may need that release's rules: add the key "
             R"("fault_semantics" with its engine, such as "0.14" for Ordain 0.14. That is )"
             R"("0.8" for Ordain 0.9, "0.4" for Ordain 0.4 to 0.8, and "0.3" for older ones.)");
}

Blocks old_rules_row(const Scenario& scenario) {
  if (!scenario.rules().are_old()) return {};
  return row("rules", R"(old rules apply ("fault_semantics": ")" +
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
  if (const std::string kinds = scenario.nodes.kinds_text(); !kinds.empty())
    out += " (" + kinds + ")";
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

Document run_document(const RunReport& report, const Palette& palette) {
  const auto blocks =
      report.result.violations.empty() ? blocks_without_violation : blocks_of_violation;
  return {report.conclusion, blocks(report, palette), report.is_replayed ? "" : brief_of(report)};
}

Report make_report(const RunReport& report, const OutputOptions& output, int64_t wall_ms) {
  const auto members = [&](JsonWriter& out) {
    write_members(out, report);
    out.field("wall_ms", wall_ms);
  };
  return make_report(output, run_document(report, output.palette()), members);
}

std::string divergence_text(const Divergence& divergence, const Names& names) {
  const std::string node = divergence.node.valid() ? names.node(divergence.node) + ", " : "";
  return message_lines(stderr, "",
                       "nondeterminism: two runs of the same seed differ first at event " +
                           std::to_string(divergence.event) + ", " + node +
                           format_seconds(divergence.time.ns) + ": " + divergence.what);
}

}  // namespace ordain::cli
