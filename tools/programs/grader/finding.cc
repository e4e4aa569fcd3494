#include "tools/programs/grader/finding.h"

#include <algorithm>

#include "sim/base/assert.h"

namespace ordain::grader {

const std::vector<GraderRule>& grader_rules() {
  static const std::vector<GraderRule> rules{
      {{RuleKind::progress, "progress"},
       {"Points for safety require progress in every run", "", ""}},
      {{RuleKind::limits, "limits"}, {"Every run must stay within the test's limits", "", ""}},
      {{RuleKind::needs, "needs"}, {"An earlier test must pass first", "", ""}},
      {{RuleKind::build, "build"}, {"The submission must compile", "", ""}},
      {{RuleKind::answer, "answer"}, {"The answer must be a scenario that the lab allows", "", ""}},
      {{RuleKind::expose, "expose"}, {"The mutant must violate a property", "", ""}},
      {{RuleKind::catches, "catch"},
       {"Each mutant must violate a property in one of the scenarios", "", ""}},
      {{RuleKind::false_alarm, "false_alarm"},
       {"A scenario must pass without the mutant", "",
        "Which of its faults is beyond what the protocol promises to tolerate?"}}};
  return rules;
}

Finding failure(RuleKind kind, std::string reason) {
  const auto found = std::ranges::find_if(
      grader_rules(), [&](const GraderRule& each) { return each.rule.kind == kind; });
  SIM_ASSERT(found != grader_rules().end());
  return {TestStatus::failed, found->rule, std::move(reason)};
}

}  // namespace ordain::grader
