#include "sim/scenario/swarm/drawn_reader.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/error.h"

namespace ordain {
namespace {

TEST(DrawnReader, GivesTheRunThatReadingTheWholeTreeGives) {
  const Scenario scenario = load_scenario(R"({
      "name": "drawn", "protocol": "raft", "nodes": 4, "duration": "600ms",
      "clients": {"count": 2, "operations": 10},
      "swarm": {"chance": "100%", "config": {"/nodes": [3, 5]}, "faults": [
        {"every": "100ms", "link": {"from": "clients", "to": "all", "loss": "50%"}, "for": "50ms"},
        {"every": "100ms", "link": {"from": "any", "to": "all", "loss": "50%"}, "for": "50ms"},
        {"every": "200ms", "pause": "c1", "for": "50ms"},
        {"every": "200ms", "crash": "n3", "for": "50ms"}]}})",
                                          "drawn.json", builtin_registry());
  Value whole = scenario.tree;
  whole.find("swarm")->erase("config");
  const DrawnReader reader(scenario, builtin_registry());
  for (const char* setting : {"/nodes=3", "/nodes=5", "/clients/count=1", "/network/delay=3ms"}) {
    const Scenario fast = reader.read({setting});
    const Scenario slow = read_scenario(whole, "drawn.json", builtin_registry(), {setting});
    EXPECT_EQ(write_scenario(fast.tree), write_scenario(slow.tree));
    EXPECT_EQ(run(make_run_spec(fast, builtin_registry()), 1).digest,
              run(make_run_spec(slow, builtin_registry()), 1).digest)
        << setting;
  }
  EXPECT_THROW(reader.read({"/nodes=2"}), InputError) << "it has no n3";

  const Scenario drawn = reader.read({"/nodes=5"});
  for (const char* setting :
       {"/clients/count=1", "/network/delay=3ms", "/swarm/faults/3/for=90ms"}) {
    const Scenario fast = DrawnReader::read_again(drawn, builtin_registry(), {setting});
    const Scenario slow = read_scenario(drawn.tree, "drawn.json", builtin_registry(), {setting});
    EXPECT_EQ(write_scenario(fast.tree), write_scenario(slow.tree));
    EXPECT_EQ(run(make_run_spec(fast, builtin_registry()), 1).digest,
              run(make_run_spec(slow, builtin_registry()), 1).digest)
        << setting;
  }
}

}  // namespace
}  // namespace ordain
