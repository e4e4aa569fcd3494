#include "sim/explore/campaign/series.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/interrupted.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/worker_runs.h"

namespace ordain {
namespace {

Tally ping_tally(Tally::Kind kind) {
  return Tally(load_scenario(R"({"protocol": "ping", "nodes": 2, "duration": "1s"})", "ping.json",
                             builtin_registry()),
               kind);
}

RunSummary undecided_for(VerdictRule rule) {
  RunSummary out;
  out.verdict = Verdict::undecided;
  out.undecided_by = rule;
  return out;
}

TEST(Series, CountsTheSameRunsInEveryPlace) {
  for (const unsigned jobs : {1U, 3U}) {
    std::string seen;
    RunSeries series{.place = in_jobs(jobs)};
    series.make = [](uint64_t i) {
      if (i == 5) throw Interrupted{};
      return SeriesRun{{}, std::to_string(i)};
    };
    series.on_run = [&](uint64_t, const SeriesRun& made) { seen += made.attachment; };
    std::vector<Tally> tallies(2, ping_tally(Tally::Kind::seeds));
    EXPECT_THROW(repeat(series, tallies), Interrupted);
    EXPECT_EQ(tallies[0].outcome().runs, 3U);
    EXPECT_EQ(tallies[1].outcome().runs, 2U);
    series.is_done = [&] { return seen.ends_with('2'); };
    repeat(series, tallies);
    EXPECT_EQ(seen, "01234012") << jobs;
  }
}

TEST(Series, NoKindOfTallyExcusesALimit) {
  const auto passes = [](Tally::Kind kind, VerdictRule rule) {
    Tally tally = ping_tally(kind);
    tally.add(undecided_for(rule));
    return conclude(tally.finish()).passed();
  };
  EXPECT_FALSE(passes(Tally::Kind::seeds, VerdictRule::some_success));
  for (const Tally::Kind kind : {Tally::Kind::shrunk, Tally::Kind::guessed}) {
    EXPECT_TRUE(passes(kind, VerdictRule::some_success));
    EXPECT_FALSE(passes(kind, VerdictRule::limits));
  }
}

// The report of such a shard has no later run, and must still merge.
TEST(Series, AnIdleRunEndsOnlyTheSearchOfAnEarlierEngine) {
  RunSummary idle = undecided_for(VerdictRule::operations);
  EXPECT_FALSE(ends_search(idle));
  idle.engine = "0.11";
  EXPECT_FALSE(ends_search(decode_summary(encode_summary(idle))));
  idle.engine = "0.10";
  EXPECT_TRUE(ends_search(decode_summary(encode_summary(idle))));
}

TEST(Series, AnUndecidedRunEndsTheSearchOnlyIfItDidNotFinish) {
  RunSummary run = undecided_for(VerdictRule::limits);
  EXPECT_TRUE(ends_search(run));
  run.digest = {1, 1};
  EXPECT_FALSE(ends_search(run));
}

}  // namespace
}  // namespace ordain
