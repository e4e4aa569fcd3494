// The liveness verdict in the project that `ordain new` writes.
#include <gtest/gtest.h>

#include "sim/scenario/prepared_run.h"
#include "tests/support/mute_servers.h"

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

}  // namespace
}  // namespace ordain
