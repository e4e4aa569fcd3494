#include "tools/cli/run_report.h"

#include <algorithm>
#include <utility>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/story.h"
#include "tools/cli/ask_why.h"
#include "tools/cli/counterexample_text.h"
#include "tools/cli/evidence_report.h"
#include "tools/cli/job_results.h"
#include "tools/cli/prediction.h"
#include "tools/cli/result_line.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

// A protocol has dozens of probes, and a run needs few of them: a longer list is cut short.
constexpr size_t kAllListed = 7;
constexpr size_t kListedOfMore = 5;

std::string violation_text(const Violation& own, const RunReport& report, const Palette& palette) {
  const NumberedSteps* shown = report.shown;
  if (shown != nullptr && shown->violation.property != own.property) shown = nullptr;
  const Violation& violation = shown != nullptr ? shown->violation : own;
  const std::string& group = report.names.groups()[violation.group].name;
  const std::string node = shown != nullptr   ? shown->violating_node
                           : own.node.valid() ? report.names.node(own.node)
                                              : "";
  const std::string at = !node.empty() ? " on " + node : group.empty() ? "" : " in " + group;
  return labelled(palette, "violated",
                  palette.paint(Colour::bold, violation.property) + at + " at " +
                      format_seconds(violation.time.ns) + ", event " +
                      std::to_string(violation.event)) +
         labelled(palette, "", shown != nullptr ? headline_with_details(*shown) : own.reason) +
         labelled(palette, "",
                  palette.paint(Colour::dim, "fingerprint " + hex64(violation.fingerprint)));
}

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

// Counts lost and duplicated messages too, so that the total is the one that `shrink` reports.
std::string faults_text(const RunResult& result) {
  std::map<std::string, uint64_t> counts = {{"lost message", result.messages.lost},
                                            {"duplicated message", result.messages.duplicated}};
  for (const auto& [kind, times] : result.faults) {
    if (!is_disk_effect(kind)) counts[words(kind)] = times;
  }
  const uint64_t lost_writes = std::exchange(counts["lost write"], 0);  // follow from other faults
  uint64_t total = 0;
  for (const auto& [kind, times] : counts) total += times;
  if (total == 0) return "";
  return std::to_string(total) + " injected: " + counts_text(counts) +
         (lost_writes == 0 ? "" : "; they caused " + count(lost_writes, "lost write"));
}

// A property that the program's registry does not list may be a liveness property.
bool lacks_liveness_property(const Scenario& scenario) {
  if (scenario.nodes.subject() != TestSubject::protocol) return false;
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = builtin_registry().find(group.protocol);
    if (protocol == nullptr) return false;
    for (const std::string& name : group.properties) {
      const auto is_of_other_kind = [&](const PropertyEntry& entry) {
        return entry.name == name && entry.kind != PropertyKind::eventually;
      };
      if (std::none_of(protocol->properties.begin(), protocol->properties.end(), is_of_other_kind))
        return false;
    }
  }
  return true;
}

std::string core_text(const RunReport& report) {
  const std::vector<NodeId>& core = report.result.core;
  std::vector<NodeId> healed, stopped;
  for (const NodeId node : report.names.groups().servers()) {
    (std::count(core.begin(), core.end(), node) > 0 ? healed : stopped).push_back(node);
  }
  if (stopped.empty()) return "checked with all servers healed";
  return "checked with " + node_list(healed, report.names, ", ") + " healed and " +
         node_list(stopped, report.names, ", ") + " stopped";
}

// Returns what follows core_text().
std::string lateness_text(const RunReport& report) {
  const LivenessResult& liveness = report.result.liveness;
  const std::string waited = approximate_duration(liveness.waited) + " after healing";
  switch (liveness.outcome) {
    case LivenessOutcome::late:
      return "; late: recovered " + waited;
    case LivenessOutcome::never:
      return "; never recovered: still pending " + waited + " (/liveness/grace)";
    case LivenessOutcome::missed_deadline:
      return "; missed the deadline " + waited + " (/liveness/bound)";
    default:
      return "";
  }
}

// Returns what to do about a simulated run that lacks the violation which its scenario expects.
std::string missing_violation_text(const RunReport& report, const Palette& palette) {
  const Expectation& expect = report.scenario.expect;
  const std::vector<Violation>& violations = report.result.violations;
  if (expect.verdict != Verdict::violation || report.expected() || report.live ||
      !report.headline.empty() || report.result.verdict == Verdict::undecided) {
    return "";
  }
  for (const Violation& violation : violations) {
    if (violation.property == expect.violates) return "";
  }
  if (report.scenario.story) {
    if (violations.empty() || violations.front().property == kStoryProperty) return "";
    return labelled(palette, "hint",
                    "A run ends at its first violation. To go on, add \"properties\": [\"-" +
                        violations.front().property + "\"].");
  }
  if (!violations.empty() && expect.tolerates(violations.front().property)) {
    const std::string& newer = violations.front().property;
    return labelled(palette, "hint",
                    newer + " is a newer property than " + expect.violates +
                        ", and may have ended the run early. To leave it out, add \"-" + newer +
                        R"(" to "properties".)");
  }
  return labelled(palette, "hint",
                  "A seed may give another run after a change to the protocol or to Ordain. If the "
                  "bug is still there, search for it with `" +
                      command_of("fuzz") + "SCENARIO`, and keep the repro that it saves.") +
         older_rules_text(report.scenario, palette);
}

// Returns the violations, their causes, and the commands that lead further.
std::string findings_text(const RunReport& report, const Palette& palette) {
  const std::vector<Violation>& violations = report.result.violations;
  std::string out;
  for (const Violation& violation : violations) {
    out += violation_text(violation, report, palette);
  }
  out += labelled_command(palette, "reproduce", report.replay);
  if (report.why != nullptr) out += labelled(palette, "why", report.why->cause);
  if (!report.without.empty()) {
    const bool expects_pass = report.scenario.expect.verdict == Verdict::pass;
    out += labelled_command(
        palette, "counterfactual",
        report.without + (expects_pass ? "" : R"( --set '/expect={"verdict":"pass"}')"));
  }
  const bool history = std::any_of(violations.begin(), violations.end(), [](const Violation& v) {
    return v.property == "linearizable" || v.property == "strict_serializable";
  });
  if (history) {
    out += labelled_command(palette, "visualize",
                            report.replay + " --quiet --history why.edn; " + command_of("check") +
                                "why.edn --html why.html");
  }
  for (const api::MutantActivity& planted : report.planted) {
    out += labelled(palette, "mutant", planted.text(report.names));
  }
  return out;
}

// Does not repeat the steps of `timeline` merely to leave out one or two.
std::string why_text(const ToldWhy& why, const std::string& timeline, const Palette& palette) {
  constexpr int kFewSteps = 2;
  const std::vector<NumberedStep>& steps = why.counterexample.steps;
  const auto left_out = std::count_if(steps.begin(), steps.end(), [](const NumberedStep& step) {
    return !step.highlighted && step.relevance != Relevance::idle;
  });
  if (left_out <= kFewSteps &&
      timeline.find(steps_text(why.counterexample, palette)) != std::string::npos) {
    return wrapped(palette, "Steps to check first: those of the counterexample above.");
  }
  const char* source = why.shrunk ? kShrunkRemark : "of this run";
  return wrapped(palette, std::string("Steps to check first (") + source + "):") +
         steps_text(why.counterexample.highlights(), palette);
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

std::string statistics_text(const RunReport& report, const Palette& palette) {
  const RunResult& result = report.result;
  std::string out = old_rules_row(report.scenario, palette);
  if (report.shows_other_run)
    return out + report.workload_statistics + verified_row(report, palette);
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty()) out += labelled(palette, label, text);
  };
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
  add("swarm", with_rounded_durations(join(drawn_of(report), ", ")));
  add("faults", faults_text(result));
  if (!result.core.empty() && !report.scenario.nodes.is_cluster_file()) {
    add("liveness", lacks_liveness_property(report.scenario)
                        ? "not checked: this run has no liveness property"
                        : core_text(report) + lateness_text(report));
  }
  if (report.scenario.story && !report.scenario.liveness.on) {
    add("liveness", R"(not checked: a story heals only with "liveness": true)");
  }
  add("known", known_failures_text(result.known_failures, "time"));
  add("probes", counts_text(result.probes));
  add("coverage", missed_probes(result.probes));
  if (!report.live) add("digest", result.digest.hex());
  out += verified_row(report, palette);
  if (report.prediction != nullptr) out += report.prediction->text(palette);
  return out;
}

}  // namespace

RunReport report_of(const api::RunOutcome& run, const std::string& again,
                    const std::string& as_run) {
  RunReport out{run.scenario, run.result, run.names, false, again, run.unsent_operations};
  out.conclusion = run.conclusion;
  out.planted = run.mutants;
  if (run.steps.of_programs) out.shown = &run.steps;
  if (run.cause) out.why = &*run.cause;
  if (run.cause && !as_run.empty()) out.without = without_command(*run.cause, as_run);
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
  return labelled(palette, "hint",
                  "A scenario for an earlier release may need that release's rules: add the key "
                  R"("fault_semantics" with "0.10" for Ordain 0.10, "0.8" for Ordain 0.9, )"
                  R"("0.4" for Ordain 0.4 to 0.8, or "0.3" for older ones.)");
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

std::string header_text(const Scenario& scenario, uint64_t seed, const Palette& palette) {
  return header_text(scenario, std::to_string(seed), palette);
}

std::string header_text(const Scenario& scenario, const std::string& seed, const Palette& palette) {
  std::string out =
      palette.paint(Colour::bold, scenario.name) + ": " + scenario.protocol + ", " +
      (scenario.groups.size() > 1
           ? count(scenario.groups.size() - (scenario.groups.back().of_groups ? 1 : 0), "group") +
                 " with "
           : "") +
      count(scenario.nodes.servers().size(), "server");
  if (const size_t clients = scenario.nodes.clients().size(); clients > 0) {
    out += " and " + count(clients, "client");
  }
  out += ", seed " + seed + "\n";
  return out + wrapped(palette, scenario.about, "  ") + "\n";
}

std::string report_text(const RunReport& report, const Palette& palette) {
  const std::string headline =
      report.headline.empty() ? result_line(report.conclusion, palette) : report.headline;
  const std::string result =
      headline + findings_text(report, palette) + missing_violation_text(report, palette) + "\n";
  const std::string why =
      report.why == nullptr ? "" : why_text(*report.why, report.timeline, palette) + "\n";
  return (report.timeline.empty() ? "\n" + result : result + report.timeline + "\n") +
         statistics_text(report, palette) + "\n" + why + headline +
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

void tell(const RunReport& report, const OutputOptions& output, std::chrono::nanoseconds spent) {
  const Palette palette = output.palette();
  if (!output.json()) {
    return write_to(stdout,
                    output.quiet ? quiet_text(report, palette) : report_text(report, palette));
  }
  const std::string json = json_line([&](JsonWriter& out) {
    write_members(out, report);
    out.field("wall_ms", std::chrono::duration_cast<std::chrono::milliseconds>(spent).count());
  });
  write_to(stdout, json);
}

}  // namespace ordain::cli
