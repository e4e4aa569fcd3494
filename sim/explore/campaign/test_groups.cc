#include "sim/explore/campaign/test_groups.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/scenario/lone_command.h"

namespace ordain {
namespace {

struct TestsOfFailure {
  size_t failure;  // its index in the outcome
  std::vector<std::string> tests;
};

std::vector<TestsOfFailure> failures_by_fewest_tests(const ScenarioOutcome& outcome) {
  std::vector<TestsOfFailure> out;
  for (size_t i = 0; i < outcome.failures.size(); ++i) {
    if (auto tests = failing_tests_of(outcome.failures[i].violation); !tests.empty())
      out.push_back({i, std::move(tests)});
  }
  const auto rank = [&](const TestsOfFailure& each) {
    return std::pair(each.tests.size(), outcome.failures[each.failure].first.index());
  };
  std::sort(out.begin(), out.end(),
            [&](const TestsOfFailure& a, const TestsOfFailure& b) { return rank(a) < rank(b); });
  return out;
}

}  // namespace

void mark_repeated_tests(ScenarioOutcome& outcome) {
  std::set<std::string> shown;
  for (const auto& [failure, tests] : failures_by_fewest_tests(outcome)) {
    const size_t known = shown.size();
    shown.insert(tests.begin(), tests.end());
    if (shown.size() == known) outcome.failures[failure].is_duplicate = true;
  }
}

std::vector<TestGroup> test_groups(const ScenarioOutcome& outcome) {
  std::map<std::string, TestGroup> groups;
  for (const auto& [index, tests] : failures_by_fewest_tests(outcome)) {
    const DistinctFailure& failure = outcome.failures[index];
    for (const std::string& test : tests) {
      const TestGroup first{test, 0, failure.first.seed()};
      groups.try_emplace(test, first).first->second.runs += failure.count;
    }
  }
  std::vector<TestGroup> out;
  out.reserve(groups.size());
  for (const auto& [label, group] : groups) out.push_back(group);
  std::stable_sort(out.begin(), out.end(),
                   [](const TestGroup& a, const TestGroup& b) { return a.runs > b.runs; });
  return out;
}

}  // namespace ordain
