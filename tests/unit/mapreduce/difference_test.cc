#include "protocols/mapreduce/difference.h"

#include <gtest/gtest.h>

namespace ordain::mapreduce {
namespace {

TEST(Difference, NamesTheLinesThatAreWrong) {
  EXPECT_EQ(difference_of_lines("a\nb", "a\nb\n"), "");
  EXPECT_EQ(difference_of_lines("b\nb\nc\t3\n", "a\nb\n"),
            R"(missing: "a"; duplicated: "b"; unexpected: "c 3")");
  EXPECT_EQ(difference_of_lines("", "a\nb\nc\nd\ne\n"), R"(missing: "a", "b", "c" and 2 more)");
  EXPECT_EQ(difference_of_lines("a\nc\nb\n", "a\nb\nc\n"),
            R"(the order is wrong: "c" comes before "b")");
}

TEST(Difference, GivesBothValuesOfACount) {
  EXPECT_EQ(difference_of_counts({{"a", 2}, {"b", 1}}, {{"a", 1}, {"b", 1}, {"c", 4}}),
            R"("a" is 2 instead of 1, "c" is 0 instead of 4)");
}

}  // namespace
}  // namespace ordain::mapreduce
