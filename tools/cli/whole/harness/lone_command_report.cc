#include "tools/cli/whole/harness/lone_command_report.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <utility>

#include "protocols/cluster/jobs/interference.h"
#include "protocols/cluster/jobs/lone_command.h"
#include "protocols/cluster/layout.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/socket_use.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/campaign/test_groups.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/lone_command.h"
#include "tools/cli/reports/command_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/run_report.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"

namespace ordain::cli {
namespace {

uint64_t runs_that_ended(const ScenarioOutcome& outcome, Verdict verdict) {
  uint64_t out = 0;
  for (const DistinctFailure& failure : outcome.failures) {
    if (failure.first.verdict == verdict && primary_failure(outcome, failure) == nullptr)
      out += failure.count;
  }
  return out;
}

// Returns "0.4%". The result is never rounded to 0% or to 100%.
std::string percentage_of_runs(uint64_t part, uint64_t all) {
  if (part * 2000 < all) return "under 0.1%";
  const uint64_t tenths =
      std::min<uint64_t>((part * 1000 + all / 2) / all, part < all ? 999 : 1000);
  return std::to_string(tenths / 10) + (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) +
         "%";
}

Blocks refused_host_rows(const api::RunOutcome& run) {
  std::vector<std::string> hosts;
  for (const auto& [node, use] : run.sockets) {
    for (const std::string& name : use->unknown_names) hosts.push_back(shortened(name, 100));
    for (const auto& [port, has_accepted] : use->destinations) {
      if (has_accepted) continue;
      hosts.push_back((port.address == SocketUse::kLoopback
                           ? "localhost"
                           : cluster::dotted_address(port.address)) +
                      ":" + std::to_string(port.number));
    }
  }
  if (hosts.empty()) return {};
  return row("refused", some_of(hosts) + "; the command can reach only the servers that it starts");
}

// A shell takes NAME=VALUE for a variable only if the name is outside the quotes.
std::string job_line(const std::vector<std::string>& words) {
  std::string out = "job:";
  const std::vector<std::string> variables = assignments_in(words);
  for (const std::string& word : words) {
    if (!is_listed(word, variables)) out += " " + shell_quoted(word);
  }
  return out;
}

// A remark begins with its node and time.
Blocks remark_row(const std::string& remark) {
  constexpr std::string_view kRefused = ": refused ";
  const size_t at = remark.find(": ");
  if (at == remark.npos || remark.compare(at, kRefused.size(), kRefused) != 0)
    return row("warning", remark);
  return row("refused", remark.substr(at + kRefused.size()));
}

Blocks leak_check_row(const std::map<std::string, uint64_t>& probes) {
  if (!probes.contains(cluster::kLeaksUnchecked)) return {};
  return row("leaks", "not checked, because LeakSanitizer cannot run under Ordain");
}

// Shrinking has removed the other stalls.
Blocks needed_stall_rows(const NumberedSteps& steps) {
  constexpr size_t kMostStalls = 5;
  std::vector<std::string> stalls;
  for (const NumberedStep& step : steps.steps) {
    if (step.kind == EventKind::stall)
      stalls.push_back("at " + format_seconds(step.time.ns) + ", " + step.text);
  }
  Blocks out;
  const size_t first = stalls.size() - std::min(stalls.size(), kMostStalls);
  if (first > 0) out = row("stalls", "the last of " + std::to_string(stalls.size()));
  for (size_t i = first; i < stalls.size(); ++i) out += row(out.empty() ? "stalls" : "", stalls[i]);
  return out;
}

// A run counts for each test that has failed in it.
Blocks test_group_rows(const std::vector<TestGroup>& groups) {
  Blocks out;
  for (const auto& [label, runs, seed] : groups) {
    out += row(out.empty() ? "tests" : "", "{}: {}, seed {}", label, count(runs, "run"), seed);
  }
  return out;
}

// Joins consecutive seeds as --seeds takes them: "2, 5..9".
std::string seed_list(const std::vector<std::string>& seeds) {
  std::vector<std::string> ranges;
  for (size_t first = 0, last = 0; first < seeds.size(); first = ++last) {
    const std::optional<uint64_t> number = parse_u64(seeds[first]);
    while (number && last + 1 < seeds.size() &&
           parse_u64(seeds[last + 1]) == *number + (last + 1 - first))
      ++last;
    ranges.push_back(seeds[first] + (last > first ? ".." + seeds[last] : ""));
  }
  return join(ranges, ", ");
}

// Of a failure whose tests the report has shown already, it quotes only a few lines that are new.
std::string with_new_lines_only(const Violation& violation, const std::set<std::string>& shown) {
  constexpr size_t kMostNewLines = 8;
  std::set<std::string> new_lines;
  for (const auto& [words, line] : quoted_output_of(violation)) {
    if (!shown.contains(words)) new_lines.insert(line);
  }
  std::istringstream reason(violation.reason);
  std::string out;
  std::getline(reason, out);
  if (new_lines.empty()) return out + "\nIts output has another combination of the lines above.";
  out += "\nIts output differs from those above in lines such as:";
  for (std::string line; std::getline(reason, line);) {
    if (new_lines.erase(line) > 0 && new_lines.size() < kMostNewLines) out += '\n' + line;
  }
  return out;
}

Blocks misplaced_flag_row(const ProgramOptions& program) {
  for (const std::string& word : program.arguments) {
    const std::string name = NameAndValue(word).name;
    if (is_listed(name, {"--runs", "--faults", "--until-failure", "--seed", "--time-limit"}))
      return row("hint", name + " went to the command; Ordain's flags go before --");
  }
  return {};
}

// Gives the share of the runs that have failed.
std::string summary_of_runs(const FuzzReport& report) {
  const ScenarioOutcome& outcome = report.outcome.scenarios.front();
  const uint64_t failed = runs_that_ended(outcome, Verdict::violation);
  if (failed == 0 || !outcome.nondeterministic.empty()) return report.conclusion.summary;
  const uint64_t undecided = runs_that_ended(outcome, Verdict::undecided);
  return fmt::format("{}{} of {} failed ({}){}{}",
                     report.outcome.interrupted ? "partial results: " : "", failed,
                     count(outcome.runs, "run"), percentage_of_runs(failed, outcome.runs),
                     undecided == 0 ? "" : fmt::format("; {} undecided", undecided),
                     report.conclusion.uncounted_reasons());
}

std::string summary_of_only_run(const TestOutcome& test) {
  const Conclusion& conclusion = test.campaign.conclusion;
  if (test.has_passed())
    return "the command exited with 0 in this one schedule, so it may still be flaky";
  if (test.tally().failures.empty()) return conclusion.summary;
  const RunSummary& run = test.tally().failures.front().first;
  if (!run.violations.empty())
    return conclusion.status() == api::Status::failed ? "the command failed" : conclusion.summary;
  return run.undecided_signature.ends_with(cluster::kChargedForWork)
             ? "the command failed, perhaps only because it was slowed down"
             : "the command did not finish";
}

Blocks fails_alike_paragraph(const ScenarioOutcome& outcome, const std::string& faults) {
  const auto is_in_all_runs = [&](const auto& failure) { return failure.count == outcome.runs; };
  if (!fails_always(outcome) || !std::ranges::all_of(outcome.failures, is_in_all_runs)) return {};
  return Paragraph{fmt::format("Every run failed in the same way. {}",
                               faults.empty()
                                   ? "If the command can pass outside Ordain, try --date now, "
                                     "and pass on its variables with --env."
                                   : "Check that the command passes without --faults.")};
}

}  // namespace

std::string LoneCommandReport::while_searching(const api::SavedFailure& saved) {
  if (saved.failure.expected || saved.failure.first.violations.empty()) return "";
  return "found: the command fails with seed " + std::to_string(saved.failure.first.seed()) + "\n";
}

bool fails_always(const ScenarioOutcome& outcome) {
  return outcome.runs > 1 && runs_that_ended(outcome, Verdict::violation) == outcome.runs;
}

// Adds those of the user's flags that are neither seeds nor faults.
ArgumentList LoneCommandReport::campaign_flags(uint64_t runs, const std::string& faults) const {
  ArgumentList out{{"--runs", std::to_string(runs)}};
  if (!faults.empty()) out.push_back({"--faults", faults});
  if (!job_.command.flags.time_limit.empty())
    out.push_back({"--time-limit", job_.command.flags.time_limit});
  if (!job_.command.flags.date.empty()) out.push_back({"--date", job_.command.flags.date});
  for (const std::string& setting : job_.command.settings) out.push_back({"--set", setting});
  return out;
}

Blocks LoneCommandReport::next_row(const ArgumentList& flags) const {
  return command_row("next",
                     command_last(suggested_command(job_.registry, "test").with_all(flags)));
}

// Switches come first, because a stall can also fail a correct test.
Blocks LoneCommandReport::untried_rows(uint64_t runs, const std::string& faults,
                                       const std::vector<std::string>& untried) const {
  if (faults.empty() && is_listed("switch", untried)) {
    return row("not tried", "switches between threads, which expose races") +
           next_row(campaign_flags(runs, "switch"));
  }
  if (!faults.empty() && faults != "switch") return {};
  return row("not tried",
             "stalls, which expose races against timers, but can also use up a tight "
             "timeout of a correct test") +
         next_row(campaign_flags(runs, "stall"));
}

// `flags` are those of the campaign that would settle the question.
Blocks LoneCommandReport::slowdown_rows(const std::map<std::string, uint64_t>& probes,
                                        const ArgumentList& flags) const {
  const auto found = probes.find(cluster::kChargedForWork);
  if (found == probes.end() || found->second == 0) return {};
  const std::string advice =
      "Ordain slows down long work without a pause, which alone can cause a timeout. To rule that "
      "out, raise the test's timeout, or ";
  if (!job_.program.names_command()) {
    return row("busy", advice +
                           R"("busy_seconds" in the "limits" of the cluster file (by default 15). )"
                           "Then search again, because the failing seeds may change.");
  }
  const bool has_variables =
      !job_.program.environment.empty() || !assignments_in(job_.program.arguments).empty();
  const char* variables = has_variables ? "put the command's variables in a file .env, " : "";
  return row("busy", advice + variables + "write this Procfile and cluster.json, and search:") +
         command_row("", job_line(job_.program.arguments)) +
         command_row("", R"({"procfile": "Procfile", "limits": {"busy_seconds": 600}})") +
         command_row("", CommandLine{"test"}.with("--cluster", ".").with_all(flags).text());
}

Blocks LoneCommandReport::log_row(const std::string& folder) const {
  return command_row("output", folder.empty() ? "" : folder + "/node-logs/job.log");
}

Blocks LoneCommandReport::failure_text(const api::SavedFailure& saved, bool is_only_one) const {
  const DistinctFailure& failure = saved.failure;
  const Violation& shown = saved.steps.empty() ? failure.violation : saved.steps.violation;
  api::SavedFailure with_stacks = saved;
  std::erase_if(with_stacks.last_states, [](const auto& each) { return each.kind == "log"; });
  Blocks out = command_end_text(failure.first.seed(), shown.reason) +
               last_state_lines(with_stacks) + needed_stall_rows(saved.steps) +
               misplaced_flag_row(job_.program);
  out += row("warning", saved.trouble);
  std::error_code ignored;  // an interrupt may have left no time to store the run
  const bool is_shown = is_only_one && !results_.empty() && !saved.shrunk &&
                        std::filesystem::exists(results_ + "/timeline.txt", ignored);
  if (saved.repro.empty())
    return out + log_row(is_shown ? results_ : "") + reproduce_row(failure.seed_command);
  // The results folder has a shorter name, and stands for its only repro.
  const bool is_stored = is_only_one && !results_.empty() && job_.command.repros.folder.empty() &&
                         job_.command.files.repro.empty();
  const CommandLine replay =
      suggested_command(job_.registry, "replay", is_stored ? results_ : saved.repro);
  return out + log_row(is_stored && is_shown ? results_ : saved.evidence) +
         reproduce_row(command_last(replay)) + command_debug_row(replay);
}

Blocks LoneCommandReport::rows_of_run(const programs::TestRun& test, RunReport /*run*/,
                                      const std::string& /*again*/, bool fails_always) const {
  const RunResult& result = test.run.result;
  if (result.verdict == Verdict::pass) {
    return row(fmt::format("seed {}", result.seed), "took {} of virtual time",
               format_seconds(result.virtual_time.ns)) +
           leak_check_row(result.probes) + log_row(results_).only_in(Medium::terminal);
  }
  Blocks out = stack_paragraphs(test, {});
  for (const std::string& remark : test.remarks) out += remark_row(remark);
  if (fails_always || job_.command.has_one_run()) out += refused_host_rows(test.run);
  return out;
}

Document LoneCommandReport::document_of(const TestOutcome& test, FuzzReport report) const {
  const ScenarioOutcome& outcome = test.tally();
  const std::string faults = faults_of_command(report.scenarios.front().scenario);
  Blocks out = fails_alike_paragraph(outcome, faults);
  const std::vector<const SavedFailure*> failures = primary_failures(report);
  std::set<std::string> shown;
  for (const SavedFailure* each : failures) {
    SavedFailure saved = *each;
    DistinctFailure& failure = saved.failure;
    if (failure.repeats_tests)
      failure.violation.reason = with_new_lines_only(failure.violation, shown);
    for (const auto& [words, line] : quoted_output_of(each->failure.violation)) shown.insert(words);
    out += failure_text(saved, report.failures.size() == 1);
    if (failures.size() > 1) {
      out += row(failure.is_undecided() ? "undecided" : "failed",
                 count(failure.count, "run") + " in this way");
    }
    if (failure.seeds.size() > 1) out += row("seeds", seed_list(failure.seeds));
  }
  if (!failures.empty()) out += Gap{};
  if (const std::vector<std::string> seeds = unsaved_seeds(outcome); !seeds.empty()) {
    out += row("not saved",
               count(seeds.size(), "run") +
                   " failed in further ways; repeat one with --seed: " + seed_list(seeds));
  }
  if (outcome.failures.size() > 1) out += test_group_rows(test_groups(outcome));
  for (const auto& [seed, what] : outcome.nondeterministic)
    out += row("differs", "seed {}, {}", seed, what);
  if (!outcome.nondeterministic.empty() && !job_.command.repros.folder.empty()) {
    out += row("hint", "If the command searches its folder, keep the files of --out elsewhere.");
  }
  // One run cannot tell how often the command fails.
  const bool is_only_run = job_.command.has_one_run() && outcome.runs == 1;
  const ArgumentList flags = campaign_flags(is_only_run ? 100 : outcome.runs, faults);
  if (is_only_run) {
    out += test.shown.rows +
           (test.has_passed() || has_violation(outcome) ? next_row(flags) : Blocks());
  } else {
    out += row("ran", "{} in {}", count(outcome.runs, "run"),
               approximate_duration(milliseconds(report.outcome.wall_ms)))
               .only_in(Medium::terminal) +
           test.shown.rows;
    if (test.has_passed()) out += untried_rows(outcome.runs, faults, test.untried);
  }
  if (!test.has_passed()) out += slowdown_rows(outcome.probes, flags);
  return {with_summary(report.conclusion,
                       is_only_run ? summary_of_only_run(test) : summary_of_runs(report)),
          out};
}

}  // namespace ordain::cli
