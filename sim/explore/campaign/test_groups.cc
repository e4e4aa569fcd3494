#include "sim/explore/campaign/test_groups.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/strings.h"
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

uint64_t runs_of_repeated_tests(const ScenarioOutcome& outcome, const DistinctFailure& failure) {
  const std::vector<TestsOfFailure> all = failures_by_fewest_tests(outcome);
  uint64_t out = 0;
  for (const TestsOfFailure& repeated : all) {
    if (!outcome.failures[repeated.failure].is_duplicate) continue;
    const auto common = [&](const TestsOfFailure& other) -> ptrdiff_t {
      if (outcome.failures[other.failure].is_duplicate) return 0;
      return std::count_if(other.tests.begin(), other.tests.end(),
                           [&](const auto& test) { return is_listed(test, repeated.tests); });
    };
    const auto closest =
        std::max_element(all.begin(), all.end(),
                         [&](const auto& a, const auto& b) { return common(a) < common(b); });
    if (outcome.failures[closest->failure].first.index() == failure.first.index())
      out += outcome.failures[repeated.failure].count;
  }
  return out;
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
