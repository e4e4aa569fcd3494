// `run --compare`: the same scenario, seeds and faults, with each protocol or configuration.
#include <algorithm>
#include <array>
#include <set>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/requests.h"
#include "tools/api/seeds.h"
#include "tools/cli/compare_report.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/failed_variant.h"
#include "tools/cli/run_job.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

api::Variant parse_contender(const std::string& word) {
  const size_t colon = word.find(':');
  api::Variant out{word.substr(0, colon), {}};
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
Conclusion failures_of_variants(const RunJob& job, const std::vector<Contender>& columns,
                                const std::vector<Conclusion>& conclusions) {
  Conclusion out;
  for (size_t i = 0; i < columns.size(); ++i) {
    const VerdictReason* first = conclusions[i].first_of_a_run();
    if (first == nullptr || conclusions[i].passed()) continue;
    VerdictReason reason = *first;
    reason.text = columns[i].heading + ", " + failed_run_text(reason);
    reason.again =
        job.seed_command(reason.seed).with_all(variant_arguments(job.variants[i])).text();
    out.add(reason);
  }
  return out;
}

// A fault that waits for a fact may spare a variant, whose figures would then flatter it.
bool spares_a_variant(const Conclusion& conclusion) {
  return std::ranges::any_of(conclusion.reasons, [&](const VerdictReason& reason) {
    // Random faults may excuse an expectation, but they are the same for each variant.
    if (reason.rule == VerdictRule::story) return conclusion.evidence.story.disturbed == 0;
    return reason.rule == VerdictRule::faults || reason.rule == VerdictRule::scenario;
  });
}

// A scenario may allow an idle fault, but then it must be idle in every variant.
void require_equal_faults(const std::vector<Conclusion>& variants, api::CompareOutcome& outcome) {
  const auto is_spared = [](const Conclusion& one) {
    return !idle_written_faults(one.evidence, true).empty();
  };
  const auto spared = std::ranges::find_if(variants, is_spared);
  if (!outcome.conclusion.passed() || spared == variants.end() ||
      std::ranges::all_of(variants, is_spared))
    return;
  outcome.conclusion.add({VerdictRule::faults,
                          "a fault spared " + outcome.variants[spared - variants.begin()].heading +
                              ", but not every variant; give it a fixed time"});
  outcome.status = outcome.conclusion.status();
}

// The scenario's faults were chosen for its own protocol.
void warn_of_intolerant_variants(const RunJob& job, const std::vector<Conclusion>& conclusions) {
  for (size_t i = 0; i < conclusions.size(); ++i) {
    if (conclusions[i].status() != api::Status::failed) continue;
    const Scenario variant =
        api::prepare_compared(job.registry, job.loaded(), job.variants[i], job.seeds().first)
            .scenario;
    if (variant.protocol == job.loaded().protocol) continue;
    std::vector<std::string> words = fault_words(TestSubject::protocol);
    std::erase_if(words, [&](const std::string& word) {
      return !conclusions[i].evidence.fault_kinds.contains(word);
    });
    job.printer.warn(intolerance_warnings(
        job.registry, {words, TestSubject::protocol, {}, FaultOption::faults}, variant));
  }
}

// Returns whether the scenario loads, and suits every variant.
bool fits_all(const RunJob& job, const std::function<Scenario()>& load) {
  try {
    const Scenario tried = load();
    for (const api::Variant& variant : job.variants)
      api::prepare_compared(job.registry, tried, variant, job.seeds().first);
    return true;
  } catch (const InputError&) {
    return false;
  }
}

// Returns the same comparison in a scenario of the system that has no faults, or else without the
// faults of this one. Returns "" if neither is possible.
std::string calm_comparison(const RunJob& job) {
  const ScenarioOptions& source = job.command.scenario;
  const auto command = [&](const ScenarioOptions& calm) {
    ArgumentList variants;
    for (const std::string& word : job.command.contenders) variants.push_back({"--compare", word});
    return job.suggest("run", calm, job.loaded(), variants).text();
  };
  ScenarioOptions calm = source;
  calm.request.faults.clear();
  const auto load = [&] {
    return api::load_request(job.registry, calm.path, calm.request, calm.inputs);
  };
  const bool is_system =
      may_be_scenario_name(source.path) && system_called(job.registry, source.path) != nullptr;
  if (source.repeatable(job.loaded()).path != source.path)
    return "";  // a pipe cannot be read again
  for (const char* name : {"/happy_path", "/word_count"}) {
    calm.path = source.path + name;
    if (is_system && fits_all(job, load)) return command(calm);
  }
  calm.path = source.path;
  calm.request.faults = {"none"};
  calm.request.fault_option = FaultOption::faults;
  return source.request.faults != calm.request.faults && fits_all(job, load) ? command(calm) : "";
}

// One protocol that does not fit a swarm has a problem with most of its faults.
void refuse_unfit_variant(const RunJob& job, const Scenario& scenario) {
  const auto problems_of = [&](const api::Variant& variant) -> std::vector<Problem> {
    try {
      api::prepare_compared(job.registry, scenario, variant, job.seeds().first);
      return {};
    } catch (const InputError& error) {
      return error.problems();
    }
  };
  for (const api::Variant& variant : job.variants) {
    const std::vector<Problem> problems = problems_of(variant);
    if (problems.size() < 2 || variant.config.is(Value::Kind::object)) continue;
    const std::string& workload = scenario.groups.back().plan.workload;
    std::vector<std::string> alike;
    for (const Protocol& other : job.registry.protocols()) {
      if (!other.role_only && is_listed(workload, names_of(other.workloads)))
        alike.push_back(usual_name(other));
    }
    if (is_listed(variant.protocol, alike)) alike.clear();
    throw InputError(
        "--compare",
        Problem{"", variant.protocol + " cannot run this scenario: " + problems.front().message,
                alike.empty() ? "" : "these have its workload: " + join(alike, ", "),
                "choose another protocol, or another scenario"});
  }
}

// A swarm's faults may wait for facts that only its own protocol has.
void require_common_faults(const RunJob& job) {
  const Scenario& scenario = job.loaded();
  const auto with_crashes = [&] {
    return resolve_request(scenario.tree, scenario.source, job.registry, {.faults = {"crash"}});
  };
  if (scenario.swarm.empty() || fits_all(job, [&] { return scenario; })) return;
  if (!fits_all(job, with_crashes)) return refuse_unfit_variant(job, scenario);
  const std::string calm = calm_comparison(job);
  throw InputError(
      "--compare",
      Problem{"", "the random faults of " + scenario.name + " do not fit every variant", "",
              "choose others, as with --faults crash" +
                  (calm.empty() ? "" : ", or none: `" + calm + "`")});
}

// A scenario that names no workload gives each protocol its default one. Returns "" if they agree.
std::string workloads_note(const RunJob& job) {
  std::vector<std::string> parts;
  std::set<std::string> workloads;
  for (const api::Variant& variant : job.variants) {
    const PreparedRun run =
        api::prepare_compared(job.registry, job.loaded(), variant, job.seeds().first);
    const std::string& workload = run.scenario.groups.back().plan.workload;
    if (workloads.insert(workload).second) parts.push_back(workload + " for " + variant.protocol);
  }
  if (parts.size() < 2) return "";
  return "The clients make different requests (" + join(parts, ", ") +
         "), so the figures about operations cannot be compared.";
}

// Returns a sentence if the seeds sample the scenario, and otherwise "".
std::string swarm_note(const Scenario& scenario) {
  const bool has_ranges = scenario.tree.at_pointer("/swarm/config") != nullptr;
  if (scenario.swarm.empty() && !has_ranges) return "";
  return scenario.name + " is a swarm: each seed samples its own " +
         (scenario.swarm.empty() ? "settings"
          : has_ranges           ? "faults and settings"
                                 : "faults") +
         ", so these figures do not show normal operation.";
}

}  // namespace

std::vector<api::Variant> parse_contenders(const std::vector<std::string>& words) {
  std::vector<api::Variant> out;
  for (const std::string& word : words) {
    const std::vector<std::string> parts = split_at_commas(word);
    for (auto part = parts.begin(); part != parts.end(); ++part) {
      if (part->find('=') < part->find(':')) {
        const std::string setting = join(std::vector(part, parts.end()), ",");
        throw InputError("--compare", Problem{"", "this option takes protocols, and no setting", "",
                                              "write --sweep " + shell_word(setting)});
      }
      out.push_back(parse_contender(*part));
    }
  }
  return out;
}

Report run_comparison(RunJob& job) {
  require_common_faults(job);
  const Stopwatch stopwatch;
  ProgressDisplay display(job.output.quiet, job.warn);
  std::vector<Conclusion> of_variants;
  api::CompareOutcome outcome = api::compare_in(
      in_jobs(job.jobs), job.registry, job.loaded(),
      {job.variants, job.seeds(), job.command.outage(), display.control()}, &of_variants);
  display.finish();
  require_equal_faults(of_variants, outcome);
  warn_of_intolerant_variants(job, of_variants);
  job.printer.warn(job.warnings_of({}, outcome.conclusion));
  const Conclusion failures = failures_of_variants(job, outcome.variants, of_variants);
  for (VerdictReason& reason : outcome.conclusion.reasons) {
    if (&reason == outcome.conclusion.first_of_a_run() && !failures.reasons.empty())
      reason.again = failures.reasons.front().again;
  }
  const std::vector<Contender> none;
  const std::vector<Contender>& compared =
      spares_a_variant(outcome.conclusion) ? none : outcome.variants;
  const CompareReport report{job.loaded().name, job.seeds().first,
                             job.seeds().last,  job.command.outage(),
                             compared,          outcome.status == api::Status::interrupted,
                             stopwatch.ms(),    outcome.conclusion};
  ordain::report::MeasuredRows rows{{"protocol"}, {}, {}};
  for (const Contender& variant : compared) {
    rows.values.push_back({variant.heading});
    rows.runs.push_back(&variant);
  }
  const std::string summary =
      compared.empty() ? outcome.conclusion.summary
                       : runs_summary(report.scenario, job.seeds(), rows.runs, outcome.conclusion);

  Blocks blocks;
  for (const VerdictReason& failure : failures.reasons)
    blocks += row("first", failure.text) + reproduce_row(failure.again);
  blocks += compare_blocks(report);
  if (const std::string note = swarm_note(job.loaded()); !note.empty() && !compared.empty())
    blocks +=
        row("swarm", note) + command_row("calm", job.output.json() ? "" : calm_comparison(job));
  if (!compared.empty()) blocks += row("workloads", workloads_note(job));
  if (job.output.format == "csv") stream_csv(job.printer, rows);
  Report out = job.report({with_summary(outcome.conclusion, summary), blocks},
                          [&](JsonWriter& json) { write_members(json, report); });
  job.files->add_page(out, report.scenario, rows);
  return out;
}

}  // namespace ordain::cli
