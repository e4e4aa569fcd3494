#include "tools/programs/grader/feedback/failure_groups.h"

#include <algorithm>
#include <utility>

namespace ordain::grader {
namespace {

bool share_report(const GradedTest& one, const GradedTest& other) {
  if (one.finding.rule != other.finding.rule) return false;
  if (one.finding.status == TestStatus::not_graded) {
    return one.finding.reason == other.finding.reason;
  }
  return one.test->runs_program() && other.test->runs_program();
}

bool has_smaller_run(const GradedTest& one, const GradedTest& other) {
  return one.steps && (!other.steps || *one.steps < *other.steps);
}

}  // namespace

std::vector<FailureGroup> group_failures(const Marks& marks) {
  std::vector<FailureGroup> groups;
  for (size_t i = 0; i < marks.tests.size(); ++i) {
    const GradedTest& graded = marks.tests[i];
    const Finding& finding = graded.finding;
    if (finding.status == TestStatus::passed || finding.rule.kind == RuleKind::needs) continue;
    const auto group = std::ranges::find_if(groups, [&](const FailureGroup& each) {
      return share_report(graded, marks.tests[each.smallest]);
    });
    if (group == groups.end()) {
      groups.push_back({i});
    } else if (has_smaller_run(graded, marks.tests[group->smallest])) {
      group->others.push_back(std::exchange(group->smallest, i));
    } else {
      group->others.push_back(i);
    }
  }
  for (FailureGroup& group : groups) std::ranges::sort(group.others);
  return groups;
}

}  // namespace ordain::grader
