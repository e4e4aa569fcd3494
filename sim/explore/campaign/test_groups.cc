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

void rank_command_failures(ScenarioOutcome& outcome) {
  // Each saved run is repeated several times, and a log may end in another way in each run.
  constexpr ptrdiff_t kMostFurtherFailures = 10;
  std::vector<DistinctFailure>& failures = outcome.failures;
  std::set<uint64_t> fingerprints;
  for (DistinctFailure& failure : failures) {
    failure.repeats_tests =
        failure.ending != 0 && !fingerprints.insert(failure.violation.fingerprint).second;
  }
  std::set<std::string> shown;
  for (const auto& [failure, tests] : failures_by_fewest_tests(outcome)) {
    const size_t known = shown.size();
    shown.insert(tests.begin(), tests.end());
    failures[failure].repeats_tests |= shown.size() == known;
  }
  const auto further = std::stable_partition(failures.begin(), failures.end(),
                                             [](const auto& each) { return !each.repeats_tests; });
  std::stable_sort(further, failures.end(), [](const auto& a, const auto& b) {
    return std::pair(a.is_duplicate, b.count) < std::pair(b.is_duplicate, a.count);
  });
  for (auto each = further; each != failures.end(); ++each)
    each->is_duplicate |= each - further >= kMostFurtherFailures;
}

std::vector<std::string> unsaved_seeds(const ScenarioOutcome& outcome) {
  std::vector<std::string> out;
  for (const DistinctFailure& failure : outcome.failures) {
    if (failure.is_duplicate) out.insert(out.end(), failure.seeds.begin(), failure.seeds.end());
  }
  std::sort(out.begin(), out.end(), [](const std::string& a, const std::string& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;  // by value, if both are numbers
  });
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
