// A campaign has the same results whether it checks histories at the end of each run or online.
#include "sim/check/lin/deferred_check.h"

#include <gtest/gtest.h>

#include <csignal>
#include <variant>

#include "protocols/builtin.h"
#include "sim/base/over_budget.h"
#include "sim/check/lin/run_property.h"
#include "sim/core/context.h"
#include "sim/explore/campaign/run_one.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/scenario/add_nodes.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"

namespace ordain {
namespace {

using check::lin::DeferredCheck;

BOOST_DEFINE_ENUM_CLASS(Ending, nothing, throws, crashes, hangs, loses_process, exceeds_budget,
                        storms)
BOOST_DEFINE_ENUM_CLASS(Flaw, none, stale_read, stale_read_once, unknown_call, second_outcome,
                        varying_note)
BOOST_DEFINE_ENUM_CLASS(ReaderTimer, act)
BOOST_DEFINE_ENUM_CLASS(ReaderPick, is_flawed)

struct ReaderConfig {
  Flaw flaw = Flaw::none;
  Ending ending = Ending::nothing;
  bool has_budget = true;
};
struct Echo {};
BOOST_DESCRIBE_STRUCT(Echo, (), ())

volatile uint64_t runs_begun = 0;  // in this process

// Nothing reads its number, so only a digest depends on it.
struct Note {
  uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(Note, (), (number))

// Writes a register and reads it, with a flaw in half of the runs. Then it ends as it is told to.
struct Reader {
  using Ctx = Context<Reader>;
  using Config = ReaderConfig;
  using Messages = std::variant<Echo, Note>;
  using Timer = ReaderTimer;
  using Pick = ReaderPick;

  uint64_t turn = 0;

  Reader(const Config& /*config*/, NodeId /*self*/) {}
  static void on_start(Ctx& ctx) {
    runs_begun = runs_begun + 1;
    ctx.set_timer(Timer::act, milliseconds(1));
    ctx.send(ctx.self(), Note{ctx.config().flaw == Flaw::varying_note ? runs_begun + 0 : 0});
  }
  static void on(const Note& /*note*/, NodeId /*from*/, Ctx& /*ctx*/) {}
  static void on(const Echo& echo, NodeId from, Ctx& ctx) {
    ctx.send(from, echo);
    ctx.send(from, echo);
  }
  void on_timer(Timer /*timer*/, Ctx& ctx) {
    if (++turn == 3) return end(ctx);
    ctx.set_timer(Timer::act, milliseconds(1));
    if (turn == 1) return complete(Function::write, 7, ctx);
    const Flaw flaw = ctx.pick(Pick::is_flawed, 2) == 0 ? ctx.config().flaw : Flaw::none;
    if (flaw == Flaw::unknown_call) {
      report(OpPhase::invoke, Function::pop, 0, ctx);
      return report(OpPhase::failed, Function::pop, 0, ctx);
    }
    if (flaw == Flaw::second_outcome) {
      report(OpPhase::invoke, Function::read, 0, ctx);
      report(OpPhase::indeterminate, Function::read, 0, ctx);
      return report(OpPhase::ok, Function::read, 7, ctx);
    }
    if (!ctx.config().has_budget) {  // the search has a choice, so it needs steps
      for (const OpPhase phase : {OpPhase::invoke, OpPhase::indeterminate}) {
        for (const uint64_t number : {8U, 9U})
          ctx.operation(
              {.phase = phase, .function = Function::write, .number = number, .body = {}});
      }
      return complete(Function::read, 0, ctx);
    }
    const bool is_stale =
        flaw == Flaw::stale_read || (ctx.config().flaw == Flaw::stale_read_once && runs_begun == 1);
    complete(Function::read, is_stale ? 0 : 7, ctx);
  }
  void report(OpPhase phase, Function function, int64_t value, Ctx& ctx) const {
    ctx.operation(
        {.phase = phase, .function = function, .number = turn, .value = value, .body = {}});
  }
  void complete(Function function, int64_t value, Ctx& ctx) const {
    report(OpPhase::invoke, function, value, ctx);
    report(OpPhase::ok, function, value, ctx);
  }
  static void end(Ctx& ctx) {
    const Ending ending = ctx.config().ending;
    if (ending == Ending::throws) throw std::runtime_error("a later violation");
    if (ending == Ending::exceeds_budget) throw OverBudget("too large");
    if (ending == Ending::crashes) std::raise(SIGSEGV);
    if (ending == Ending::loses_process) std::raise(SIGXCPU);
    if (ending == Ending::storms) ctx.send(ctx.self(), Echo{});
    while (ending == Ending::hangs) runs_begun = runs_begun + 1;
  }
  BOOST_DESCRIBE_CLASS(Reader, (), (turn), (), ())
};

struct ReadsLastWrite : PropertyOf<ReadsLastWrite, check::lin::RunProperty> {
  explicit ReadsLastWrite(bool has_budget)
      : PropertyOf(has_budget ? check::lin::OnlineOptions{}
                              : check::lin::OnlineOptions{
                                    .steps_at_first = 0, .steps_each = 0, .steps_at_end = 0}) {}
  Said said_by(const OpRecord& record) const override {
    return {record.op.phase, std::string(enum_name(record.op.function)), {}, record.op.value};
  }
};

Registry reader_registry() {
  Protocol protocol;
  protocol.name = "reader";
  protocol.config = Table<ReaderConfig>("reader")
                        .field("flaw", &ReaderConfig::flaw, "of the history")
                        .field("ending", &ReaderConfig::ending, "what follows the operations")
                        .field("has_budget", &ReaderConfig::has_budget, "of the checkers")
                        .share();
  protocol.properties = {{"linearizable", "", PropertyKind::always, [](const ClusterPlan& plan) {
                            const bool has_budget = plan.config_as<ReaderConfig>().has_budget;
                            return std::make_unique<ReadsLastWrite>(has_budget);
                          }}};
  protocol.build = [](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables;
    add_nodes<Reader>(plan.config_as<ReaderConfig>(), plan.servers, tables);
    return tables;
  };
  Registry out;
  out.add(protocol);
  return out;
}

Scenario reader_scenario(const std::string& config, const Registry& registry) {
  return load_scenario(R"({"protocol": "reader", "nodes": 1, "duration": "1s",
                           "limits": {"events": 300}, "config": {)" +
                           config + "}}",
                       "reader.json", registry);
}

// Returns the outcome, which must be the same in every byte that a report saves of it.
ScenarioOutcome both_ways(const Scenario& scenario, const Registry& registry,
                          const CampaignOptions& options) {
  const auto campaign = [&](bool defers) {
    DeferredCheck::is_allowed = defers;
    return run_campaign({{scenario, "scenario.json"}}, registry, options).scenarios.at(0);
  };
  const ScenarioOutcome online = campaign(false);
  const ScenarioOutcome deferred = campaign(true);
  EXPECT_TRUE(encode_block({0, 0, 0, online}) == encode_block({0, 0, 0, deferred}))
      << scenario.name << " with " << options.strategy;
  EXPECT_EQ(deferred.runs, options.runs);
  return deferred;
}

CampaignOptions campaign_of(uint64_t runs, const std::string& strategy = "random") {
  CampaignOptions out;
  out.runs = runs;
  out.strategy = strategy;
  return out;
}

Scenario bundled(const std::string& name, const std::vector<std::string>& settings) {
  const std::string path = test::source_dir() + "/scenarios/" + name + ".json";
  return load_scenario(test::read_text(path), path, builtin_registry(), settings);
}

uint64_t runs_that_violate(const ScenarioOutcome& outcome, const std::string& property) {
  uint64_t out = 0;
  for (const DistinctFailure& failure : outcome.failures)
    out += failure.violation.property == property ? failure.count : 0;
  return out;
}

TEST(DeferredCheck, ChangesNoResultOfCorrectProtocols) {
  const CampaignOptions options = campaign_of(test::sample(3, 20, 200), kDefaultStrategy);
  for (const char* name : {"raft/swarm_sessions", "multi_paxos/swarm_lease", "paxos/swarm"}) {
    const ScenarioOutcome outcome = both_ways(bundled(name, {}), builtin_registry(), options);
    EXPECT_EQ(runs_that_violate(outcome, "linearizable"), 0U) << name;
    EXPECT_GT(outcome.evidence.ok, 0U) << name;
  }
}

TEST(DeferredCheck, ChangesNoResultOfAMutantWithAnyStrategy) {
  const Scenario scenario = bundled("mutants/cas_paxos/local_read", {"/duration=600ms"});
  size_t successful_strategies = 0;
  for (const StrategyEntry& strategy : strategies()) {
    const CampaignOptions options = campaign_of(20, strategy.name);  // it learns after 16 runs
    const ScenarioOutcome outcome = both_ways(scenario, builtin_registry(), options);
    if (runs_that_violate(outcome, "linearizable") > 0) ++successful_strategies;
  }
  EXPECT_GE(successful_strategies, strategies().size() / 2);
}

TEST(DeferredCheck, ChangesNoResultOfMutantsWithLocksOrSessions) {
  uint64_t failed = 0;
  for (const char* name : {"no_fencing", "no_sessions", "dedup_last_seq_only"}) {
    const Scenario scenario =
        bundled(std::string("mutants/raft/") + name,
                {R"(/properties=["linearizable"])", R"(/expect={"verdict": "pass"})"});
    const CampaignOptions options = campaign_of(test::sample(4, 10, 100));
    failed += runs_that_violate(both_ways(scenario, builtin_registry(), options), "linearizable");
  }
  EXPECT_GT(failed, 0U);
}

TEST(DeferredCheck, AStaleReadOutranksWhateverFollowsIt) {
  const Registry registry = reader_registry();
  const CampaignOptions options = campaign_of(4);
  for (const std::string ending :
       {"nothing", "throws", "crashes", "hangs", "loses_process", "exceeds_budget", "storms"}) {
    Scenario scenario =
        reader_scenario(R"("flaw": "stale_read", "ending": ")" + ending + "\"", registry);
    if (ending == "hangs") scenario.limits.handler_time = milliseconds(40);
    const ScenarioOutcome outcome = both_ways(scenario, registry, options);
    EXPECT_GT(runs_that_violate(outcome, "linearizable"), 0U) << ending;
    EXPECT_EQ(outcome.failures.size(), ending == "nothing" ? 1U : 2U) << ending;
  }
}

TEST(DeferredCheck, LeavesMalformedHistoriesAndExhaustedBudgetsToTheOnlineChecker) {
  const Registry registry = reader_registry();
  for (const char* config :
       {R"("flaw": "unknown_call")", R"("flaw": "second_outcome")", R"("has_budget": false)"}) {
    const Scenario scenario = reader_scenario(config, registry);
    EXPECT_FALSE(both_ways(scenario, registry, campaign_of(4)).failures.empty()) << config;
  }
}

RunSummary first_run(const std::string& config) {
  const Registry registry = reader_registry();
  const Scenario scenario = reader_scenario(config, registry);
  runs_begun = 0;
  return run_one({scenario, registry, *find_strategy("random")->make(), 0, 1});
}

TEST(DeferredCheck, APassingRunIsMadeOnce) {
  EXPECT_EQ(first_run("").verdict, Verdict::pass);
  EXPECT_EQ(runs_begun + 0, 1U);
}

TEST(DeferredCheck, APassingRunComputesNoDigest) { EXPECT_EQ(first_run("").digest, Digest128{}); }

TEST(DeferredCheck, AFailingRunGetsTheDigestOfItsSeed) {
  const std::string config = R"("ending": "throws")";
  const RunSummary summary = first_run(config);
  EXPECT_EQ(summary.verdict, Verdict::violation);
  EXPECT_TRUE(summary.verified);
  const Registry registry = reader_registry();
  EXPECT_EQ(summary.digest,
            run(make_run_spec(reader_scenario(config, registry), registry), 1).digest);
}

TEST(DeferredCheck, AFailureWhoseMessagesVaryIsNondeterminism) {
  const RunSummary summary = first_run(R"("flaw": "varying_note", "ending": "throws")");
  EXPECT_EQ(summary.verdict, Verdict::violation);
  EXPECT_NE(summary.divergence, "");
}

TEST(DeferredCheck, AFailureThatDoesNotRepeatIsNondeterminism) {
  const RunSummary summary = first_run(R"("flaw": "stale_read_once")");
  EXPECT_TRUE(summary.violations.empty());
  EXPECT_NE(summary.divergence, "");
}

}  // namespace
}  // namespace ordain
