#include "tools/report/pages/index_page.h"

#include <filesystem>
#include <set>

#include "sim/base/text.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/explore/campaign/fault_rule_label.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/folder_lock.h"
#include "tools/files/read_file.h"
#include "tools/report/document_html.h"
#include "tools/report/html_page.h"
#include "tools/report/junit.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::report {
namespace {

using NamedCounts = std::map<std::string, uint64_t>;

constexpr size_t kLongestIndexReason = 1000;

std::string test_file_links(const std::string& folder) {
  std::vector<PageLink> links{{"Timeline and log of one whole run", "timeline.html"},
                              {"Message diagram", "messages.svg"},
                              {"History", "history.edn"}};
  std::erase_if(links, [&](const PageLink& link) {
    std::error_code ignored;
    return !std::filesystem::exists(folder + "/" + link.path, ignored);
  });
  return is_result_page(folder + "/timeline.html") ? links_html(links) : "";
}

// Lists the repros with a page that other campaigns have left in the folder.
std::string other_failures(const std::vector<api::SavedFailure>& listed,
                           const std::string& folder) {
  namespace fs = std::filesystem;
  std::set<std::string> pages;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    if (entry.path().extension() == ".html" && is_result_page(entry.path()))
      pages.insert(entry.path().filename());
  }
  for (const api::SavedFailure& saved : listed)
    pages.erase(fs::path(page_of_failure(saved)).filename());
  std::string out;
  for (const std::string& page : pages) {
    const std::string path = (fs::path(folder) / page).replace_extension(".json");
    if (!fs::is_regular_file(path, ignored)) continue;
    std::string labels, title = page;
    try {
      const Value repro = read_json(read_file(path, kMaxFileBytes), path);
      for (const char* pointer : {"/repro/property", "/name", "/mutants/0"}) {
        if (const Value* label = repro.at_pointer(pointer))
          labels += element("span", html(label->text));
      }
      if (const Value* reason = repro.at_pointer("/repro/reason")) title = reason->text;
    } catch (const InputError&) {
      labels = "its repro cannot be read";
    }
    title = shortened(title.substr(0, title.find('\n')), kLongestIndexReason);
    out += element("section class=\"card failure\"",
                   element("p class=labels", labels) + link_html({title, page})) +
           "\n";
  }
  return out.empty() ? "" : "<h2>Earlier failures in this folder</h2>\n" + out;
}

std::string index_row(const std::string& name, const std::string& value,
                      const std::string& tone = "unsure") {
  return element("tr", element("th", html(name)) + element("td class=" + tone, html(value))) + "\n";
}

std::string index_card(const std::string& title, const std::string& rows) {
  if (rows.empty()) return "";
  return element("section class=card", element("h2", title) + element("table class=counts", rows));
}

std::string counted_rows(const NamedCounts& counts) {
  std::string out;
  for (const auto& [name, times] : counts) {
    if (times > 0) out += index_row(name, count(times, "run"));
  }
  return out;
}

// Names the fault rules by their kind. Rules of one kind may fire in the same runs, so their counts
// do not add up. `missed` gets the rows of the faults that had no effect.
std::string fault_rows(const Scenario& scenario, const Evidence& evidence, std::string& missed) {
  std::map<std::string, std::string> kinds;  // by label
  for (const bool of_swarm : {false, true}) {
    const std::vector<FaultRule>& rules = of_swarm ? scenario.swarm.rules : scenario.faults;
    for (size_t i = 0; i < rules.size(); ++i) {
      kinds[fault_rule_label(of_swarm, i, rules[i])] = rules[i].action.text().name;
    }
  }
  NamedCounts idle;
  for (const std::string& label : evidence.faults_without_effect())
    ++idle[kinds.contains(label) ? kinds[label] : label];
  NamedCounts most, rules_of_kind;
  for (const auto& [label, times] : listed_faults(evidence.faults, evidence.damage)) {
    if (times == 0) continue;
    const std::string kind = kinds.contains(label) ? kinds[label] : label;
    most[kind] = std::max(most[kind], times);
    ++rules_of_kind[kind];
  }
  for (const auto& [kind, rules] : idle) {
    missed += index_row(
        most.contains(kind) ? kind + ", " + std::to_string(rules) + " of its rules" : kind,
        "never took effect");
  }
  std::string out;
  for (const auto& [kind, times] : most) {
    out += index_row(kind, (rules_of_kind[kind] > 1 ? "at least " : "") + count(times, "run"));
  }
  return out;
}

std::string coverage_cards(const Registry& registry, const Scenario& scenario,
                           const ScenarioOutcome& outcome) {
  const Evidence& evidence = outcome.evidence;
  NamedCounts violated;
  for (const DistinctFailure& failure : outcome.failures) {
    if (!failure.is_undecided()) violated[failure.violation.property] += failure.count;
  }
  std::string properties, missed;
  for (const auto& [name, runs] : violated) {
    properties += index_row(name, "violated in " + count(runs, "run"), "bad");
  }
  for (const JunitCase& each : property_cases(registry, scenario, outcome.runs, outcome.probes)) {
    if (violated.contains(each.name) || outcome.probes.contains(each.name)) continue;
    properties += index_row(each.name, each.skipped.empty() ? "no violation found" : each.skipped);
  }
  for (const auto& [text, runs] : evidence.known_failures) {
    properties += index_row(text, "known failure, in " + count(runs, "run"));
  }
  for (const std::string& name : evidence.operations_without_success()) {
    missed += index_row(name, "never succeeded");
  }
  const std::string injected = fault_rows(scenario, evidence, missed);
  for (const std::string& name : never_counted(outcome.probes)) missed += index_row(name, "probe");
  return element("h2", html(scenario.name)) +
         element("div class=\"cards coverage\"",
                 index_card("Properties", properties) + index_card("Faults injected", injected) +
                     index_card("Never reached", missed) +
                     index_card("Probes reached", counted_rows(outcome.probes)));
}

}  // namespace

std::string index_page(const Document& document, const Registry& registry,
                       const api::FuzzOutcome& campaign, const std::string& folder) {
  const std::vector<CampaignScenario>& scenarios = campaign.scenarios;
  std::string body = heading_html(document) + test_file_links(folder) +
                     blocks_html(document.blocks, folder) +
                     other_failures(campaign.failures, folder);
  for (size_t i = 0; i < scenarios.size(); ++i)
    body += coverage_cards(registry, scenarios[i].scenario, campaign.campaign.scenarios[i]);
  return result_page(
      scenarios.size() == 1 ? scenarios[0].scenario.name : count(scenarios.size(), "scenario"),
      body);
}

void save_index_of_repros(const Document& document, const Registry& registry,
                          const api::FuzzOutcome& campaign, const std::string& folder,
                          const Warn& warn) {
  const std::string path = std::filesystem::path(folder) / "index.html";
  const FolderLock lock(folder);  // the page also lists the failures of other commands
  bool is_due = is_result_page(path);
  for (const api::SavedFailure& saved : campaign.failures) is_due |= !saved.repro.empty();
  if (is_due) save_result_page(path, index_page(document, registry, campaign, folder), warn);
}

}  // namespace ordain::report
