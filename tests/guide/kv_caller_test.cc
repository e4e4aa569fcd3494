// A counter in the logs of Raft and of Multi-Paxos, and nodes of a third group that call both.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/bundled.h>

namespace ordain::kv {
namespace {

constexpr uint64_t kCalls = 15;  // of each of two nodes, to each of two groups

struct Add {
  uint64_t amount = 0;
  BOOST_DESCRIBE_CLASS(Add, (), (amount), (), ())
};
struct Total {
  uint64_t total = 0;
  BOOST_DESCRIBE_CLASS(Total, (), (total), (), ())
};
struct Counter {
  using Operations = std::variant<Add>;
  uint64_t total = 0;
  BOOST_DESCRIBE_CLASS(Counter, (), (total), (), ())

  Payload on(const Add& add) { return Payload::make(Total{total += add.amount}); }
};

struct Counted {
  uint64_t group = 0;
  uint64_t call = 0;
  uint64_t total = 0;
  BOOST_DESCRIBE_CLASS(Counted, (), (group, call, total), (), ())
};
struct Answered {
  std::array<uint64_t, 2> calls{};
  BOOST_DESCRIBE_CLASS(Answered, (), (calls), (), ())
};

struct Visitor {
  struct Config {};
  using Ctx = Context<Visitor>;
  using Messages = std::variant<Reply>;
  using Records = std::variant<Answered, Add, Total>;
  enum class Timer : uint8_t { ask_again };
  enum class Area : uint8_t { answered };
  BOOST_DESCRIBE_NESTED_ENUM(Timer, ask_again)
  BOOST_DESCRIBE_NESTED_ENUM(Area, answered)

  std::array<Caller, 2> counters{{{0, Timer::ask_again}, {1, Timer::ask_again}}};
  BOOST_DESCRIBE_CLASS(Visitor, (), (counters), (), ())

  Visitor(const Config&, NodeId) {}
  static Visitor recover(const Config& config, NodeId self, const Durable& disk) {
    Visitor out(config, self);
    const auto* kept = disk.find<Answered>(Area::answered);
    for (Caller& counter : out.counters) counter.calls = kept ? kept->calls[counter.group] : 0;
    return out;
  }
  void on_start(Ctx& ctx) {
    for (Caller& counter : counters) go_on(counter, ctx);
  }
  void on_timer(Timer, uint64_t group, Ctx& ctx) { counters[group].ask_again(ctx); }
  void on(const Reply& reply, NodeId from, Ctx& ctx) {
    for (Caller& counter : counters) {
      if (!counter.is_answered_by(reply, from, ctx)) continue;
      ctx.fact(Counted{counter.group, counter.calls, reply.result.body.as<Total>().total});
      ctx.put(Area::answered, Answered{{counters[0].calls, counters[1].calls}});
      go_on(counter, ctx);
    }
  }
  static void go_on(Caller& counter, Ctx& ctx) {
    if (counter.calls < kCalls) counter.call(Add{1}, ctx);
  }
};

struct EachCountsOnce : Hears<EachCountsOnce, Counted> {
  static constexpr PropertyText kText{"each_counts_once", "each total is that of one call",
                                      PropertyKind::eventually};
  void on(const Counted& counted, const FactEvent& at, Report& report) {
    const std::pair call{at.node, counted.call};
    const auto first = calls.emplace(std::pair{counted.group, counted.total}, call).first;
    if (first->second != call || counted.total > 2 * kCalls)
      report.violated(name(), "miscounted", at);
  }
  std::string pending() const override { return calls.size() == 4 * kCalls ? "" : "answers"; }

  std::map<std::pair<uint64_t, uint64_t>, std::pair<NodeId, uint64_t>> calls;
};

Registry counters() {
  Registry out = builtin_registry();
  out.add(with_application<raft::Config>(*out.find("raft"), "raft_counter", Counter{}));
  out.add(
      with_application<multi_paxos::Config>(*out.find("multi_paxos"), "paxos_counter", Counter{}));
  Protocol visitors = make_protocol<Visitor>("visitors", "Nodes that call both counters.");
  add_fact<Counted>(visitors);
  add_property<EachCountsOnce>(visitors);
  out.add(std::move(visitors));
  return out;
}

TEST(KvCaller, EachCallTakesEffectOnceAndIsAnsweredWhoeverCrashes) {
  const Registry registry = counters();
  const Scenario scenario = api::load_text(registry, R"({
    "name": "counting", "protocol": "visitors", "duration": "3s", "expect": {"verdict": "pass"},
    "groups": {"a": {"protocol": "raft_counter", "nodes": 3},
               "b": {"protocol": "paxos_counter", "nodes": 3},
               "visitor": {"nodes": 2}},
    "network": {"delay": {"uniform": ["1ms", "20ms"]}, "loss": "10%", "duplicate": "10%"},
    "faults": [{"every": ["300ms", "900ms"], "crash": "leader of a", "for": "400ms"},
               {"every": ["300ms", "900ms"], "crash": "leader of b", "for": "400ms"},
               {"every": ["100ms", "400ms"], "crash": "any of visitor", "for": "10ms"}]})");
  for (uint64_t seed = 1; seed <= 30; ++seed) {
    const RunResult result = api::run(registry, scenario, {.seed = seed}).result;
    ASSERT_EQ(result.verdict, Verdict::pass)
        << "seed " << seed << ": "
        << (result.violations.empty() ? result.undecided : result.violations.front().reason);
  }
}

}  // namespace
}  // namespace ordain::kv
