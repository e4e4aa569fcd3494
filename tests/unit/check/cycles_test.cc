// The two kinds of repeating cycle that reports show, against their definitions.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "sim/base/rng.h"
#include "sim/check/livelock.h"
#include "sim/explore/shrink/repeating_turn.h"

namespace ordain {
namespace {

using Kinds = std::vector<uint64_t>;

// Tries every way to cut the list into three parts.
std::vector<size_t> turn_by_definition(const Kinds& kinds) {
  std::vector<size_t> last;
  for (auto at = kinds.begin(); at != kinds.end(); ++at) {
    if (std::count(kinds.begin(), at, *at) >= 2 && std::count(at, kinds.end(), *at) == 1)
      last.push_back(at - kinds.begin());
  }
  const auto is_turn = [&](auto from, auto to) {
    return std::all_of(last.begin(), last.end(),
                       [&](size_t at) { return std::find(from, to, kinds[at]) != to; });
  };
  for (auto a = kinds.begin(); a != kinds.end() && last.size() >= 2; ++a) {
    for (auto b = a; b != kinds.end(); ++b) {
      if (is_turn(kinds.begin(), a) && is_turn(a, b) && is_turn(b, kinds.end())) return last;
    }
  }
  return {};
}

TEST(Cycles, TheLastTurnOfALateRunFollowsItsDefinition) {
  int cycles = 0;
  for (uint64_t seed = 1; seed <= 3000; ++seed) {
    Kinds kinds;
    while (kinds.size() < seed % 23) kinds.push_back(draw(seed, kinds.size()) % (1 + seed % 4));
    const std::vector<size_t> expected = turn_by_definition(kinds);
    ASSERT_EQ(shrinking::last_turn(kinds), expected) << "seed " << seed;
    cycles += expected.empty() ? 0 : 1;
  }
  EXPECT_GT(cycles, 300);
  EXPECT_LT(cycles, 2000);
}

struct Bid {
  uint64_t round = 0;
};
struct Outbid {
  uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Bid, (), (round))
BOOST_DESCRIBE_STRUCT(Outbid, (), (round))

// The state is the kind of each node's last fact. A livelock has entered one state more than ten
// times since the last progress; its turn lies between the last two entries of a most frequent one.
TEST(Cycles, TheTurnOfALivelockFollowsItsDefinition) {
  int livelocks = 0;
  for (uint64_t seed = 1; seed <= 500; ++seed) {
    LivelockDetector detector;
    std::vector<std::array<uint64_t, 3>> after(1);  // each event
    uint64_t since = 1;
    const uint64_t last = 1 + seed % 200;
    for (uint64_t event = 1; event <= last; ++event) {
      const uint64_t random = draw(seed, event), node = draw(random, 0) % (1 + seed % 3);
      if (draw(random, 1) % 150 == 0) {
        detector.on_progress();
        since = event;
      }
      after.push_back(after.back());
      const uint64_t kind = after.back().at(node) = 1 + draw(random, 2) % 2;
      detector.on_fact({kind == 1 ? Fact::of(Bid{event}) : Fact::of(Outbid{event}), NodeId(node),
                        Time{static_cast<int64_t>(event)}, event});
    }
    const auto entries_like = [&](uint64_t event) {
      std::vector<uint64_t> out;
      for (uint64_t other = since; other <= last; ++other) {
        if (after[other] == after[event] && after[other - 1] != after[event]) out.push_back(other);
      }
      return out;
    };
    size_t most = 0;
    for (uint64_t event = since; event <= last; ++event)
      most = std::max(most, entries_like(event).size());
    const EventRange turn = detector.cycle_at(Time{static_cast<int64_t>(last)});
    ASSERT_EQ(turn.empty(), most <= 10) << "seed " << seed;
    if (turn.empty()) continue;
    ++livelocks;
    const std::vector<uint64_t> entries = entries_like(turn.end - 1);
    ASSERT_EQ(entries.size(), most) << "seed " << seed;
    EXPECT_EQ(turn.begin, entries[most - 2] + 1);
    EXPECT_EQ(turn.end, entries[most - 1] + 1);
  }
  EXPECT_GT(livelocks, 100);
}

}  // namespace
}  // namespace ordain
