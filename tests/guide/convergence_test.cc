// Custom protocols with long settings, eventual invariants and the checkers of `ordain check`.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/history.h>
#include <ordain/property.h>

namespace ordain::convergence_test {
namespace {

struct Beat {};
struct Txn {
  uint64_t number;
  uint64_t key;
  int64_t value;  // to write; in the response, that which was read
};
BOOST_DESCRIBE_STRUCT(Beat, (), ())
BOOST_DESCRIBE_STRUCT(Txn, (), (number, key, value))
BOOST_DEFINE_ENUM_CLASS(Tick, tick)
BOOST_DEFINE_ENUM_CLASS(Saved, boot)

struct MemberConfig {
  Duration tick = seconds(1), life = seconds(120);
  uint32_t doubt_every = 0, doubts = UINT32_MAX;  // so often it suspects n1 for one tick
};
uint64_t recoveries = 0;

// Suspects a member that has been silent for `life`. No timer reveals that time.
struct Member {
  using Ctx = Context<Member>;
  using Config = MemberConfig;
  using Messages = std::variant<Beat>;
  using Timer = Tick;
  using Area = Saved;
  using Records = std::variant<Txn>;

  std::map<NodeId, LocalTime> heard;
  std::map<NodeId, bool> trusts;
  uint32_t ticks = 0;
  uint64_t boots = 0;

  Member(const Config& /*config*/, NodeId /*self*/) {}
  static Member recover(const Config& config, NodeId self, const Durable& disk) {
    ++recoveries;
    Member out(config, self);
    if (const Txn* last = disk.find<Txn>(Area::boot)) out.boots = last->number;
    return out;
  }
  void on_start(Ctx& ctx) {
    ctx.put(Area::boot, Txn{++boots, 0, 0});
    ctx.set_timer(Timer::tick, ctx.config().tick);
  }
  void on_timer(Timer /*timer*/, Ctx& ctx) {
    const Config& config = ctx.config();
    for (const auto& [id, time] : heard) trusts[id] = ctx.now() - time <= config.life;
    if (config.doubt_every > 0 && ++ticks % config.doubt_every == 0 &&
        ticks / config.doubt_every <= config.doubts && ctx.self() != NodeId(0)) {
      trusts[NodeId(0)] = false;
    }
    ctx.broadcast(Beat{});
    ctx.set_timer(Timer::tick, config.tick);
  }
  void on(const Beat& /*beat*/, NodeId from, Ctx& ctx) { heard[from] = ctx.now(); }
  BOOST_DESCRIBE_CLASS(Member, (), (heard, trusts, ticks, boots), (), ())
};

Registry members(Duration holds_for = {}) {
  Protocol protocol =
      make_protocol<Member>("test", "A failure detector.",
                            Table<MemberConfig>("test")
                                .field("tick", &MemberConfig::tick, "")
                                .field("life", &MemberConfig::life, "")
                                .field("doubt_every", &MemberConfig::doubt_every, "")
                                .field("doubts", &MemberConfig::doubts, ""));
  const auto accurate = [](const ordain::NodeStates& nodes) -> std::string {
    for (const auto& [id, member] : nodes.running<Member>()) {
      for (const auto& [peer, trusted] : member.trusts) {
        if (trusted == nodes.is_up(peer)) continue;
        return name_of(id) + (trusted ? " trusts " : " suspects ") + name_of(peer);
      }
    }
    return "";
  };
  ordain::add_eventual_invariant(protocol, {"accurate", "only live members are trusted"}, accurate);
  if (holds_for.ns > 0) add_eventual_invariant(protocol, {"for_long", ""}, accurate, holds_for);
  add_invariant(protocol, {"boots", "boots are counted"}, [](const NodeStates& nodes) {
    const auto disks = nodes.durable<Member>();
    for (const auto& [id, member] : nodes.running<Member>()) {
      if (nodes.is_synced(id) && disks[id.value].state.boots != member.boots) return false;
    }
    return true;
  });
  Registry out;
  out.add(protocol);
  return out;
}

Scenario load(const Registry& registry, const std::vector<std::string>& settings) {
  return api::load_text(registry, R"({"name": "t", "protocol": "test", "nodes": 3})", {settings});
}

RunResult run_members(const std::vector<std::string>& settings, Duration holds_for = {}) {
  const Registry registry = members(holds_for);
  return api::run(registry, load(registry, settings)).result;
}

// Returns the first run in which healing stops a member.
RunResult run_with_stopped_member(const std::string& setting) {
  for (int seed = 1;; ++seed) {
    RunResult result = run_members({setting, "/seed=" + std::to_string(seed)});
    if (result.core.size() < 3) return result;
  }
}

TEST(LongSettings, ADefaultIsTheSameAsItsWrittenValue) {
  const Registry registry = members();
  const Scenario usual = load(registry, {"/swarm=default"});
  Scenario written = load(registry, {"/swarm=default", "/config/life=2m"});
  written.tree.erase("config");
  EXPECT_EQ(write_scenario(usual.tree), write_scenario(written.tree));
  EXPECT_NE(usual.tree.at_pointer("/swarm/config/time scale"), nullptr);
}

TEST(LongSettings, TheGracePeriodCoversThem) {
  for (const char* setting :
       {"/config={}", R"(/servers={"n1": {"life": "1h"}, "n2": {"life": "1h"}})"})
    EXPECT_EQ(run_with_stopped_member(setting).liveness.outcome, LivenessOutcome::late) << setting;
  EXPECT_EQ(run_with_stopped_member(R"(/fault_semantics="0.10")").liveness.outcome,
            LivenessOutcome::never);
  EXPECT_EQ(run_with_stopped_member("/config/life=24h").violations.at(0).diagnosis,
            "the run did not wait for /config/life (86400s)");
}

RunResult run_doubting(int every, std::vector<std::string> settings = {}, Duration holds_for = {}) {
  settings.insert(settings.end(), {"/config/life=2s", "/max_down=0",
                                   "/config/doubt_every=" + std::to_string(every)});
  return run_members(settings, holds_for);
}

TEST(EventualInvariants, FlappingIsAViolation) {
  for (const int every : {2, 4, 15}) {
    const RunResult result = run_doubting(every);
    ASSERT_EQ(result.liveness.outcome, LivenessOutcome::never) << every;
    EXPECT_TRUE(result.violations[0].pending.ends_with(" suspects n1"));
    EXPECT_EQ(result.violations[0].witnesses.size(), 1U);
    EXPECT_LE(result.virtual_time, Time{} + seconds(30));
  }
  EXPECT_EQ(run_doubting(100).verdict, Verdict::pass);
  EXPECT_EQ(run_doubting(100, {}, seconds(200)).verdict, Verdict::violation);
}

TEST(EventualInvariants, TheCounterexampleShowsTheRelapseAndNoCycle) {
  const Registry registry = members();
  const Scenario flapping =
      load(registry, {"/config/life=2s", "/max_down=0", "/config/doubt_every=4"});
  const NumberedSteps shown = api::run(registry, flapping, {.number_steps = true}).steps;
  const auto is_witness = [](const auto& step) { return step.is_witness; };
  const auto in_cycle = [](const auto& step) { return step.in_cycle; };
  EXPECT_EQ(std::count_if(shown.steps.begin(), shown.steps.end(), is_witness), 1);
  EXPECT_EQ(std::count_if(shown.steps.begin(), shown.steps.end(), in_cycle), 0);
}

TEST(EventualInvariants, RecoveryCountsFromTheLastRelapse) {
  const RunResult early = run_doubting(4, {"/config/doubts=4"});
  EXPECT_EQ(early.liveness.outcome, LivenessOutcome::on_time);
  EXPECT_EQ(early.liveness.waited, seconds(7));
  EXPECT_EQ(run_doubting(4, {"/config/doubts=20"}).liveness.outcome, LivenessOutcome::late);
}

TEST(EventualInvariants, ADeadlineLimitsOnlyTheRecovery) {
  const RunResult stable = run_doubting(0, {"/liveness/bound=1s"});
  EXPECT_EQ(stable.liveness.outcome, LivenessOutcome::on_time);
  EXPECT_EQ(stable.virtual_time, Time{} + seconds(20));
  EXPECT_EQ(run_doubting(4, {"/liveness/bound=1s"}).liveness.outcome,
            LivenessOutcome::missed_deadline);
  EXPECT_EQ(run_doubting(4, {"/liveness=false"}).verdict, Verdict::pass);
}

TEST(DurableStates, ANodeIsRecoveredOnlyAfterItsDiskChanges) {
  recoveries = 0;
  const RunResult result = run_doubting(0, {"/disk/latency=5ms"});
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_LT(recoveries, 30U) << result.events;
}

// Executes transactions that read one of two keys and write the other, on a snapshot that it renews
// only after `lag` of them.
struct Store {
  using Ctx = Context<Store>;
  struct Config {
    uint32_t lag = 1;
  };
  using Messages = std::variant<Txn>;

  std::map<uint64_t, int64_t> values, snapshot;
  uint32_t executed = 0;

  Store(const Config& /*config*/, NodeId /*self*/) {}
  void on_start(Ctx& /*ctx*/) {}
  void on(const Txn& txn, NodeId client, Ctx& ctx) {
    values[txn.key] = txn.value;
    ctx.send(client, Txn{txn.number, txn.key, snapshot[1 - txn.key]});
    if (++executed % ctx.config().lag == 0) snapshot = values;
  }
  BOOST_DESCRIBE_CLASS(Store, (), (values, snapshot, executed), (), ())
};

struct Caller {
  using Ctx = Context<Caller>;
  struct Config {};
  using Messages = std::variant<Txn>;

  Caller(const Config& /*config*/, NodeId /*self*/) {}
  static void report(OpPhase phase, int64_t read, Ctx& ctx) {
    Transaction parts;
    parts.add({PartKind::read, read != 0, 1 - ctx.self().value % 2, read});
    parts.add({PartKind::write, true, ctx.self().value % 2, ctx.self().value});
    ctx.operation(
        {.phase = phase, .function = Function::txn, .number = 1, .body = Payload::make(parts)});
  }
  static void on_start(Ctx& ctx) {
    report(OpPhase::invoke, 0, ctx);
    ctx.send(NodeId(0), Txn{1, ctx.self().value % 2, ctx.self().value});
  }
  static void on(const Txn& txn, NodeId /*from*/, Ctx& ctx) { report(OpPhase::ok, txn.value, ctx); }
  BOOST_DESCRIBE_CLASS(Caller, (), (), (), ())
};

Registry store(const std::string& property) {
  Protocol protocol = make_protocol<Store>(
      "test", "A store.", Table<Store::Config>("test").field("lag", &Store::Config::lag, ""));
  add_clients<Caller>(protocol, {"skew", "", nullptr},
                      [](const ClusterPlan&) { return Caller::Config{}; });
  ordain::add_history_check(protocol, "snapshot-isolation");
  add_history_check(protocol, property);
  Registry out;
  out.add(protocol);
  return out;
}

TEST(HistoryChecks, WriteSkewViolatesOnlySerializability) {
  const Registry registry = store("serializable");
  const Scenario serial = load(registry, {"/clients/count=2"});
  EXPECT_EQ(api::run(registry, serial).status, api::Status::passed);
  EXPECT_EQ(api::explore(registry, serial).status, api::Status::passed);
  const Scenario skewed = load(registry, {"/clients/count=2", "/config/lag=2"});
  const std::vector<Violation> violations = api::run(registry, skewed).result.violations;
  ASSERT_EQ(violations.size(), 1U);
  EXPECT_EQ(violations[0].property, "serializable");
  EXPECT_EQ(violations[0].witnesses.size(), 4U);
  EXPECT_EQ(violations[0].claim.text(), "the transactions show the anomaly G2-item");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "c2's txn read k", violations[0].reason);
  for (const char* other_name : {"T0", "line", "history.edn", "[[:r"})
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring, other_name, violations[0].reason);
  EXPECT_EQ(api::explore(registry, skewed).status, api::Status::failed);
  EXPECT_THROW(store("serialisible"), InputError);
}

TEST(HistoryChecks, AStaleReadHasTheReasonOfTheKvClientsProperty) {
  Registry registry = builtin_registry();
  Protocol raft = *registry.find("raft");
  const std::string story = R"(/events=[{"put": {"x": 1}},
      {"name": "old", "partition": {"isolate": "leader"}}, {"expect": {"fact": "elected"}},
      {"put": {"x": 2}, "to": "leader"}, {"get": "x", "to": "old"}])";
  const auto reason = [&] {
    registry.replace(raft);
    const Scenario stale = load(registry, {"/protocol=raft", "/config/reads=read_index", "/seed=1",
                                           R"(/mutants=["rx.read_no_round"])", story});
    return api::run(registry, stale).result.violations.at(0).reason;
  };
  std::erase_if(raft.properties, [](const auto& one) { return one.name != "linearizable"; });
  const std::string online = reason();
  EXPECT_TRUE(online.ends_with(" had completed")) << online;
  raft.properties.clear();
  add_history_check(raft, "linearizable");
  EXPECT_EQ(reason(), online);
}

TEST(HistoryChecks, ReadsAndWritesCountAsTransactions) {
  Registry registry = builtin_registry();
  Protocol raft = *registry.find("raft");
  add_history_check(raft, "read-committed");
  registry.replace(raft);
  const Scenario plain = load(registry, {"/protocol=raft", "/clients/count=2", "/duration=1s"});
  EXPECT_EQ(api::run(registry, plain).status, api::Status::passed);
}

TEST(HistoryChecks, ALinearizableHistoryNeedsNoSearchForASequentialOrder) {
  Registry registry = builtin_registry();
  Protocol raft = *registry.find("raft");
  add_history_check(raft, "sequential");
  registry.replace(raft);
  const Scenario busy =
      load(registry, {"/protocol=raft", "/clients/count=40", "/clients/keys=8",
                      "/clients/think=0ms", "/clients/operations=300", "/duration=1s", "/seed=1"});
  EXPECT_EQ(api::run(registry, busy).status, api::Status::passed);
}

}  // namespace
}  // namespace ordain::convergence_test
