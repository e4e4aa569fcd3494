// The liveness verdict in the project that `ordain new` writes.
#include <gtest/gtest.h>
#include <ordain/load.h>

#include "sim/scenario/prepared_run.h"
#include "sim/story/story.h"
#include "tests/support/mute_servers.h"
#include "tools/api/system_scenarios.h"

namespace app {
void register_protocol(ordain::Registry& registry);
}

namespace ordain {
namespace {

TEST(Scaffold, ServersThatDoNotAnswerNeverPass) {
  Registry registry;
  app::register_protocol(registry);
  const auto spec_with = [&](const std::vector<std::string>& settings) {
    const char* text = R"({"name": "l", "protocol": "my_protocol", "nodes": 3,
                           "clients": {"count": 3, "operations": 6}})";
    return prepare_run(load_scenario(text, "test", registry, settings), registry).spec;
  };
  EXPECT_EQ(test::wrong_liveness_verdicts(spec_with), std::vector<std::string>{});
}

TEST(Scaffold, EachDrawnActionMustGetAResponse) {
  Registry registry;
  app::register_protocol(registry);
  const Scenario main = api::load(registry, "my_protocol");
  const auto further = api::further_scenarios(registry, "my_protocol", {}, main);
  ASSERT_EQ(further.size(), 1U);
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const PreparedRun prepared = prepare_run(further.front().scenario, registry, seed);
    ASSERT_FALSE(prepared.scenario.story->is_workload);
    ASSERT_EQ(prepared.run().verdict, Verdict::pass) << write_value(prepared.scenario.tree);
  }
}

}  // namespace
}  // namespace ordain
