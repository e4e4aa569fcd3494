// The job of protocols/mapreduce/README.md: it finds what it should, whoever crashes, and the guide
// quotes it as it is.
#include <gtest/gtest.h>

#include "sim/scenario/scenario.h"
#include "tests/guide/anagrams/anagrams.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::mapreduce {
namespace {

std::string text_of(const std::string& path) {
  return test::read_text(test::source_dir() + "/" + path);
}

TEST(MapReduceGuide, TheJobFindsWhatItShouldWhoeverCrashes) {
  Registry registry;
  register_anagrams(registry);
  const std::string path = "tests/guide/anagrams/crashes.json";
  const RunSpec spec = make_run_spec(load_scenario(text_of(path), path, registry, {}), registry);
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    const RunResult result = run(spec, seed);
    ASSERT_EQ(result.verdict, Verdict::pass) << "seed " << seed;
    std::set<std::string> lines;
    EXPECT_EQ(result.outputs.at("counters").view(), "words without anagrams\t3\n");
    for (const auto& [name, part] : result.outputs) {
      if (name == "counters") continue;
      Records of(part.view());
      for (std::string_view line; of.next(line);) lines.emplace(line);
    }
    EXPECT_EQ(lines,
              (std::set<std::string>{"below elbow ", "listen silent ", "night thing ", "no on "}));
  }
}

TEST(MapReduceGuide, AJobOfOnesOwnIsSummedUpAsTheShippedOnesAre) {
  Registry registry;
  register_anagrams(registry);
  EXPECT_TRUE(registry.protocols().back().summary);
}

TEST(MapReduceGuide, QuotesWhatRuns) {
  const std::string code = text_of("tests/guide/anagrams/anagrams.h");
  const std::string guide = text_of("protocols/mapreduce/README.md");
  const std::string fence = "```cpp\n";
  int quotes = 0;
  for (size_t at = guide.find(fence); at != std::string::npos; at = guide.find(fence, at)) {
    at += fence.size();
    const std::string quote = guide.substr(at, guide.find("```", at) - at);
    EXPECT_NE(code.find(quote), std::string::npos) << quote;
    ++quotes;
  }
  EXPECT_GE(quotes, 1);
}

}  // namespace
}  // namespace ordain::mapreduce
