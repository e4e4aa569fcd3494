#include "tools/cli/fuzz_page.h"

#include "sim/explore/campaign/junit.h"
#include "sim/run/export/event_text.h"
#include "tools/report/html_page.h"

namespace ordain::cli {
namespace {

constexpr const char* kCampaignStyle = R"(<style>
table{border-collapse:collapse;max-width:110ch}
th,td{padding:5px 22px 5px 0;text-align:left;vertical-align:top;border-bottom:1px solid var(--line)}
pre{white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px}
</style>
)";

// Lists the failed checks first, and folds the others away.
std::string checks_html(const Scenario& scenario, const ScenarioOutcome& outcome) {
  const JunitSuite suite =
      junit_suite(scenario, conclude(outcome, false), outcome.runs, outcome.probes);
  std::string failed, others;
  for (const JunitCase& each : suite.cases) {
    const std::string name = "<tr><th>" + report::html(each.name) + "</th>";
    if (!each.failure.empty()) {
      failed += name + "<td class=\"bad\">" + report::html(each.failure) + "</td></tr>\n";
    } else {
      others += name + "<td>" + report::html(each.skipped.empty() ? "passed" : each.skipped) +
                "</td></tr>\n";
    }
  }
  return "<h2>" + report::html(scenario.name) + ", " + count(outcome.runs, "run") +
         "</h2>\n<table>" + failed +
         "</table>\n<details><summary>Properties and probes without a failure</summary><table>" +
         others + "</table></details>\n";
}

}  // namespace

std::string fuzz_page(const FuzzReport& campaign) {
  const api::Status status = campaign.conclusion.status();
  const std::string tone = status == api::Status::passed   ? "good"
                           : status == api::Status::failed ? "bad"
                                                           : "unsure";
  const std::string text = fuzz_text(campaign, Palette(ColourMode::never, stdout));
  std::string body = kCampaignStyle;
  body += "<h1><span class=\"" + tone + "\">" + report::html(api::name_of(status)) +
          "</span>: " + count(campaign.failures.size(), "distinct failure") + "</h1>\n";
  for (size_t i = 0; i < campaign.scenarios.size(); ++i)
    body += checks_html(campaign.scenarios[i].scenario, campaign.outcome.scenarios[i]);
  body += "<h2>Report</h2>\n<pre>" + report::html(text) + "</pre>\n";
  return report::html_page(campaign.scenarios.size() == 1
                               ? campaign.scenarios[0].scenario.name
                               : count(campaign.scenarios.size(), "scenario"),
                           body);
}

}  // namespace ordain::cli
