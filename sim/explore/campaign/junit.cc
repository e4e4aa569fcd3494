#include "sim/explore/campaign/junit.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/utf8.h"

namespace ordain {
namespace {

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

std::string runs_text(uint64_t count) {
  return std::to_string(count) + (count == 1 ? " run" : " runs");
}

std::string details_of(const DistinctFailure& failure) {
  return failure.violation.reason + "; seed " + std::to_string(failure.first.seed()) +
         ", first in run " + std::to_string(failure.first.index() + 1) + ", " +
         runs_text(failure.count) + " in total, fingerprint " +
         hex64(failure.violation.fingerprint) +
         (failure.again.empty() ? "" : "; reproduce: " + failure.again);
}

// Of all groups, each once.
std::vector<std::string> properties_of(const Scenario& scenario) {
  std::vector<std::string> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const std::string& name : group.properties) {
      if (std::find(out.begin(), out.end(), name) == out.end()) out.push_back(name);
    }
  }
  return out;
}

std::vector<JunitCase> cases_of(const CampaignScenario& scenario, const ScenarioOutcome& outcome) {
  std::vector<JunitCase> out = property_cases(scenario.scenario, outcome.runs, outcome.probes);
  for (const DistinctFailure& failure : outcome.failures) {
    if (failure.expected) continue;
    const std::string& property = failure.violation.property;
    const std::string what = property + " violated in " + runs_text(failure.count);
    const auto same = std::find_if(out.begin(), out.end(), [&](const JunitCase& c) {
      return c.name == property && c.failure.empty();
    });
    JunitCase& failed =
        same != out.end() ? *same : out.emplace_back(JunitCase{property, "", "", ""});
    failed.failure = what;
    failed.details = details_of(failure);
  }
  if (!outcome.nondeterministic.empty()) {
    const auto& [seed, what] = outcome.nondeterministic.front();
    out.push_back({"determinism", "runs of the same seed differ",
                   "seed " + std::to_string(seed) + ": " + what, ""});
  }
  if (!scenario.scenario.reach.empty()) {
    const std::string missed = "no run reached " + join(outcome.unreached, ", ");
    JunitCase& reach = out.emplace_back(JunitCase{"reach", "", "", ""});
    if (outcome.reach_missed) {
      reach.failure = "undecided: " + missed;
      reach.details = "the scenario's \"reach\" requires these probes; " + runs_text(outcome.runs);
    } else if (!outcome.unreached.empty()) {
      reach.skipped = missed + " in " + runs_text(outcome.runs);
    }
  }
  const Expectation& expect = scenario.scenario.expect;
  if (expect.verdict == Verdict::violation && outcome.failures.empty() && outcome.runs > 0) {
    out.push_back({"expectation", "the expected violation did not occur", expect.text(), ""});
  }
  return out;
}

std::string case_xml(const std::string& suite, const JunitCase& each) {
  const std::string open =
      "    <testcase" + attribute("classname", suite) + attribute("name", each.name);
  if (!each.failure.empty()) {
    return open + ">\n      <failure" + attribute("message", each.failure) + ">" +
           escaped(each.details) + "</failure>\n    </testcase>\n";
  }
  if (each.skipped.empty()) return open + "/>\n";
  return open + ">\n      <skipped" + attribute("message", each.skipped) + "/>\n    </testcase>\n";
}

}  // namespace

std::vector<JunitCase> property_cases(const Scenario& scenario, uint64_t runs,
                                      const std::map<std::string, uint64_t>& probes) {
  std::vector<std::string> names = properties_of(scenario);
  for (const auto& probe : probes) {  // a swarm's settings may allow more than the file's own
    const bool listed = std::find(names.begin(), names.end(), probe.first) != names.end();
    if (!listed && !probe.first.starts_with(kUnhandledMark)) names.push_back(probe.first);
  }
  std::vector<JunitCase> out;
  for (const std::string& property : names) {
    const auto probe = probes.find(property);
    const bool missed = probe != probes.end() && probe->second == 0;
    out.push_back({property, "", "",
                   runs == 0 ? "no runs"
                   : missed  ? "coverage: not reached"
                             : ""});
  }
  return out;
}

std::string junit_xml(const std::vector<CampaignScenario>& scenarios,
                      const CampaignOutcome& outcome) {
  std::vector<JunitSuite> suites;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    suites.push_back({scenarios[i].scenario.name, scenarios[i].path,
                      cases_of(scenarios[i], outcome.scenarios[i])});
    if (outcome.interrupted) {
      suites.back().cases.push_back(
          {"completion", "interrupted after " + runs_text(outcome.scenarios[i].runs), "", ""});
    }
  }
  return junit_xml("ordain fuzz", suites);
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
           attribute("skipped", std::to_string(skipped)) + ">\n";
    for (const JunitCase& each : cases) xml += case_xml(suite.name, each);
    xml += "  </testsuite>\n";
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites" + attribute("name", name) +
         attribute("tests", std::to_string(tests)) +
         attribute("failures", std::to_string(failures)) + ">\n" + xml + "</testsuites>\n";
}

}  // namespace ordain
