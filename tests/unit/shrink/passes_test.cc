// Each pass of shrinking finds what was planted for it, and takes away nothing that is needed.
#include "sim/explore/shrink/passes.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "sim/explore/shrink/schedules.h"
#include "tests/unit/shrink/toy.h"

namespace ordain {
namespace {

using namespace shrinking;
using test::names;
using test::Toy;

TEST(Truncate, EndsTheRunWithItsViolationAndJudgesNoLiveness) {
  Toy toy(R"({"duration": "10s", "liveness": {"bound": "5s"}})", [](const Value&) { return true; });
  toy.violation_at = microseconds(1'234'567);
  const Value tree = toy.after(truncate);
  EXPECT_EQ(tree.find("duration")->text, "1.235s");
  EXPECT_FALSE(tree.find("liveness")->flag);
}

TEST(Truncate, KeepsTheLivenessPhaseOfAMissedGoal) {
  Toy toy(R"({"duration": "10s", "liveness": {"bound": "5s"}})", [](const Value& tree) {
    return duration_of(tree.find("duration"))->ns >= milliseconds(200).ns;
  });
  toy.in_liveness = true;
  const Value tree = toy.after(truncate);
  EXPECT_EQ(tree.find("duration")->text, "300ms");
  EXPECT_NE(tree.at_pointer("/liveness/bound"), nullptr);
}

constexpr const char* kEightFaults = R"({"faults": [
  {"at": "1s", "crash": "n1"}, {"at": "2s", "crash": "n2"}, {"at": "3s", "crash": "n3"},
  {"at": "4s", "crash": "n4"}, {"at": "5s", "crash": "n5"}, {"at": "6s", "crash": "n6"},
  {"at": "7s", "crash": "n7"}, {"at": "8s", "crash": "n8"}]})";

TEST(DropFaults, LeavesExactlyTheOnesThatAreNeededTogether) {
  const Toy toy(kEightFaults,
                [](const Value& tree) { return names(tree, "\"n3\"") && names(tree, "\"n8\""); });
  uint64_t replays = 0;
  const std::vector<Value> left = faults_of(toy.after(drop_faults, &replays));
  ASSERT_EQ(left.size(), 2u);
  EXPECT_EQ(left[0].find("crash")->text, "n3");
  EXPECT_EQ(left[1].find("crash")->text, "n8");
  EXPECT_LE(replays, 20u);
}

TEST(DropFaults, TakesOneReplayWhereNoneIsNeeded) {
  const Toy toy(kEightFaults, [](const Value&) { return true; });
  uint64_t replays = 0;
  EXPECT_TRUE(faults_of(toy.after(drop_faults, &replays)).empty());
  EXPECT_EQ(replays, 1u);
}

TEST(HalvingPasses, MakeTheLargeCutsInFortyReplays) {
  Toy toy(R"({"nodes": 5, "duration": "20s", "seed": 9, "network": {"loss": "5%"},
              "clients": {"count": 1, "operations": 200}})",
          [](const Value& tree) {
            const Value* only = tree.at_pointer("/clients/only");
            const bool has_operation =
                number_at(tree, "/clients/operations", 0) > 0 &&
                (only == nullptr || std::any_of(only->items.begin(), only->items.end(),
                                                [](const Value& one) { return one.text == "37"; }));
            return seed_of(tree) == 9 && has_operation && names(tree, "\"3s\"") &&
                   number_at(tree, "/nodes", 0) >= 3;
          });
  Value& faults = toy.start.set("faults", Value::array());
  for (int at = 1; at <= 8; ++at) {
    faults.items.push_back(
        read_json(R"({"crash": "n1", "at": ")" + std::to_string(at) + "s\"}", "fault"));
  }
  ShrinkOptions options;
  options.max_replays = 40;
  Search search(toy.judge(), toy.start, toy.trial(toy.start), options);
  run_schedule(Schedule::programs, search);
  const Value& best = search.best();
  EXPECT_EQ(best.find("network"), nullptr);
  EXPECT_EQ(faults_of(best).size(), 1U);
  EXPECT_EQ(number_at(best, "/nodes", 0), 3U);
  ASSERT_NE(best.at_pointer("/clients/only"), nullptr);
  EXPECT_EQ(best.at_pointer("/clients/only")->items.size(), 1U);
}

// One operation fails under some seeds. The budget would not suffice for halving.
TEST(ThinOperations, FindAShortRunAtALowRateBeforeTheBusyOneIsHalved) {
  const auto try_out = [](const Value& tree, uint64_t) {
    const Value* only = tree.at_pointer("/clients/only");
    Trial out;
    out.size.operations = only != nullptr ? only->items.size() : 2000;
    out.work = out.size.operations;
    out.ending = only == nullptr || seed_of(tree) == 3 ? Ending::same : Ending::none;
    out.violation.time = Time{time_at(tree, "duration").ns - ms};
    return out;
  };
  const Value start = read_json(
      R"({"seed": 9, "duration": "20s", "clients": {"count": 3, "operations": 2000}})", "toy");
  const ShrinkOptions options;
  Search search({try_out, [](const Value&, const RunOptions&) { return RunResult{}; }}, start,
                try_out(start, 0), options);
  search.limit_work(2000, 0);
  run_schedule(Schedule::programs, search);
  EXPECT_LE(search.trial().size.operations, 16U);
  EXPECT_LE(time_at(search.best(), "duration"), seconds(6));
}

TEST(ThinOperations, KeepEveryClientAndGiveUpAfterTwoBusyRuns) {
  std::set<uint64_t> clients;
  const Toy toy(R"({"seed": 9, "duration": "9s", "clients": {"count": 4, "operations": 512}})",
                [&](const Value& tree) {
                  const Value* only = tree.at_pointer("/clients/only");
                  if (only == nullptr) return true;
                  for (const Value& one : only->items) clients.insert(number_at(one, "", 0) % 4);
                  return false;
                });
  EXPECT_EQ(toy.replays_of(thin_operations), 2U);  // the toy's cost ignores `only`
  EXPECT_EQ(clients.size(), 4U);
}

TEST(IsolateOneServer, ReplacesAPartitionWithSides) {
  const Toy toy(R"({"nodes": 5, "faults": [{"at": "1s",
                    "partition": {"groups": [["n1", "n2", "n3"], ["n4", "n5"]]}}]})",
                [](const Value& tree) { return names(tree, "n5"); });
  EXPECT_EQ(write_value_inline(*faults_of(toy.after(isolate_one_server))[0].find("partition")),
            R"({"isolate": "n5"})");
}

TEST(DropOverrides, GivesChoicesBackToTheGenerator) {
  const Toy toy(R"({"overrides": {"n1>n2#1 drop": 1, "n1>n2#2 drop": 1, "n3 timeout#4": 7}})",
                [](const Value& tree) { return names(tree, "n1>n2#2 drop"); });
  const Value tree = toy.after(drop_overrides);
  ASSERT_EQ(tree.find("overrides")->keys.size(), 1u);
  EXPECT_EQ(tree.find("overrides")->keys[0].name, "n1>n2#2 drop");
}

TEST(QuietNetwork, TakesAwayNoiseKindByKind) {
  const Toy toy(R"({"seed": 9, "network": {"delay": "5ms", "loss": "5%", "duplicate": "2%",
                    "links": [{"from": "n1", "loss": "50%"}]}})",
                [](const Value& tree) { return names(tree, "duplicate"); });
  const Value tree = toy.after(quiet_network);
  EXPECT_FALSE(names(tree, "loss"));
  EXPECT_EQ(tree.at_pointer("/network/duplicate")->text, "2%");
  EXPECT_EQ(tree.at_pointer("/network/delay")->text, "5ms");
}

TEST(QuietNetwork, MakesDisksAndClocksSoundUnderAnotherSeed) {
  const Toy toy(R"({"seed": 9, "disk": {"stall": "3%"}, "clocks": {"drift_ppm": [-9, 9]}})",
                [](const Value& tree) {
                  return names(tree, "drift") && (names(tree, "stall") || seed_of(tree) == 5);
                });
  const Value tree = toy.after(quiet_network);
  EXPECT_EQ(write_value_inline(tree), R"({"seed": 5, "clocks": {"drift_ppm": [-9, 9]}})");
}

TEST(NameNoise, NamesTheMessagesThatWereHit) {
  Toy toy(R"({"nodes": 3, "seed": 9, "network": {"loss": "5%"}})",
          [](const Value& tree) { return names(tree, "5%") || names(tree, "n2>c1#7 drop"); });
  TraceEvent lost;
  lost.kind = EventKind::drop;
  lost.detail = static_cast<uint8_t>(DropCause::loss);
  lost.node = NodeId(3);
  lost.peer = NodeId(1);
  lost.a = 7;
  TraceEvent cut = lost;
  cut.detail = static_cast<uint8_t>(DropCause::partition);
  cut.a = 8;
  toy.recorded.trace = {lost, cut};
  Trial trial = toy.trial(toy.start);
  trial.size.faults = 1;   // the message that is lost by ratio
  trial.size.events = 14;  // and what the toy counts for it
  const ShrinkOptions options;
  Search search(toy.judge(), toy.start, trial, options);
  name_noise(search);
  EXPECT_EQ(write_value_inline(*search.best().find("overrides")), R"({"n2>c1#7 drop": 1})");
  EXPECT_EQ(search.best().find("network"), nullptr);
}

TEST(FewerOperations, AsksForAsLittleAsWillDo) {
  const Toy toy(R"({"seed": 1, "clients": {"count": 3, "operations": 40}})",
                [](const Value& tree) { return number_at(tree, "/clients/operations", 0) >= 4; });
  const Value tree = toy.after(fewer_operations);
  EXPECT_EQ(number_at(tree, "/clients/operations", 0), 4u);
  EXPECT_EQ(number_at(tree, "/clients/count", 0), 1u);
}

TEST(FewerOperations, TheClientThatMattersGetsTheFirstName) {
  const Toy toy(R"({"seed": 1, "clients": {"count": 3, "operations": 3},
                    "overrides": {"n1>c2#1 drop": 1}})",
                [](const Value& tree) {
                  const uint64_t clients = number_at(tree, "/clients/count", 0);
                  const bool first = clients == 1;
                  return clients > 0 && names(tree, first ? "n1>c1#1 drop" : "n1>c2#1 drop");
                });
  const Value tree = toy.after(fewer_operations);
  EXPECT_EQ(number_at(tree, "/clients/count", 0), 1u);
  EXPECT_EQ(write_value_inline(*tree.find("overrides")), R"({"n1>c1#1 drop": 1})");
}

TEST(FewerNodes, RenamesTheServersThatStayAndForgetsWhatWasAboutOthers) {
  const Toy toy(R"({"nodes": 5, "seed": 1, "clocks": {"nodes": [{"node": "n1", "skew": "1s"}]},
                    "faults": [{"at": "1s", "crash": "n5"}, {"at": "2s", "crash": ["n1", "n3"]},
                               {"at": "3s", "partition": {"isolate": "n5"}}],
                    "overrides": {"n5>n3#1 drop": 1, "n3 election_timeout#2": 5,
                                  "n2>n4#3 drop": 1}})",
                [](const Value& tree) { return number_at(tree, "/nodes", 0) >= 2; });
  const Value tree = toy.after(fewer_nodes);
  EXPECT_EQ(number_at(tree, "/nodes", 0), 2u);
  // n5 and n3 are named most: they become n2 and n1.
  EXPECT_EQ(write_value_inline(*tree.find("faults")),
            R"([{"at": "1s", "crash": "n2"}, {"at": "2s", "crash": ["n1"]}, )"
            R"({"at": "3s", "partition": {"isolate": "n2"}}])");
  EXPECT_EQ(write_value_inline(*tree.find("overrides")),
            R"({"n2>n1#1 drop": 1, "n1 election_timeout#2": 5})");
  EXPECT_EQ(tree.find("clocks"), nullptr);
}

TEST(ToDefaults, ForgetsEveryKeyThatNothingDependsOn) {
  const Toy toy(R"({"config": {"heartbeat": "50ms", "no_op": false}, "disk": {"latency": "5ms"},
                    "mutants": ["a", "b", "c"], "network": {"delay": "5ms", "fifo": true},
                    "clients": {"count": 2, "operations": 3, "think": "0s"}})",
                [](const Value& tree) { return names(tree, "no_op") && names(tree, "\"b\""); });
  const Value tree = toy.after(to_defaults);
  EXPECT_EQ(write_value_inline(tree),
            R"({"config": {"no_op": false}, "mutants": ["b"], "network": {"delay": "5ms"}, )"
            R"("clients": {"count": 2, "operations": 3}})");
}

// A switch that is off by the file's word is on by default.
TEST(ToDefaults, SwitchesNothingOn) {
  const Toy toy(R"({"config": {"pre_vote": false, "no_op": false}, "clients": {"cas": "0%"}})",
                [](const Value&) { return true; });
  Judge judge = toy.judge();
  judge.try_out = [&](const Value& tree, uint64_t) {
    Trial out = toy.trial(tree);
    out.digest.low = names(tree, "pre_vote") && names(tree, "cas") ? 0 : 1;
    return out;
  };
  const ShrinkOptions options;
  Search search(judge, toy.start, toy.trial(toy.start), options);
  to_defaults(search);
  EXPECT_EQ(write_value_inline(search.best()),
            R"({"config": {"pre_vote": false}, "clients": {"cas": "0%"}})");
}

}  // namespace
}  // namespace ordain
