// Beyer and others, "Site Reliability Engineering", 2016, chapter 22: a server near its capacity
// refuses part of its requests.
#include <gtest/gtest.h>

#include "tests/support/ring_store_steps.h"

namespace ordain::ring_store {
namespace {

Config with_room(uint32_t room) {
  Config out;
  out.room = room;
  return out;
}

TEST(LoadShedding, AServerDropsWhatItHasNoRoomForAndGoesOnWithTheRest) {
  Servers servers(3, with_room(2));
  for (const uint64_t operation : {1, 2, 3}) servers.ask(n1, Get{operation, operation});
  EXPECT_EQ(servers[n1].operations.size(), 2u);
  const auto full = servers.told<Full>();
  ASSERT_EQ(full.size(), 1u);
  EXPECT_TRUE(full[0].second.refused);
  servers.settle();
  EXPECT_EQ(servers.answers<Got>().size(), 2u);
  servers.ask(n1, Get{3, 3});  // there is room again
  servers.settle();
  EXPECT_EQ(servers.answers<Got>().size(), 3u);
}

TEST(LoadShedding, WithoutItAServerTakesOnMoreThanItHasRoomFor) {
  Config config = with_room(2);
  config.mutants.add(Mutant::no_shedding);
  Servers servers(3, config);
  for (const uint64_t operation : {1, 2, 3}) servers.ask(n1, Get{operation, operation});
  EXPECT_EQ(servers[n1].operations.size(), 3u);
  EXPECT_FALSE(servers.told<Full>().at(0).second.refused);
}

}  // namespace
}  // namespace ordain::ring_store
