// The search against one that stores whole states, on the bundled models.
#include "tests/support/plain_search.h"

#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/unit/explore_exhaustive/small_scope.h"

namespace ordain {
namespace {

Scenario bundled_model(const std::string& name) {
  const std::string text =
      test::read_text(test::source_dir() + "/scenarios/explore/" + name + ".json");
  Scenario out = load_scenario(text, name, builtin_registry());
  out.explore.depth = {test::sample(7U, 12U)};
  return out;
}

void expect_as_with_whole_states(const RunSpec& spec, const ExploreSpec& bounds) {
  const test::PlainSearch plain(spec, bounds);
  const ExploreResult result = explore(spec, bounds, {false, {}, 2});
  EXPECT_EQ(result.states, plain.states.size());
  EXPECT_EQ(result.transitions, plain.transitions);
  EXPECT_EQ(result.depth, plain.depth);
  EXPECT_EQ(test::violated_by(result), plain.violated);
}

TEST(PlainSearch, AgreesOnTheBundledModels) {
  for (const char* name :
       {"mapreduce", "paxos_commit", "paxos_crash", "paxos_synod", "raft_crash", "raft_election",
        "raft_write", "rdd", "shard_move", "three_phase_quorum", "two_phase_commit"}) {
    SCOPED_TRACE(name);
    const Scenario scenario = bundled_model(name);
    expect_as_with_whole_states(test::spec_of(scenario), scenario.explore);
  }
}

// Each of these changes a state's hash in a way of its own.
TEST(PlainSearch, AgreesOnEachKindOfNetwork) {
  const Scenario scenario = load_scenario(
      R"({"name": "s", "protocol": "raft", "nodes": 3, "mutants": ["rf.revote"],
          "explore": {"timeouts": 3, "crashes": 1, "drops": 1, "depth": 4}})",
      "s", builtin_registry());
  for (const uint32_t duplications : {1U, Bound::kAny}) {
    for (const bool is_fifo : {false, true}) {
      RunSpec spec = test::spec_of(scenario);
      spec.network.all.fifo = is_fifo;
      ExploreSpec bounds = scenario.explore;
      bounds.duplications = {duplications};
      expect_as_with_whole_states(spec, bounds);
    }
  }
}

TEST(PackedBlock, KeepsWordsOfAnySize) {
  const StateBlock block{{70'000, 1, 65'535, 65'536, 2, ~0U, 80'000}, {0, 2, 4, 6, 7}};
  StateBlock out{{9}, {0, 1}};
  PackedBlock(block).unpack(1, 3, out);
  EXPECT_EQ(out.words, (std::vector<uint32_t>{9, 65'535, 65'536, 2, ~0U}));
  EXPECT_EQ(out.offsets, (std::vector<uint32_t>{0, 1, 3, 5}));
}

TEST(VisitedSet, TellsEntriesApartByEachOfItsSeventyBits) {
  VisitedSet visited;
  const StateHash first{1ULL << 40, 1ULL << 40};
  visited.add(VisitedSet::entry_of(first));
  uint32_t bits = 0;
  for (uint32_t bit = 0; bit < 64; ++bit) {
    bits += visited.add(VisitedSet::entry_of({first.high ^ (1ULL << bit), first.low})) ? 1 : 0;
    bits += visited.add(VisitedSet::entry_of({first.high, first.low ^ (1ULL << bit)})) ? 1 : 0;
  }
  EXPECT_EQ(bits, 70U);
  EXPECT_EQ(VisitedSet::collision_odds(ExploreSpec{}.max_states), 5'902'958U);  // 2^71 / states^2
}

}  // namespace
}  // namespace ordain
