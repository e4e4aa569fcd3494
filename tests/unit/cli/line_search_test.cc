#include "tools/programs/clusters/line_search.h"

#include <gtest/gtest.h>

#include "sim/base/error.h"

namespace ordain::clusters {
namespace {

// Returns the group x, or "-" if the pattern does not match.
std::string searched(const std::string& pattern, const std::string& line) {
  int64_t steps = cluster::kSearchSteps;
  cluster::LineMatch match = compile_search(pattern)(line, steps);
  return match.result == cluster::LineMatch::Result::found ? match.groups["x"] : "-";
}

TEST(LineSearch, AgreesWithPerl) {
  const char* rows[][3] = {
      {R"(follower -\> corrupt)", "follower -> corrupt", ""},
      {R"(is \<nil\>$)", "is <nil>", ""},
      {R"(can\'t \`a)", "can't `a", ""},
      {R"(a(?<x>[]\<\>]+))", "a<]>?", "<]>"},
      {R"(lost (?<x>\p{L}+) e)", "lost ABÉ日c e", "ABÉ日c"},
      {R"((?<x>[\p{Lu}\d]+))", "éaÉ1b", "É1"},
      {R"((?<x>\PL+))", "é→1a", "→1"},
      {R"(took \d+[µm]s)", "took 5µs", ""},
      {R"((?i)échec)", "ÉCHEC", ""},
      {R"(échec)", "ÉCHEC", "-"},
      {R"(\bchec)", "échec", "-"},
      {R"(^.{2} (?<x>\w+))", "→😀 nœud!", "nœud"},
      {R"(a\x{2192}b)", "a→b", ""},
      {R"((?<=-\> )(?<x>\w+))", "a -> b", "b"},
      {R"(^a{,2}b)", "aab", ""},
  };
  for (const auto& [pattern, line, group] : rows)
    EXPECT_EQ(searched(pattern, line), group) << pattern;
}

TEST(LineSearch, KeepsWordEdgesAndBytes) {
  EXPECT_EQ(searched(R"(\<bad\>)", "a bad day"), "");
  EXPECT_EQ(searched(R"(\<bad\>)", "a badge"), "-");
  EXPECT_EQ(searched(R"(5\xc2\xb5s)", "5µs"), "");
  EXPECT_EQ(searched("k=(?<x>.+)", "\xfe k=\xff!"), "\xff!");
  EXPECT_EQ(searched(R"(\Q(a>\E+$)", "(a>>"), "");
}

TEST(LineSearch, RefusesUnknownProperties) {
  for (const char* pattern : {R"(\p{S})", R"(\p{Greek})", R"(a\p)", R"([\p{)"})
    EXPECT_THROW(compile_search(pattern), InputError) << pattern;
}

TEST(LineSearch, AValueMatchesAsTextOrAsAPattern) {
  for (const char* value : {"1.2+dfsg", "[::1]:80", "f(", "c++"})
    EXPECT_EQ(searched("^" + pattern_of_value(value, "^") + "$", value), "") << value;
  for (const char* value : {R"(\p{Han})", "ERROR|(x"})
    EXPECT_ANY_THROW(compile_search(pattern_of_value(value, ""))) << value;
  EXPECT_EQ(searched(pattern_of_value("PANIC|FATAL", ""), "FATAL"), "");
  EXPECT_EQ(pattern_of_value("1+2", R"(a\Q)"), "1+2");
}

}  // namespace
}  // namespace ordain::clusters
