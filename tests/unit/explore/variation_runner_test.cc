#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/explore/variations/varied_story.h"
#include "tests/support/paths.h"
#include "tests/support/scenarios.h"

namespace ordain::variations {
namespace {

// Returns how many of the compared variations could share steps.
size_t expect_results_from_the_start(const VariedStory& story, size_t faults, size_t stride,
                                     size_t most) {
  VariationCursor cursor(story, faults);
  VariationRunner runner(story);
  size_t shared = 0;
  for (size_t i = 0; i < most; ++i) {
    const std::optional<Variation> variation = cursor.next();
    if (!variation) break;
    if (i % stride != 0) continue;
    shared += variation->back().shared_steps.value_or(0) > 0 ? 1 : 0;
    EXPECT_TRUE(encode_summary(runner.run(*variation).summary) ==
                encode_summary(story.run(*variation).summary))
        << placement_text(variation->back(), story.length(), story.workload().scenario.nodes);
  }
  return shared;
}

TEST(VariationRunner, GivesTheSummaryOfARunFromTheStart) {
  for (const std::string system : {"raft", "paxos", "two_phase_commit", "three_phase_commit",
                                   "ring_store", "sharded_store", "mapreduce", "rdd"}) {
    SCOPED_TRACE(system);
    const VariedStory story(test::load(test::scenario_path(system + "/short_story")),
                            builtin_registry());
    const bool is_thorough = test::is_thorough();
    EXPECT_GT(expect_results_from_the_start(story, 1, is_thorough ? 1 : 13, SIZE_MAX), 0U);
    EXPECT_GT(
        expect_results_from_the_start(story, 2, is_thorough ? 7 : 41, is_thorough ? 20'000 : 1000),
        0U);
  }
}

}  // namespace
}  // namespace ordain::variations
