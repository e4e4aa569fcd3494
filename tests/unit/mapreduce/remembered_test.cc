#include "protocols/mapreduce/job/remembered.h"

#include <gtest/gtest.h>

namespace ordain::mapreduce {
namespace {

TEST(Remembered, AFrequentKeyIsWorkedOutOnceAndRareOnesAreForgotten) {
  int made = 0;
  const auto square = [&](int key) {
    return *remembered(key, [&] {
      ++made;
      return key * key;
    });
  };
  for (int rare = 100; rare < 200; ++rare) {
    EXPECT_EQ(square(3), 9);
    EXPECT_EQ(square(rare), rare * rare);
  }
  EXPECT_EQ(made, 101);
  square(100);
  EXPECT_EQ(made, 102);
}

}  // namespace
}  // namespace ordain::mapreduce
