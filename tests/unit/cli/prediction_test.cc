#include "tools/cli/prediction.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/json_writer.h"
#include "tests/support/scenarios.h"

namespace ordain::cli {
namespace {

constexpr uint64_t kSeed = 7;

Scenario crash(const std::vector<std::string>& settings = {}) {
  return test::load(test::scenario_path("raft/leader_crash"), settings);
}

// What the simulator says beside a run that was made with these settings.
std::string beside(const std::vector<std::string>& settings, Duration each_write = {}) {
  const Scenario made = crash(settings);
  Reality reality{{}, 100, each_write * 100};
  reality.run.run(make_run_spec(made, builtin_registry()), made.expect, kSeed, kOutage);
  reality.run.sort();
  return text_of(Prediction(crash(), kSeed, reality, true).blocks(), {});
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Prediction, OneOfItsOwnRunsLiesWithin) {
  const std::string text = beside({});
  EXPECT_TRUE(has(text, "The live run is within the simulated range")) << text;
  EXPECT_TRUE(has(text, "\nlatency p50 ")) << text;
  EXPECT_TRUE(has(text, "\nelections ")) << text;
  EXPECT_FALSE(has(text, "above")) << text;
  for (size_t begin = 0, end; begin < text.size(); begin = end + 1) {
    end = text.find('\n', begin);
    EXPECT_LE(end - begin, 80u) << text.substr(begin, end - begin);
  }
}

TEST(Prediction, NamesTheDiskWhereThatExplainsIt) {
  const std::string text = beside({"/disk/latency=30ms"}, milliseconds(30));
  EXPECT_TRUE(has(text, "above")) << text;
  EXPECT_TRUE(has(text, "/disk/latency=30ms")) << text;
  EXPECT_TRUE(has(text, "`disk`.")) << text;
}

TEST(Prediction, DoesNotBlameADiskForWhatItCannotHaveDone) {
  const std::string text = beside({"/network/delay=30ms"}, microseconds(100));
  EXPECT_TRUE(has(text, "`network`")) << text;
}

}  // namespace
}  // namespace ordain::cli
