#include "tools/report/junit.h"

#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/support/scenarios.h"
#include "tools/cli/reports/summary_files.h"

namespace ordain {
namespace {

TEST(Junit, NamesTheReproAndSkipsWhatNoRunCouldJudge) {
  CampaignScenario scenario{test::load(test::scenario_path("ping/happy")), "a.json"};
  scenario.scenario.group().properties = {"never_acts", "acted"};
  CampaignOutcome outcome;
  ScenarioOutcome& one = outcome.scenarios.emplace_back();
  one.runs = 5;
  one.probes["acted"] = 0;
  Report report;
  report.violated("never_acts", "n1 acted", 3, Time{}, kNoNode);
  one.failures.push_back({report.violations()[0], {}, 2, false, "ordain replay out/x.json"});
  const std::string xml = junit_xml("fuzz", campaign_suites(Registry(), {scenario}, outcome));
  EXPECT_NE(xml.find("; reproduce: ordain replay out/x.json</failure>"), std::string::npos) << xml;
  EXPECT_NE(xml.find("<skipped message=\"coverage: not reached\"/>"), std::string::npos) << xml;
  EXPECT_NE(xml.find("skipped=\"1\""), std::string::npos) << xml;
  one.probes["acted"] = 3;
  EXPECT_EQ(junit_xml("fuzz", campaign_suites(Registry(), {scenario}, outcome)).find("<skipped"),
            std::string::npos);
}

TEST(Junit, EscapesWhatXmlWouldRead) {
  CampaignScenario scenario{test::load(test::scenario_path("ping/happy")), "a<b>.json"};
  CampaignOutcome outcome;
  outcome.scenarios.emplace_back();
  Report report;
  report.violated("never_acts", "n1 \"said\" <x> & \x01 left", 3, Time{}, kNoNode);
  outcome.scenarios[0].failures.push_back({report.violations()[0], {}, 2, false, ""});
  const std::string xml = junit_xml("fuzz", campaign_suites(Registry(), {scenario}, outcome));
  EXPECT_NE(xml.find("n1 &quot;said&quot; &lt;x&gt; &amp;   left"), std::string::npos) << xml;
  EXPECT_NE(xml.find("a&lt;b&gt;.json"), std::string::npos);
  EXPECT_NE(xml.find("failures=\"1\""), std::string::npos);
}

TEST(Junit, FailsIfTheDocumentHasNotPassedAlthoughNoCaseHas) {
  report::Document document{report::concluded(api::Status::undecided, "2 tests are not graded")};
  const std::vector<JunitSuite> suites{{"lab", "", {{"echoes", "", "", "not graded"}}}};
  EXPECT_NE(cli::junit_of(document, "lab", suites).find("<failure message=\"UNDECIDED: 2 tests"),
            std::string::npos);
  document.conclusion = {"all points"};
  EXPECT_EQ(cli::junit_of(document, "lab", suites).find("<failure"), std::string::npos);
}

}  // namespace
}  // namespace ordain
