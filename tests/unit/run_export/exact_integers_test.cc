#include "sim/run/export/exact_integers.h"

#include <gtest/gtest.h>

namespace ordain::test {
namespace {

std::string with_exact(std::string json) {
  add_exact_integers(json);
  return json;
}

TEST(ExactIntegers, SafeIntegersAndDigitsInStringsAddNothing) {
  const std::string json =
      R"({"a":9007199254740991,"b":-9007199254740991,"c":"\"18446744073709551615\\","d":null})";
  EXPECT_EQ(with_exact(json), json);
}

TEST(ExactIntegers, PointersLeadThroughArraysAndEscapedKeys) {
  EXPECT_EQ(with_exact(R"({"a/~":[[],"x,",{"b":9007199254740992}],"c":-9007199254740992})"),
            R"({"a/~":[[],"x,",{"b":9007199254740992}],"c":-9007199254740992,)"
            R"("exact":{"/a~1~0/2/b":"9007199254740992","/c":"-9007199254740992"}})");
}

}  // namespace
}  // namespace ordain::test
