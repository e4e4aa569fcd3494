#include "sim/base/named_counts.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

namespace ordain {
namespace {

TEST(NamedCounts, AddsNamesBeforeBetweenAndAfterTheKnownOnes) {
  using Counts = std::map<std::string, int>;
  Counts sums{{"b", 1}, {"c", 2}, {"d", 3}, {"f", 4}};
  add_counts(sums, {{"a", 10}, {"b", 20}, {"d", 30}, {"e", 0}, {"g", 50}});
  EXPECT_EQ(sums,
            (Counts{{"a", 10}, {"b", 21}, {"c", 2}, {"d", 33}, {"e", 0}, {"f", 4}, {"g", 50}}));
}

}  // namespace
}  // namespace ordain
