#include "sim/scenario/swarm/drawn_story.h"

#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "protocols/libraft/server.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/prepared_run.h"
#include "sim/story/story.h"
#include "tools/api/loading/starter_scenario.h"

namespace ordain {
namespace {

Scenario swarm_of(const std::string& protocol, const Registry& registry) {
  return load_scenario(action_swarm(*registry.find(protocol), registry), protocol, registry);
}

std::string error_of(const std::string& keys) {
  try {
    load_scenario(R"({"name": "x", "protocol": "raft", "nodes": 3, )" + keys + "}", "x",
                  builtin_registry());
    return "";
  } catch (const InputError& error) {
    return error.problems().front().message;
  }
}

// Raft does not respond to a transfer to a server without a vote, and this copy does not say so.
Registry with_silent_transfer(bool is_strict) {
  Protocol protocol = *builtin_registry().find("raft");
  protocol.strict_campaigns = is_strict;
  for (auto& action : protocol.actions) {
    ActionSpec changed = *action;
    if (changed.name == "transfer") changed.why_unanswered = nullptr;
    action = std::make_shared<const ActionSpec>(std::move(changed));
  }
  Registry out;
  out.add(std::move(protocol));
  return out;
}

TEST(DrawnStory, EachBundledProtocolRespondsToEachOfItsActions) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.runs_programs || protocol.role_only || all_actions(protocol).empty()) continue;
    if (protocol.name == "libraft" && libraft::missing()) continue;  // the library is optional
    const Scenario swarm = swarm_of(protocol.name, builtin_registry());
    std::set<std::string> performed;
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      const PreparedRun prepared = prepare_run(swarm, builtin_registry(), seed);
      EXPECT_EQ(prepared.run().verdict, Verdict::pass) << write_value(prepared.scenario.tree);
      for (const StoryEntry& entry : prepared.scenario.story->entries) {
        if (entry.expects_any_response()) performed.insert(entry.call.name);
      }
    }
    EXPECT_EQ(performed.size(), all_actions(protocol).size()) << protocol.name;
  }
}

TEST(DrawnStory, ItsTreeIsAnOrdinaryStoryWithTheSameRun) {
  const Scenario swarm = swarm_of("sharded_store", builtin_registry());
  std::set<std::string> stories;
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    const PreparedRun drawn = prepare_run(swarm, builtin_registry(), seed);
    const std::string text = write_value(drawn.scenario.tree);
    EXPECT_EQ(text, write_value(prepare_run(swarm, builtin_registry(), seed).scenario.tree));
    const Scenario story = load_scenario(text, "story", builtin_registry());
    EXPECT_EQ(story.tree.find("swarm"), nullptr);
    EXPECT_TRUE(story.liveness.on);
    EXPECT_NE(story.tree.at_pointer("/clients/liveness_keys"), nullptr);
    EXPECT_EQ(prepare_run(story, builtin_registry(), seed).run().digest, drawn.run().digest);
    stories.insert(text);
  }
  EXPECT_EQ(stories.size(), 5U);
}

TEST(DrawnStory, AMissingResponseFailsAProtocolUnlessItOptsOut) {
  const Registry strict = with_silent_transfer(true), lenient = with_silent_transfer(false);
  const Scenario judged = swarm_of("raft", strict), excused = swarm_of("raft", lenient);
  std::set<uint64_t> fingerprints;
  size_t failures = 0;
  for (uint64_t seed = 1; seed <= 30; ++seed) {
    const RunResult result = prepare_run(judged, strict, seed).run();
    const PreparedRun other = prepare_run(excused, lenient, seed);
    const Conclusion conclusion = conclude(other.scenario, other.run());
    EXPECT_TRUE(conclusion.passed()) << conclusion.summary;
    if (result.violations.empty()) continue;
    ++failures;
    fingerprints.insert(result.violations.front().fingerprint);
  }
  EXPECT_GT(failures, 1U);
  EXPECT_EQ(fingerprints.size(), 1U);
}

TEST(DrawnStory, AStoryCannotAwaitAResponseThatIsNotDue) {
  const std::string transfer = R"({"transfer": "n3", "expect": "any response"})";
  EXPECT_EQ(error_of(R"("events": [{"leave": "n2"}, )" + transfer + "]"), "");
  EXPECT_EQ(error_of(R"("events": [{"leave": "n3"}, {"join": "n3"}, )" + transfer + "]"), "");
  EXPECT_EQ(error_of(R"("events": [{"leave": "n3"}, )" + transfer + "]"),
            "by design, this transfer gets no response: its server has no vote at that point");
  EXPECT_EQ(error_of(R"("events": [{"leave": ["n1", "n2", "n3"], "expect": "any response"}])"),
            "by design, this leave gets no response: it would leave too few voters");
}

TEST(DrawnStory, HasAFurtherServerOnlyIfTheProtocolToleratesOtherSizes) {
  Protocol fixed = *builtin_registry().find("raft");
  fixed.tolerates.cluster_sizes = false;
  Registry registry;
  registry.add(std::move(fixed));
  EXPECT_EQ(swarm_of("raft", registry).group().plan.servers + 1,
            swarm_of("raft", builtin_registry()).group().plan.servers);
}

TEST(DrawnStory, RefusesBadExamples) {
  EXPECT_EQ(error_of(R"("swarm": {"actions": [{"get": "x"}]})"), "");
  for (const char* list :
       {"[]", "3", "[3]", R"([{"crash": "n1"}])", R"([{"put": "x"}])", R"([{"transfer": "n9"}])"}) {
    EXPECT_NE(error_of(std::string(R"("swarm": {"actions": )") + list + "}"), "") << list;
  }
  EXPECT_NE(error_of(R"("swarm": {"actions": [{"get": "x"}]}, "events": [{"get": "x"}])"), "");
}

}  // namespace
}  // namespace ordain
