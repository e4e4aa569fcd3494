#include "tools/report/pages/index_page.h"

#include <filesystem>

#include "sim/base/text.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/explore/campaign/junit.h"
#include "sim/run/export/event_text.h"
#include "tools/report/html_page.h"
#include "tools/report/pages/failure_page.h"
#include "tools/report/plot_page.h"

namespace ordain::report {
namespace {

using NamedCounts = std::map<std::string, uint64_t>;

constexpr size_t kIndexStepBytes = 40'000, kLongestIndexReason = 1000;

std::string index_heading(const Conclusion& conclusion, const std::string& folder) {
  const api::Status status = conclusion.status();
  std::string out =
      element("h1", element("span class=" + tone_of(status), html(api::name_of(status))) + ": " +
                        html(shortened(conclusion.summary, kLongestIndexReason))) +
      "\n";
  for (const VerdictReason& reason : conclusion.reasons) {
    const bool has_card = !reason.property.empty() && reason.runs > 0;
    if (has_card || conclusion.summary.find(reason.text) != std::string::npos) continue;
    out += element("p class=why", html(shortened(reason.text, kLongestIndexReason))) + "\n";
  }
  std::vector<PageLink> links{{"Timeline and log of one whole run", "timeline.html"},
                              {"Message diagram", "messages.svg"},
                              {"History", "history.edn"}};
  std::erase_if(links, [&](const PageLink& link) {
    std::error_code ignored;
    return !std::filesystem::exists(folder + "/" + link.path, ignored);
  });
  return out + (is_result_page(folder + "/timeline.html") ? links_html(links) : "");
}

std::string failure_card(const api::SavedFailure& saved, const Scenario& scenario, uint64_t runs,
                         const std::string& folder) {
  const DistinctFailure& failure = saved.failure;
  const bool is_bad = !failure.expected && !failure.is_undecided();
  const std::string labels =
      element(is_bad ? "b class=bad" : "b",
              html(failure.is_undecided() ? "undecided" : failure.violation.property)) +
      " " +
      element("span", "in " + std::to_string(failure.count) + " of " + count(runs, "run") + " of " +
                          html(scenario.name)) +
      " " + element("span", failure.expected ? "expected" : "") + " " +
      element("span", "fingerprint " + hex64(failure.violation.fingerprint));
  const std::string headline = headline_of(failure.violation, saved.steps),
                    page = page_of_failure(saved);
  std::error_code ignored;
  std::string out =
      element("p class=labels", labels) +
      element("h2", is_result_page(page)
                        ? link_html({headline, std::filesystem::proximate(page, folder, ignored)})
                        : html(headline)) +
      element("p class=note", html(saved.trouble)) + command_html("Replay", failure.again) +
      command_html("From seed", failure.seed_command);
  if (!saved.steps.empty()) {
    out += element("details",
                   element("summary", "Counterexample, " + html(saved.steps.length())) +
                       element("ol class=moments", steps_html(saved.steps, kIndexStepBytes)));
  }
  return element("section class=\"card failure\"", out) + "\n";
}

std::string index_row(const std::string& name, const std::string& value,
                      const std::string& tone = "unsure") {
  return element("tr", element("th", html(name)) + element("td class=" + tone, html(value))) + "\n";
}

std::string index_card(const std::string& title, const std::string& rows) {
  if (rows.empty()) return "";
  return element("section class=card", element("h2", title) + element("table class=counts", rows));
}

std::string counted_rows(const NamedCounts& counts, const char* unit) {
  std::string out;
  for (const auto& [name, times] : counts) {
    if (times > 0) out += index_row(name, count(times, unit));
  }
  return out;
}

// `unit` is the unit of the probes and the faults.
std::string coverage_cards(const Scenario& scenario, const ScenarioOutcome& outcome,
                           const NamedCounts& faults, const char* unit, const TestScope& scope) {
  const Evidence& evidence = outcome.evidence;
  NamedCounts violated;
  for (const DistinctFailure& failure : outcome.failures) {
    if (!failure.is_undecided()) violated[failure.violation.property] += failure.count;
  }
  std::string properties, missed;
  for (const auto& [name, runs] : violated) {
    properties += index_row(name, "violated in " + count(runs, "run"), "bad");
  }
  for (const JunitCase& each : property_cases(scenario, outcome.runs, outcome.probes)) {
    if (violated.contains(each.name) || outcome.probes.contains(each.name)) continue;
    properties += index_row(each.name, each.skipped.empty() ? "no violation found" : each.skipped);
  }
  for (const auto& [text, runs] : evidence.known_failures) {
    properties += index_row(text, "known failure, in " + count(runs, "run"));
  }
  for (const std::string& name : evidence.operations_without_success()) {
    missed += index_row(name, "never succeeded");
  }
  for (const std::string& name : evidence.faults_without_effect()) {
    missed += index_row(name, "never took effect");
  }
  for (const std::string& name : never_counted(outcome.probes)) missed += index_row(name, "probe");
  for (const std::string& name : scope.untried)
    missed += index_row("--nemesis " + name, "not tried");
  std::string totals = count(outcome.runs, "run") + " and " + count(outcome.events, "event") + ".";
  if (evidence.invoked > 0) {
    totals += " " + std::to_string(evidence.ok) + " of " + count(evidence.invoked, "operation") +
              " succeeded.";
  }
  const std::string injected = counted_rows(faults, unit);
  if (injected.empty()) totals += " No fault took effect.";
  if (!scope.software.empty()) totals += " Programs: " + html(scope.software);
  return element("h2", html(scenario.name)) + element("p class=why", totals) +
         element("div class=\"cards coverage\"",
                 index_card("Properties", properties) + index_card("Faults injected", injected) +
                     index_card("Never reached", missed) +
                     index_card("Probes reached", counted_rows(outcome.probes, unit)));
}

}  // namespace

std::string index_page(const api::FuzzOutcome& campaign, const std::string& folder,
                       const TestScope& scope) {
  const std::vector<CampaignScenario>& scenarios = campaign.scenarios;
  const std::vector<ScenarioOutcome>& outcomes = campaign.campaign.scenarios;
  std::string body = index_heading(conclude(campaign.campaign), folder);
  for (const bool expected : {false, true}) {
    for (const api::SavedFailure& saved : campaign.failures) {
      if (saved.failure.expected != expected) continue;
      body += failure_card(saved, scenarios[saved.scenario].scenario, outcomes[saved.scenario].runs,
                           folder);
    }
  }
  for (size_t i = 0; i < scenarios.size(); ++i) {
    const Evidence& evidence = outcomes[i].evidence;
    body += coverage_cards(scenarios[i].scenario, outcomes[i],
                           listed_faults(evidence.faults, evidence.damage), "run", scope);
  }
  return result_page(
      scenarios.size() == 1 ? scenarios[0].scenario.name : count(scenarios.size(), "scenario"),
      body);
}

std::string index_page(const api::RunOutcome& run, const api::SavedFailure& saved,
                       const std::string& folder, const TestScope& scope) {
  std::string body = index_heading(run.conclusion, folder);
  if (run.violation() != nullptr) body += failure_card(saved, run.scenario, 1, folder);
  ScenarioOutcome outcome;
  outcome.runs = 1;
  outcome.events = run.result.events;
  outcome.probes = run.result.probes;
  outcome.evidence = run.conclusion.evidence;
  for (const Violation& violation : run.result.violations) {
    DistinctFailure& failure = outcome.failures.emplace_back();
    failure.violation = violation;
    failure.count = 1;
  }
  const NamedCounts faults = listed_faults(run.result.faults, run.result.damage);
  return result_page(run.scenario.name,
                     body + coverage_cards(run.scenario, outcome, faults, "time", scope));
}

std::string save_index_of_repros(const api::FuzzOutcome& campaign, const std::string& folder,
                                 const TestScope& scope) {
  const std::string path = std::filesystem::path(folder) / "index.html";
  bool is_due = is_result_page(path);
  for (const api::SavedFailure& saved : campaign.failures) is_due |= !saved.repro.empty();
  return is_due && save_result_page(path, index_page(campaign, folder, scope)) ? path : "";
}

}  // namespace ordain::report
