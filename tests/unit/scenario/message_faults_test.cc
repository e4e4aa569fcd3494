// Faults that select messages, triggers that await them, and crashes that interrupt a broadcast.
#include <gtest/gtest.h>

#include <stdexcept>

#include "sim/base/error.h"
#include "sim/explore/exhaustive/search.h"
#include "sim/run/run.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/fault_writer.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::message_faults_test {
namespace {

struct Stamp {
  int64_t round = 0;
};
struct Note {
  Stamp stamp;
  NodeId target;
};
struct Ack {};
BOOST_DESCRIBE_STRUCT(Stamp, (), (round))
BOOST_DESCRIBE_STRUCT(Note, (), (stamp, target))
BOOST_DESCRIBE_STRUCT(Ack, (), ())
BOOST_DEFINE_ENUM_CLASS(HeraldTimer, again)

struct HeraldConfig {};

// n1 broadcasts round 1 at its start, round 2 after 2 ms, and round 3 after a restart.
struct Herald {
  using Ctx = Context<Herald>;
  using Config = HeraldConfig;
  using Messages = std::variant<Note, Ack>;
  using Timer = HeraldTimer;

  bool restarted = false, informed = false;

  Herald(const Config&, NodeId) {}
  static Herald recover(const Config& config, NodeId self, const Durable&) {
    Herald out(config, self);
    out.restarted = out.informed = true;
    return out;
  }
  static void announce(int64_t round, Ctx& ctx) {
    for (NodeId to(1); to.value < ctx.servers(); ++to.value) ctx.send(to, Note{{round}, to});
  }
  void on_start(Ctx& ctx) const {
    if (ctx.self().value != 0) return;
    announce(restarted ? 3 : 1, ctx);
    if (!restarted) ctx.set_timer(Timer::again, milliseconds(2));
  }
  static void on_timer(Timer, Ctx& ctx) { announce(2, ctx); }
  void on(const Note& note, NodeId from, Ctx& ctx) {
    if (note.stamp.round == 3 && !informed) throw std::runtime_error("a broadcast was incomplete");
    informed = true;
    ctx.send(from, Ack{});
  }
  static void on(const Ack&, NodeId, Ctx&) {}
  BOOST_DESCRIBE_CLASS(Herald, (), (restarted, informed), (), ())
};

using Rows = std::vector<std::pair<std::string, std::string>>;

class SelectedMessages : public testing::Test {
 protected:
  SelectedMessages() {
    protocol_.name = "herald";
    protocol_.tolerates = {.loss = false, .partitions = false};
    protocol_.build = [](const ClusterPlan& plan) {
      std::vector<std::unique_ptr<NodeTable>> tables;
      add_nodes<Herald>(HeraldConfig{}, plan.servers, tables);
      return tables;
    };
  }

  Scenario load(const std::string& keys) {
    registry_ = {};
    registry_.add(protocol_);
    return load_scenario(R"({"protocol": "herald", "nodes": 3, "duration": "1s", "network": {)" +
                             network_ + "}, " + keys + "}",
                         "s.json", registry_);
  }
  Scenario with_faults(const std::string& faults) {
    return load(R"("liveness": false, "faults": [{)" + faults + "}]");
  }
  RunResult run_seed(const Scenario& scenario, uint64_t seed = 1) const {
    return run(prepare_run(scenario, registry_, seed).spec, seed, {.record_trace = true});
  }
  // Returns the deliveries at the node, each as "ROUND@MILLISECONDS", where an Ack has round 0.
  static std::string arrivals(const RunResult& result, NodeId node = NodeId(2)) {
    std::string out;
    for (const TraceEvent& event : result.trace) {
      if (event.kind != EventKind::deliver || event.node != node) continue;
      const int64_t round = event.payload.is<Note>() ? event.payload.as<Note>().stamp.round : 0;
      out += (out.empty() ? "" : " ") + std::to_string(round) + "@" +
             std::to_string(event.time.ns / 1'000'000);
    }
    return out;
  }
  // Also checks that the written rules give the same run.
  void expect_arrivals(const Rows& rows, NodeId node = NodeId(2)) {
    for (const auto& [faults, expected] : rows) {
      const Scenario scenario = with_faults(faults);
      const RunResult result = run_seed(scenario);
      EXPECT_EQ(arrivals(result, node), expected) << faults;
      Value written = Value::array();
      for (const FaultRule& rule : scenario.faults) {
        written.items.push_back(
            write_fault(rule, {scenario.nodes, scenario.network, scenario.disk}));
      }
      const Scenario again = load(R"("liveness": false, "faults": )" + write_value(written));
      EXPECT_EQ(run_seed(again).digest, result.digest) << faults;
    }
  }

  std::string network_ = R"("delay": "5ms")";
  Protocol protocol_;
  Registry registry_;
};

TEST_F(SelectedMessages, EachGetsItsOwnDelayFromARange) {
  std::set<Duration> delays;
  const RunResult result = run_seed(with_faults(R"("delay": "Note", "by": ["100ms", "300ms"])"));
  for (const TraceEvent& event : result.trace) {
    if (event.kind != EventKind::deliver || !event.payload.is<Note>()) continue;
    const Time due = Time{} + milliseconds(event.payload.as<Note>().stamp.round == 1 ? 5 : 7);
    delays.insert(event.time - due);
  }
  ASSERT_EQ(delays.size(), 4U);
  EXPECT_GE(*delays.begin(), milliseconds(100));
  EXPECT_LE(*delays.rbegin(), milliseconds(300));
}

TEST_F(SelectedMessages, AreDroppedDelayedDuplicatedOrHeld) {
  expect_arrivals({
      {R"("drop": "Note", "from": "n1", "to": "n3")", ""},
      {R"("drop": "Note", "from": "n2")", "1@5 2@7"},
      {R"("drop": "Ack")", "1@5 2@7"},
      {R"("drop": "0%", "message": "Note")", "1@5 2@7"},
      {R"("type": "drop", "message": "Note", "to": "n3", "count": 1)", "2@7"},
      {R"("drop": {"message": "Note", "to": "n3", "nth": 2})", "1@5"},
      {R"("drop": "Note", "for": "1ms")", "2@7"},
      {R"("at": "6ms", "drop": {"to": "n3"})", "1@5"},
      {R"("drop": "Note", "where": {"stamp": {"round": {">": -1, "!=": 1}}})", "1@5"},
      {R"("drop": "*", "where": {"target": "n3", "stamp": {"round": 1}})", "2@7"},
      {R"("delay": "Note", "first": 2, "by": "10ms")", "2@7 1@15"},
      {R"("delay": "10ms", "message": "Note")", "1@15 2@17"},
      {R"("duplicate": "Note", "first": 2, "by": "10ms")", "1@5 2@7 1@15"},
      {R"("every": "1ms", "times": 9, "delay": "Note", "by": "10ms")", "1@15 2@17"},
      {R"("hold": "Note", "first": 2, "for": "20ms")", "2@7 1@20"},
      {R"("hold": "Note"}, {"at": "30ms", "release": "all")", "1@30 2@30"},
      {R"("hold": "Note", "for": "20ms"}, {"hold": "*", "for": "30ms")", "1@30 2@30"},
      {R"("at": 0, "hold": {"to": "n3"}, "for": "20ms"}, {"drop": "Note")", ""},
  });
  network_ = R"("delay": "0ms")";
  expect_arrivals({{R"("drop": "Note")", ""}});
  network_ = R"("delay": "5ms", "duplicate": "100%")";
  expect_arrivals({{R"("drop": "Note", "to": "n3", "first": 1)", "2@7 2@7"}});
}

TEST_F(SelectedMessages, KeepTheOrderOfAFifoLink) {
  network_ += R"(, "fifo": true)";
  for (const std::string start : {R"("first": 2, )", R"("first": 2, "at": "3ms", )"}) {
    expect_arrivals({{start + R"("delay": "Note", "by": "10ms")", "1@15 2@15"},
                     {start + R"("duplicate": "Note", "by": "10ms")", "1@5 1@15 2@15"},
                     {start + R"("hold": "Note"}, {"at": "20ms", "release": "all")", "1@20 2@20"}});
  }
}

TEST_F(SelectedMessages, TriggerFaultsAndInterruptBroadcasts) {
  expect_arrivals({
      {R"("when": {"sent": "Note"}, "crash": "reporter")", "1@5"},
      {R"("when": {"sent": "Note", "to": "n2"}, "crash": "reporter")", ""},
      {R"("when": {"sent": "Note", "to": "n2", "nth": 2}, "kill": "n1")", "1@5"},
      {R"("when": {"sent": "Note", "to": "n2"}, "after": "1ms", "crash": "n1")", "1@5"},
      {R"("when": {"sent": "Note", "nth": 2}, "crash": "n1", "unsent_to": "n2")", "1@5 2@7"},
      {R"("at": "3ms", "crash": "n1", "unsent_to": "all")", "1@5"},
      {R"("hold": "*", "for": "9ms"}, {"at": "3ms", "crash": "n1", "unsent_to": "n3")", "1@9"},
      {R"("when": {"received": "Note", "node": "n3"}, "pause": "reporter", "for": "9ms")",
       "1@5 2@14"},
  });
  // The other Ack arrives at the same instant.
  expect_arrivals({{R"("when": {"received": "Ack", "from": "any"}, "crash": "reporter")", "0@10"}},
                  NodeId(0));
}

TEST_F(SelectedMessages, AreCountedSeparatelyInACopyOfTheRun) {
  const RunSpec spec = prepare_run(with_faults(R"("drop": "Ack", "first": 1)"), registry_).spec;
  ordain::Run running(spec, 1);
  running.step();
  for (int copies = 0; copies < 2; ++copies) {
    World copy = running.world();
    while (copy.step()) {
    }
    EXPECT_EQ(copy.messages().dropped, 1U);
  }
}

TEST_F(SelectedMessages, MistakesAreReported) {
  const Rows rows{
      {R"("drop": "Not")", R"(did you mean "Note")"},
      {R"("when": {"sent": "ACK"}, "crash": "n1")", R"(did you mean "Ack")"},
      {R"("drop": "Note", "where": {"stamp": {"rond": 1}})", R"(did you mean "round")"},
      {R"("drop": "Note", "where": {"stamp": 1})", "its own fields"},
      {R"("drop": "Note", "where": {"stamp": {"round": {"==": 1}}})", "unknown comparison"},
      {R"("drop": "Note", "where": {"target": "n9"})", "n1 to n3"},
      {R"("delay": "Note")", R"("by")"},
      {R"("when": {"sent": "Ack", "received": "Ack"}, "crash": "n1")", "exactly one"},
      {R"("at": 0, "pause": "n1", "unsent_to": "n2")", "requires"},
      {R"("drop": "Ack", "from": "n1")", "selected no message"},
      {R"("when": {"sent": "Ack", "from": "n1"}, "crash": "n1")", "no message matched"},
      {R"("at": "50ms", "crash": "n1", "unsent_to": "n2")", "was in flight"}};
  for (const auto& [faults, part] : rows) {
    std::string report;
    try {
      const Scenario scenario = with_faults(faults);
      for (const Problem& warning : run_warnings(scenario, run_seed(scenario), false)) {
        report += warning.text();
      }
    } catch (const InputError& error) {
      report = error.what();
    }
    EXPECT_NE(report.find(part), std::string::npos) << faults << ": " << report;
  }
}

TEST_F(SelectedMessages, TheDefaultSwarmAndExploreInterruptBroadcastsUnlessDeclaredOtherwise) {
  network_ += R"(, "fifo": true)";
  for (const bool tolerated : {true, false}) {
    protocol_.tolerates.partial_broadcasts = tolerated;
    const Scenario swarm = load(R"("swarm": "default")");
    bool found = false;
    for (uint64_t seed = 1; seed <= 100 && !found; ++seed) {
      found = run_seed(swarm, seed).verdict == Verdict::violation;
    }
    EXPECT_EQ(found, tolerated);
    const Scenario bounded = load(R"("explore": {"crashes": 1, "timeouts": 0})");
    EXPECT_EQ(explore(make_run_spec(bounded, registry_), bounded.explore).violations.empty(),
              !tolerated);
  }
}

}  // namespace
}  // namespace ordain::message_faults_test
