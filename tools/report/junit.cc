#include "tools/report/junit.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/check/conclusion/rules.h"
#include "sim/run/engine_version.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "sim/scenario/lone_command.h"

namespace ordain {
namespace {

// Some readers require a duration. A real one would make the reports of equal runs differ.
constexpr const char* kNoDuration = " time=\"0\"";

// XML 1.0 has no way to write most control characters, U+FFFE, U+FFFF or invalid UTF-8.
std::string escaped(const std::string& text) {
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    const Utf8Character next = first_character(rest);
    rest.remove_prefix(next.size);
    const char32_t c = next.code;
    if (c == '&') {
      out += "&amp;";
    } else if (c == '<') {
      out += "&lt;";
    } else if (c == '>') {
      out += "&gt;";
    } else if (c == '"') {
      out += "&quot;";
    } else if (c == '\n') {
      out += "&#10;";
    } else if (c < 0x20 || (c >= 0x7f && c < 0xa0)) {
      out += ' ';
    } else {
      append_utf8(out, c == 0xfffe || c == 0xffff ? kReplacementCharacter : c);
    }
  }
  return out;
}

std::string attribute(const char* name, const std::string& value) {
  return " " + std::string(name) + "=\"" + escaped(value) + "\"";
}

// Of all groups, each once.
std::vector<std::string> properties_of(const Registry& registry, const Scenario& scenario) {
  std::vector<std::string> out;
  for (const ScenarioGroup& group : scenario.groups) {
    std::vector<std::string> names = group.properties;
    if (const Protocol* protocol = registry.find(group.protocol)) {
      for (const PropertyEntry& entry : all_properties(*protocol, group.plan)) {
        if (entry.applies && !entry.applies(group.plan)) std::erase(names, entry.name);
      }
    }
    for (const std::string& name : names) {
      if (std::find(out.begin(), out.end(), name) == out.end()) out.push_back(name);
    }
  }
  // These concern a cluster, or need settings that few commands have. A violation still gets a
  // case.
  const auto is_of_cluster = [](const std::string& name) {
    return is_listed(name, {"consistent", "recovers", "becomes_ready", "no_forbidden_log",
                            "assertions", "maintenance_finishes"});
  };
  if (is_lone_command(scenario)) std::erase_if(out, is_of_cluster);
  return out;
}

// CI systems track a case by its name, which for an undecided one differs between run and fuzz.
JunitCase failed_case(const VerdictReason& reason, const char* undecided_name) {
  const bool is_undecided = row_of(reason.rule).status == api::Status::undecided;
  const std::string rule(
      is_undecided && reason.rule != VerdictRule::reach ? undecided_name : enum_name(reason.rule));
  if (reason.runs == 0) return {rule, (is_undecided ? "undecided: " : "") + reason.text, "", ""};
  const std::string name = reason.property.empty() ? rule : reason.property;
  // A search may have made choices that its seed alone does not repeat, unlike its command.
  std::string details =
      reason.text + (reason.again.empty() ? "; seed " + std::to_string(reason.seed) : "");
  if (reason.fingerprint != 0) details += "; fingerprint " + hex64(reason.fingerprint);
  if (!reason.again.empty()) details += "; reproduce: " + reason.again;
  const std::string what = is_undecided ? "undecided" : name + " violated";
  return {name, what + " in " + count(reason.runs, "run"), details, "", reason.fingerprint};
}

std::string case_xml(const std::string& suite, const JunitCase& each) {
  const std::string open =
      "    <testcase" + attribute("classname", suite) + attribute("name", each.name) + kNoDuration;
  if (!each.failure.empty()) {
    return open + ">\n      <failure" + attribute("message", each.failure) + ">" +
           escaped(each.details) + "</failure>\n    </testcase>\n";
  }
  if (each.skipped.empty()) return open + "/>\n";
  return open + ">\n      <skipped" + attribute("message", each.skipped) + "/>\n    </testcase>\n";
}

Conclusion with_seed_commands(Conclusion conclusion, const ScenarioOutcome& outcome) {
  for (VerdictReason& reason : conclusion.reasons) {
    for (const DistinctFailure& failure : outcome.failures) {
      if (failure.seed_command.empty() || failure.violation.fingerprint != reason.fingerprint ||
          failure.first.seed() != reason.seed)
        continue;
      reason.again += (reason.again.empty() ? "" : "\nfrom seed: ") + failure.seed_command;
    }
  }
  return conclusion;
}

JunitSuite suite_of_single_runs(const std::vector<detail::SingleRun>& runs) {
  JunitSuite out{"scenarios", "", {}};
  out.cases.reserve(runs.size());
  for (const auto& [name, command, conclusion] : runs) {
    const bool is_undecided = conclusion.status() == api::Status::undecided;
    const std::string failure = (is_undecided ? "undecided: " : "") + conclusion.summary;
    out.cases.push_back({name, conclusion.passed() ? "" : failure, "reproduce: " + command, ""});
  }
  return out;
}

}  // namespace

std::vector<JunitCase> property_cases(const Registry& registry, const Scenario& scenario,
                                      uint64_t runs,
                                      const std::map<std::string, uint64_t>& probes) {
  std::vector<std::string> names = properties_of(registry, scenario);
  for (const auto& probe : probes) {  // a swarm's settings may allow more than the file's own
    if (std::count(names.begin(), names.end(), probe.first) == 0) names.push_back(probe.first);
  }
  const std::vector<std::string> switched_off = switched_off_properties(scenario, registry);
  std::vector<JunitCase> out;
  for (const std::string& property : names) {
    const auto probe = probes.find(property);
    const bool missed = probe != probes.end() && probe->second == 0;
    out.push_back({property, "", "",
                   is_listed(property, switched_off) ? "not checked once a server is Byzantine"
                   : runs == 0                       ? "no runs"
                   : missed                          ? "coverage: not reached"
                                                     : ""});
  }
  return out;
}

JunitSuite junit_suite(const Registry& registry, const Scenario& scenario,
                       const Conclusion& conclusion, uint64_t runs,
                       const std::map<std::string, uint64_t>& probes,
                       const std::function<std::string(uint64_t seed)>& command) {
  std::vector<JunitCase> cases = property_cases(registry, scenario, runs, probes);
  std::map<std::string, uint64_t> failed_runs;  // by case
  for (VerdictReason reason : conclusion.reasons) {
    if (command && reason.again.empty()) reason.again = command(reason.seed);
    const char* undecided_name = command ? "verdict" : "undecided";
    JunitCase failed = failed_case(reason, undecided_name);
    // A command has a failure for each set of failing tests, and CI systems show one case of a
    // name.
    const bool joins = is_lone_command(scenario) && reason.runs > 0;
    const auto same = std::find_if(cases.begin(), cases.end(), [&](const JunitCase& each) {
      return each.failure.empty() ? each.name == reason.property
                                  : joins && each.name == failed.name;
    });
    reason.runs = failed_runs[failed.name] += reason.runs;
    if (same != cases.end() && !same->failure.empty()) {
      failed.failure = failed_case(reason, undecided_name).failure;
      failed.details.insert(0, same->details + "\n\n");
    }
    (same != cases.end() ? *same : cases.emplace_back()) = failed;
  }
  return {scenario.name, scenario.source, std::move(cases)};
}

void add_unfinished_case(JunitSuite& suite, const std::vector<std::string>& seeds) {
  if (seeds.empty()) return;
  suite.cases.push_back(
      {"unfinished", "", "", "--time ended the runs of these seeds: " + join(seeds, ", ")});
}

std::vector<JunitSuite> campaign_suites(const Registry& registry,
                                        const std::vector<CampaignScenario>& scenarios,
                                        const CampaignOutcome& outcome) {
  std::vector<JunitSuite> suites;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    const Scenario& scenario = scenarios[i].scenario;
    const std::string& path = scenarios[i].path;
    const ScenarioOutcome& one = outcome.scenarios[i];
    suites.push_back(junit_suite(registry, scenario,
                                 with_seed_commands(conclude(one, outcome.interrupted), one),
                                 one.runs, one.probes));
    suites.back().file = path;

    add_unfinished_case(suites.back(), one.unfinished_seeds);
    const auto is_reach = [](const auto& reason) { return reason.rule == VerdictRule::reach; };
    if (scenario.reach.empty() ||
        std::any_of(one.objections.begin(), one.objections.end(), is_reach))
      continue;
    const std::string missed =
        "no run reached " + join(one.unreached, ", ") + " in " + count(one.runs, "run");
    suites.back().cases.push_back({"reach", "", "", one.unreached.empty() ? "" : missed});
  }
  if (!outcome.single_runs.empty()) suites.push_back(suite_of_single_runs(outcome.single_runs));
  return suites;
}

std::string junit_xml(const std::string& name, const std::vector<JunitSuite>& suites) {
  std::string xml;
  size_t tests = 0, failures = 0;
  for (const JunitSuite& suite : suites) {
    const std::vector<JunitCase>& cases = suite.cases;
    const auto failed = std::count_if(cases.begin(), cases.end(),
                                      [](const JunitCase& c) { return !c.failure.empty(); });
    const auto skipped = std::count_if(cases.begin(), cases.end(), [](const JunitCase& c) {
      return c.failure.empty() && !c.skipped.empty();
    });
    tests += cases.size();
    failures += static_cast<size_t>(failed);
    xml += "  <testsuite" + attribute("name", suite.name) + attribute("file", suite.file) +
           attribute("tests", std::to_string(cases.size())) +
           attribute("failures", std::to_string(failed)) + attribute("errors", "0") +
           attribute("skipped", std::to_string(skipped)) + kNoDuration + ">\n";
    xml += "    <properties><property" + attribute("name", "engine") +
           attribute("value", std::string(kEngineVersion)) + "/></properties>\n";
    for (const JunitCase& each : cases) xml += case_xml(suite.name, each);
    if (!suite.output.empty())
      xml += "    <system-out>" + escaped(suite.output) + "</system-out>\n";
    if (!suite.errors.empty())
      xml += "    <system-err>" + escaped(suite.errors) + "</system-err>\n";
    xml += "  </testsuite>\n";
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites" + attribute("name", name) +
         attribute("tests", std::to_string(tests)) +
         attribute("failures", std::to_string(failures)) + kNoDuration + ">\n" + xml +
         "</testsuites>\n";
}

}  // namespace ordain
