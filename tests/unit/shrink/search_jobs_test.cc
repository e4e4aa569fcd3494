// Candidates tried side by side lead to the same end as one after the other.
#include <gtest/gtest.h>

#include "sim/explore/shrink/schedules.h"
#include "tests/unit/shrink/toy.h"

namespace ordain {
namespace {

using namespace shrinking;
using test::Toy;

TEST(ShrinkJobs, TheNumberOfJobsChangesNothing) {
  const Toy toy(R"({"nodes": 5, "seed": 40, "clients": {"count": 3, "operations": 30},
    "faults": [{"at": "1s", "crash": "n1"}, {"at": "2s", "crash": "n2"},
               {"at": "3s", "crash": "n3"}],
    "overrides": {"n1>n2#1 drop": 1, "n1>n2#2 drop": 1, "n2>c1#5 drop": 1}})",
                [](const Value& tree) {
                  return number_at(tree, "/clients/operations", 0) >= 2 &&
                         !faults_of(tree).empty() && seed_of(tree) % 3 != 2;
                });
  for (const uint64_t most : {10u, 37u, 500u}) {
    std::string first;
    for (const unsigned jobs : {1u, 2u, 3u, 8u}) {
      ShrinkOptions options;
      options.jobs = jobs;
      options.max_replays = most;
      shrinking::Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
      run_schedule(shrinking::Schedule::protocol, search);
      const std::string end =
          write_value_inline(search.best()) + " " + std::to_string(search.replays());
      if (first.empty()) first = end;
      EXPECT_EQ(end, first) << jobs << " jobs, " << most << " replays";
    }
  }
}

TEST(ShrinkJobs, ABudgetOfEventsEndsAtTheSameCandidate) {
  const Toy toy(R"({"nodes": 5, "seed": 40, "clients": {"count": 3, "operations": 30},
                    "faults": [{"at": "1s", "crash": "n1"}, {"at": "2s", "crash": "n2"}]})",
                [](const Value& tree) {
                  return number_at(tree, "/clients/operations", 0) >= 20 &&
                         !faults_of(tree).empty();
                });
  for (const uint64_t events : {100u, 400u, 900u}) {
    std::set<std::string> ends;
    for (const unsigned jobs : {1u, 2u, 8u}) {
      ShrinkOptions options;
      options.jobs = jobs;
      shrinking::Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
      search.share_work(events);
      EXPECT_FALSE(run_schedule(shrinking::Schedule::protocol, search));
      EXPECT_LE(search.replays(), events / 10);
      ends.insert(write_value_inline(search.best()) + std::to_string(search.replays()));
    }
    EXPECT_EQ(ends.size(), 1u) << events;
  }
}

}  // namespace
}  // namespace ordain
