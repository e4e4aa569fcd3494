#include "tools/cli/compare.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/scenario/json_reader.h"
#include "tools/api/seeds.h"
#include "tools/cli/compare_report.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/failed_variant.h"
#include "tools/cli/run_many.h"
#include "tools/files/warnings.h"

namespace ordain::cli {
namespace {

ContenderName parse_contender(const std::string& word) {
  const size_t colon = word.find(':');
  ContenderName out{word.substr(0, colon), {}};
  if (colon != std::string::npos) {
    out.config = read_json(word.substr(colon + 1), "--compare " + word);
    if (!out.config.is(Value::Kind::object)) {
      throw InputError("--compare", Problem{"", "expected settings, got " + describe(out.config),
                                            "raft:{\"heartbeat\": \"20ms\"}", ""});
    }
  }
  return out;
}

// Returns the first reason about a run of each variant that has one, with its command. The text
// names the variant, the seed and the property.
Conclusion failures_of_variants(const Comparison& comparison, const std::vector<Contender>& columns,
                                const std::vector<Conclusion>& conclusions) {
  Conclusion out;
  for (size_t i = 0; i < columns.size(); ++i) {
    const VerdictReason* first = conclusions[i].first_of_a_run();
    if (first == nullptr || conclusions[i].passed() || !comparison.command) continue;
    VerdictReason reason = *first;
    reason.text = columns[i].heading + ", " + failed_run_text(reason);
    reason.again = comparison.command(reason.seed) + variant_words(comparison.contenders[i]);
    out.add(reason);
  }
  return out;
}

// A fault that waits for a fact may spare a variant, which then looks better than it is.
void warn_of_spared_variants(const Scenario& scenario, const std::vector<Contender>& columns,
                             const std::vector<Conclusion>& conclusions) {
  for (size_t i = 0; i < columns.size() && scenario.swarm.empty(); ++i) {
    const std::vector<std::string> idle = conclusions[i].evidence.faults_without_effect();
    if (idle.empty()) continue;
    report_warning(join(idle, ", ") + " took effect in no run of " + columns[i].heading);
  }
}

// The scenario's faults were chosen for its own protocol.
void warn_of_intolerant_variants(const Comparison& comparison,
                                 const std::vector<Conclusion>& conclusions) {
  for (size_t i = 0; i < conclusions.size(); ++i) {
    if (conclusions[i].status() != api::Status::failed) continue;
    const Scenario variant = api::prepare_compared(bound_registry(), comparison.scenario,
                                                   comparison.contenders[i], comparison.first)
                                 .scenario;
    if (variant.protocol == comparison.scenario.protocol) continue;
    std::vector<std::string> words = fault_words(TestSubject::protocol);
    std::erase_if(words, [&](const std::string& word) {
      return !conclusions[i].evidence.fault_kinds.contains(word);
    });
    warn_of_intolerance({words, TestSubject::protocol, {}, FaultOption::faults}, variant);
  }
}

// A swarm's faults may wait for facts that only its own protocol has.
void require_common_faults(const Comparison& comparison) {
  const Scenario& scenario = comparison.scenario;
  const auto fits_all = [&](const std::vector<std::string>& faults) {
    try {
      const Scenario tried = faults.empty() ? scenario
                                            : resolve_request(scenario.tree, scenario.source,
                                                              bound_registry(), {.faults = faults});
      for (const ContenderName& variant : comparison.contenders)
        api::prepare_compared(bound_registry(), tried, variant, comparison.first);
      return true;
    } catch (const InputError&) {
      return false;
    }
  };
  if (scenario.swarm.empty() || fits_all({}) || !fits_all({"crash"})) return;
  throw InputError(
      "--compare",
      Problem{"", "the random faults of " + scenario.name + " do not fit every variant", "",
              "choose others, as with --faults crash"});
}

}  // namespace

std::vector<std::string> split_at_commas(const std::string& text) {
  std::vector<std::string> out(1);
  int depth = 0;
  bool quoted = false, escaped = false;
  for (const char c : text) {
    if (c == '"' && !escaped) quoted = !quoted;
    escaped = quoted && !escaped && c == '\\';
    if (!quoted && (c == '{' || c == '[')) ++depth;
    if (!quoted && (c == '}' || c == ']')) --depth;
    if (c == ',' && depth == 0 && !quoted) {
      out.emplace_back();
    } else if (c != ' ' || !out.back().empty()) {
      out.back() += c;
    }
  }
  for (std::string& part : out) part.erase(part.find_last_not_of(' ') + 1);
  return out;
}

std::vector<ContenderName> parse_contenders(const std::vector<std::string>& words) {
  std::vector<ContenderName> out;
  for (const std::string& word : words) {
    for (const std::string& part : split_at_commas(word)) out.push_back(parse_contender(part));
  }
  return out;
}

int compare(const Comparison& comparison) {
  require_common_faults(comparison);
  const Stopwatch stopwatch;
  ProgressDisplay display(comparison.output.quiet);
  std::vector<Conclusion> of_variants;
  api::CompareOutcome outcome =
      api::compare_in(in_jobs(comparison.jobs), bound_registry(), comparison.scenario,
                      {comparison.contenders,
                       {comparison.first, comparison.last},
                       comparison.outage,
                       display.control()},
                      &of_variants);
  display.finish();
  warn_of_spared_variants(comparison.scenario, outcome.variants, of_variants);
  warn_of_intolerant_variants(comparison, of_variants);
  warn_of_faults(comparison.request.selected_faults(), comparison.scenario,
                 outcome.conclusion.evidence);
  const Conclusion failures = failures_of_variants(comparison, outcome.variants, of_variants);
  for (VerdictReason& reason : outcome.conclusion.reasons) {
    if (&reason == outcome.conclusion.first_of_a_run() && !failures.reasons.empty())
      reason.again = failures.reasons.front().again;
  }
  const CompareReport report{comparison.scenario.name, comparison.first,
                             comparison.last,          comparison.outage,
                             outcome.variants,         outcome.status == api::Status::interrupted,
                             stopwatch.ms(),           outcome.conclusion};
  ordain::report::MeasuredRows rows{{"protocol"}, {}, {}};
  for (const Contender& variant : outcome.variants) {
    rows.values.push_back({variant.heading});
    rows.runs.push_back(&variant);
  }
  const OutputOptions& output = comparison.output;
  const std::string summary =
      runs_summary(report.scenario, {report.first, report.last}, rows.runs, outcome.conclusion);
  std::string result = status_line(outcome.status, summary, output.palette());
  std::vector<std::string> notes = compare_notes(report);
  for (const VerdictReason& failure : failures.reasons) {
    result += labelled(output.palette(), "first", failure.text) +
              labelled_command(output.palette(), "reproduce", failure.again);
    notes.insert(notes.end(), {failure.text, "Reproduce: " + failure.again});
  }
  if (output.format == "csv") {
    write_csv(rows);
    if (outcome.status != api::Status::passed) write_to(stderr, result);
  } else {
    write_to(stdout, output.json() ? compare_json(report)
                                   : result + compare_text(report, output.palette()));
  }
  if (comparison.files != nullptr) {
    comparison.files->write_page(report.scenario, outcome.status, summary, notes, rows);
  }
  return static_cast<int>(outcome.status);
}

}  // namespace ordain::cli
