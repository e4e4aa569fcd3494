// Scripted tests, on the bundled protocols. The guide quotes the first.
#include <gtest/gtest.h>
#include <ordain/bundled.h>
#include <ordain/load.h>
#include <ordain/script.h>

#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain {
namespace {

constexpr const char* kThree = R"({"name": "s", "protocol": "raft", "nodes": 3,
  "clients": {"count": 1, "operations": 4}})";

Script script_of(const char* json, const std::vector<std::string>& settings) {
  return {builtin_registry(), api::load_text(builtin_registry(), json, {settings})};
}

testing::AssertionResult refuses(const std::function<void()>& step, const std::string& text) {
  try {
    step();
  } catch (const ScriptError& error) {
    const std::string what = error.what();
    return testing::AssertionResult(what.find(text) != std::string::npos) << what;
  }
  return testing::AssertionFailure() << "the step was taken";
}

TEST(Script, AVoteSurvivesACrash) {
  ordain::Script script(R"({"name": "vote", "protocol": "raft", "nodes": 3})");
  script.fire("n1", "election");
  script.fire("n3", "election");
  script.deliver<ordain::raft::RequestVote>("n1", "n2");
  script.crash("n2");
  script.restart("n2");
  script.settle({"n2", "n3"});  // delivers all messages between these two
  EXPECT_EQ(script.state<ordain::raft::Server>("n2").voted_for, script.id("n1"));
  script.finish();
}

constexpr const char* kFigure8 = R"({"name": "figure_8", "protocol": "raft", "nodes": 5,
  "config": {"no_op": false}, "clients": {"count": 5, "operations": 10}})";

// Figure 8 of the Raft paper, whose terms 2 to 5 are 1 to 4 here.
void figure_8(Script& script) {
  const auto server = [&](const char* name) { return script.state<raft::Server>(name); };
  const auto elect = [&](const char* name, const char* second, const char* third) {
    while (server(name).role != raft::Role::leader) {
      script.fire(name, "election");
      script.settle({name, second, third});
    }
  };
  elect("n1", "n2", "n3");
  script.write("c1");
  script.settle();
  script.write("c1");  // (a) n1 replicates index 2 only to n2.
  script.settle({"c1", "n1", "n2"});
  script.crash("n1");  // (b) n5 is elected, and appends another entry there.
  script.drop("n1", "*");
  elect("n5", "n3", "n4");
  script.write("c5");
  script.deliver("c5", "n5");
  script.crash("n5");  // (c) n1 replicates its old entry to a majority, but must not commit it.
  script.drop("n5", "*");
  script.restart("n1");
  elect("n1", "n2", "n3");
  EXPECT_EQ(server("n3").log.term_at(2), 1U);
  script.crash("n1");  // (d) n5 overwrites it.
  script.drop("n1", "*");
  script.restart("n5");
  elect("n5", "n3", "n4");
  script.settle();
  for (const char* name : {"n2", "n3", "n4"}) EXPECT_EQ(server(name).log.term_at(2), 2U);
}

TEST(Script, Figure8PassesAndReplays) {
  const test::TemporaryFolder folder;
  Script script(kFigure8);
  figure_8(script);
  const std::string digest = script.finish().digest();
  script.save(folder.path("figure_8.json"));
  EXPECT_EQ(test::ordain({"replay", folder.path("figure_8.json")}).status, 0);
  const std::string saved = test::read_text(folder.path("figure_8.json"));
  const Value open =
      Value::object().with("do", Value::string("open")).with("scenario", Value::string(saved));
  const std::string opened = explorer::Session(builtin_registry()).answer(write_scenario(open));
  EXPECT_NE(opened.find(digest), std::string::npos) << opened;
  EXPECT_FALSE(opened.starts_with(R"({"error")")) << opened;
}

TEST(Script, Figure8FindsItsMutant) {
  const test::TemporaryFolder folder;
  Script script =
      script_of(kFigure8, {R"(/mutants=["rf.fig8"])", R"(/properties=["leader_completeness"])"});
  EXPECT_TRUE(refuses([&] { figure_8(script); }, "leader_completeness is violated"));
  ASSERT_NE(script.violation(), nullptr);
  EXPECT_THROW(script.settle(), ScriptError);
  script.save(folder.path("bug.json"));
  const auto run =
      api::run(builtin_registry(), api::load(builtin_registry(), folder.path("bug.json")));
  ASSERT_NE(run.violation(), nullptr);
  EXPECT_EQ(run.violation()->reason, script.violation()->reason);
}

TEST(Script, AnImpossibleStepNamesItsLineAndTheAlternatives) {
  Script s(kThree);
  s.fire("n1", "election");
  s.crash("n3");
  const std::vector<std::pair<std::function<void()>, std::string>> steps{
      {[&] { s.deliver("n2", "n1"); }, "script_test.cc:" + std::to_string(__LINE__) + ": no"},
      {[&] { s.deliver<raft::PreVote>("n1", "n2"); }, "deliver n1 -> n2: RequestVote term=1"},
      {[&] { s.drop<raft::RequestVote>("*", "*", [](auto& m) { return m.term == 2; }); },
       "no matching RequestVote"},
      {[&] { s.deliver("n1", "n3"); }, "n3 is down"},
      {[&] { s.fire("n2", "heartbeat"); }, "fire n2: election"},
      {[&] { s.fire("n2", "election", 7); }, "with the key 7"},
      {[&] { s.crash("n3"); }, "restart n3"},
      {[&] { s.restart("n1"); }, "n1 is up"},
      {[&] { s.sync("n1"); }, "no held write"},
      {[&] {
         s.settle({"n1", "n9"});
       },
       "the nodes are n1, n2, n3, c1"},
      {[&] { s.choose("n1", "timeout", 1); }, "election_timeout"},
      {[&] { s.state<raft::Server>("c1"); }, "has the type Client"},
      {[&] { s.state<raft::Server>("n3"); }, "n3 is down"},
      {[&] { s.last_operation("c1"); }, "no operation"},
      {[&] { s.run_until([] { return false; }, {"c1"}); }, "still false after 0 steps"},
      {[&] { s.write("c1", 1000); }, "on key 0 instead"},
      {[&] { s.read("c1"); }, "idle client"}};
  for (const auto& [step, text] : steps) EXPECT_TRUE(refuses(step, text)) << text;
  s.finish();
}

TEST(Script, AHeldWriteIsSyncedOrLost) {
  Script script(kThree);
  script.hold_writes("n2");
  script.hold_writes("n3");
  script.fire("n1", "election");
  script.settle();
  EXPECT_EQ(script.state<raft::Server>("n1").role, raft::Role::candidate);
  script.finish();
  script.crash("n3");
  script.restart("n3");
  EXPECT_EQ(script.state<raft::Server>("n3").current_term, 0U);
  script.sync("n2");
  EXPECT_TRUE(script.in_flight<raft::RequestVoteReply>("n2", "n1").at(0).vote_granted);
  script.settle();
  EXPECT_EQ(script.state<raft::Server>("n3").log.last_index(), 1U);
  script.finish();
}

TEST(Script, DuplicatesAndReordersAsTheLinkAllows) {
  for (const bool fifo : {false, true}) {
    Script script = script_of(kThree, {fifo ? "/network/fifo=true" : "/network/fifo=false"});
    script.choose("n1", "election_timeout", milliseconds(100).ns);
    for (int i = 0; i < 3; ++i) script.fire("n1", "election");
    script.drop<raft::RequestVote>("n1", "*", [](auto& m) { return m.term == 2; });
    script.duplicate("n1", "n3");
    EXPECT_TRUE(refuses([&] { script.duplicate("n1", "n3"); }, "only once"));
    const auto overtake = [&] {
      script.deliver<raft::RequestVote>("n1", "n2", [](auto& m) { return m.term == 3; });
    };
    EXPECT_EQ(static_cast<bool>(refuses(overtake, "FIFO")), fifo);
    script.settle();
    const RunResult result = script.finish().result;
    EXPECT_EQ(result.messages.duplicated, 1U);
    EXPECT_EQ(result.messages.lost, 2U);
    EXPECT_GT(result.virtual_time, Time{} + milliseconds(150 + 2 * 250));
  }
}

TEST(Script, AClientReadsItsWriteAfterAFailover) {
  Script script = script_of(kThree, {"/swarm=default"});
  const auto answered = [&] { return script.last_operation("c1").phase == OpPhase::ok; };
  const int64_t value = script.write("c1", 3).value;
  script.run_until(answered);
  script.crash("n1");
  script.read("c1", 3);
  script.run_until(answered);
  EXPECT_EQ(script.last_operation("c1").value, value);
  EXPECT_EQ(script.finish().result.operations.invoked, 2U);
}

// finish() compares each node's state with that of an ordinary run.
TEST(Script, AnOrdinaryRunFollowsGroupsAndWork) {
  for (const char* family : {"mapreduce", "sharded_store"}) {
    const Scenario scenario =
        api::load(builtin_registry(), test::source_dir() + "/scenarios/" + family + "/swarm.json");
    Script script(builtin_registry(), scenario);
    const std::string server = scenario.nodes.name(NodeId(1));
    int steps = 0;
    script.run_until([&] { return ++steps == 100; });
    script.crash(server);
    script.restart(server);
    script.run_until([&] { return ++steps == 200; });
    EXPECT_GT(script.finish().result.messages.delivered, 50U) << family;
  }
}

}  // namespace
}  // namespace ordain
