// Aims at steps and between writes, on a protocol that is not bundled and reports no facts.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/protocol.h>
#include <ordain/script.h>

#include <csignal>

#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/seed_token.h"

namespace ordain::step_aims {

struct Beat {
  uint64_t number = 0;
};
struct Fetch {};
struct Image {};
struct Retire {};  // is never sent
BOOST_DESCRIBE_STRUCT(Beat, (), (number))
BOOST_DESCRIBE_STRUCT(Fetch, (), ())
BOOST_DESCRIBE_STRUCT(Image, (), ())
BOOST_DESCRIBE_STRUCT(Retire, (), ())
BOOST_DEFINE_ENUM_CLASS(Handler, none, beat, image, compact, start, restart)
BOOST_DEFINE_ENUM_CLASS(Alarm, beat, compact, unused)
BOOST_DEFINE_ENUM_CLASS(Point, reached, unreached)
BOOST_DEFINE_ENUM_CLASS(File, journal, data, header)

constexpr Duration kBeatInterval = milliseconds(100);

// Every handler saves a new version: its data, and then a header that refers to the data. A node
// that has missed six beats in a row fetches an image, and compacts it later.
struct Mirror {
  struct Config {
    Handler wrong = Handler::none;  // writes the header first
    bool flushes = false;
    uint32_t journal = 0;  // writes that precede the other two
    bool exits = false;
  };
  using Ctx = Context<Mirror>;
  using Messages = std::variant<Beat, Fetch, Image, Retire>;
  using Timer = Alarm;
  using Pick = Point;
  using Area = File;
  using Records = std::variant<Beat>;

  uint64_t version = 0, beats = 0;
  bool lacks_data = false;
  BOOST_DESCRIBE_CLASS(Mirror, (), (version, beats, lacks_data), (), ())

  Mirror(const Config&, NodeId) {}
  static Mirror recover(const Config& config, NodeId self, const Durable& disk) {
    const auto version_of = [&](File file) {
      const Beat* record = disk.find<Beat>(file);
      return record != nullptr ? record->number : 0;
    };
    Mirror out(config, self);
    out.version = version_of(File::data);
    out.lacks_data = version_of(File::header) > out.version;
    if (out.lacks_data && config.exits) std::raise(SIGXCPU);  // which loses the run
    return out;
  }
  void save(Handler handler, Ctx& ctx) {
    const bool is_wrong = ctx.config().wrong == handler;
    ++version;
    for (uint32_t i = 0; i < ctx.config().journal; ++i) ctx.put(File::journal, Beat{version});
    ctx.put(is_wrong ? File::header : File::data, Beat{version});
    if (ctx.config().flushes) ctx.flush();
    ctx.put(is_wrong ? File::data : File::header, Beat{version});
  }

  void on_start(Ctx& ctx) {
    save(ctx.monotonic().ns == 0 ? Handler::start : Handler::restart, ctx);
    if (ctx.self() == NodeId(0)) ctx.set_timer(Timer::beat, kBeatInterval);
  }
  void on_timer(Timer timer, Ctx& ctx) {
    if (timer == Timer::compact) return save(Handler::compact, ctx);
    if (!ctx.buggify(Pick::reached)) ctx.broadcast(Beat{++beats});
    ctx.set_timer(Timer::beat, kBeatInterval);
  }
  void on(const Beat& beat, NodeId from, Ctx& ctx) {
    if (beats > 0 && beat.number == beats + 7) ctx.send(from, Fetch{});
    beats = std::max(beats, beat.number);
    save(Handler::beat, ctx);
  }
  static void on(const Fetch&, NodeId from, Ctx& ctx) { ctx.send(from, Image{}); }
  void on(const Image&, NodeId, Ctx& ctx) {
    save(Handler::image, ctx);
    ctx.set_timer(Timer::compact, milliseconds(200));
  }
  static void on(const Retire&, NodeId, Ctx& ctx) { ctx.buggify(Pick::unreached); }
};

namespace {

const Registry& registry() {
  using Config = Mirror::Config;
  static const Registry all = [] {
    Table<Config> table("mirror");
    table.field("wrong", &Config::wrong, "").field("flushes", &Config::flushes, "");
    table.field("journal", &Config::journal, "").field("exits", &Config::exits, "");
    Protocol protocol = make_protocol<Mirror>("mirror", "It saves versions.", table);
    add_invariant(protocol, {"complete", "a header refers to data"}, [](const NodeStates& nodes) {
      for (const auto& [id, node] : nodes.running<Mirror>()) {
        if (node.lacks_data) return std::string("the header refers to missing data");
      }
      return std::string();
    });
    Registry out;
    out.add(std::move(protocol));
    return out;
  }();
  return all;
}

Scenario mirror(const std::string& config, const std::string& more = R"("swarm": "default")") {
  return load_scenario(R"({"name": "m", "protocol": "mirror", "nodes": 3, "config": {)" + config +
                           "}, " + more + "}",
                       "m.json", registry());
}

ScenarioOutcome search(const Scenario& scenario, uint64_t runs = 1000) {
  CampaignOptions options;
  options.runs = runs;
  options.until_failure = true;
  return run_campaign({{scenario, "m.json"}}, registry(), options).scenarios.front();
}

Scenario repro_of(const Scenario& scenario, const RunSummary& run) {
  return load_scenario(write_scenario(make_campaign_repro(scenario, registry(), run)), "r.json",
                       registry());
}

TEST(StepAims, AWrongOrderOfWritesIsFoundReplayedAndShrunk) {
  for (const char* config : {R"("wrong": "image")", R"("wrong": "image", "flushes": true)",
                             R"("wrong": "compact", "journal": 12)", R"("wrong": "start")",
                             R"("wrong": "restart", "journal": 1, "flushes": true)"}) {
    SCOPED_TRACE(config);
    const Scenario scenario = mirror(config);
    const ScenarioOutcome found = search(scenario);
    ASSERT_EQ(found.failures.size(), 1U);
    const RunSummary& first = found.failures.front().first;
    ASSERT_EQ(first.verdict, Verdict::violation) << first.undecided;
    EXPECT_TRUE(first.verified) << first.divergence;
    const Scenario saved = repro_of(scenario, first);
    EXPECT_EQ(api::run(registry(), saved).result.digest, first.digest);
    const TokenRun token(scenario, registry(), read_seed_token(first.token));
    EXPECT_EQ(api::run(registry(), token.scenario()).result.digest, first.digest);
    const ShrinkOutcome shrunk = api::shrink(registry(), saved);
    ASSERT_TRUE(shrunk.recurs);
    EXPECT_LE(shrunk.shrunk.steps, 25U);
  }
}

TEST(StepAims, TheRightOrderPassesAndWhatNeverOccurredIsListed) {
  const ScenarioOutcome outcome = search(mirror(R"("journal": 1, "flushes": true)"), 300);
  EXPECT_TRUE(outcome.failures.empty());
  EXPECT_TRUE(outcome.nondeterministic.empty());
  using Names = std::vector<std::string>;
  EXPECT_EQ(never_counted(outcome.evidence.messages), Names{"Retire"});
  EXPECT_EQ(never_counted(outcome.evidence.timers), Names{"unused"});
  EXPECT_EQ(never_counted(outcome.evidence.picks), Names{"unreached"});
}

TEST(StepAims, OnlyAPowerLossOfTheScenarioInterruptsWrites) {
  const auto fails = [](const std::string& fault) {
    const std::string rule =
        R"("faults": [{"every": ["300ms", "1s"], "for": "10ms", )" + fault + "}]";
    return !search(mirror(R"("wrong": "beat")", rule), 40).failures.empty();
  };
  EXPECT_TRUE(fails(R"("crash": "n2")"));
  EXPECT_FALSE(fails(R"("crash": "n1")")) << "n1 receives no beat";
  EXPECT_FALSE(fails(R"("kill": "any")"));
}

TEST(StepAims, TheReproOfALostProcessHasTheAimsOfItsRun) {
  const Scenario scenario = mirror(R"("wrong": "start", "exits": true)",
                                   R"("faults": [{"every": "1s", "crash": "any", "for": "3s"}])");
  const ScenarioOutcome found = search(scenario);
  ASSERT_EQ(found.failures.size(), 1U);
  const Scenario saved = repro_of(scenario, found.failures.front().first);
  EXPECT_EXIT(api::run(registry(), saved), testing::KilledBySignal(SIGXCPU), "");
}

TEST(StepAims, ALongCounterexampleShowsTheStepWhoseWritesWereCut) {
  const Scenario scenario = mirror(R"("wrong": "beat")", R"("seed": 1, "faults": [
      {"crash": "reporter", "for": "5s", "when": {"step": "Beat", "after_writes": 1}}])");
  const NumberedSteps all = api::run(registry(), scenario, {.number_steps = true}).steps;
  const NumberedSteps shown = all.only(most_relevant(all.ratings(), 5));
  ASSERT_GE(shown.steps.size(), 2U);
  EXPECT_EQ(shown.steps[0].message, "Beat");
  EXPECT_EQ(shown.steps[1].kind, EventKind::crash);
  EXPECT_EQ(shown.steps[0].node, shown.steps[1].node);
}

TEST(StepAims, RulesAndScriptsKeepExactlyTheirNumberOfWrites) {
  const std::string config = R"("wrong": "beat", "journal": 1, "flushes": true)";
  for (uint64_t writes = 0; writes <= 3; ++writes) {
    for (const std::string latency : {"0s", "5ms"}) {
      const Scenario scenario =
          mirror(config, R"("disk": {"latency": ")" + latency + R"("}, "faults": [
          {"crash": "reporter", "for": "1s", "when": {"step": "Beat", "after_writes": )" +
                             std::to_string(writes) + "}}]");
      const RunResult result = api::run(registry(), scenario).result;
      EXPECT_EQ(result.violations.empty(), writes != 2);
      EXPECT_EQ(result.struck.empty(), writes == 3);
    }
    Script script(registry(), mirror(config, R"("seed": 1)"));
    script.hold_writes("n2");
    script.fire("n1", "beat");
    script.deliver("n1", "n2");
    EXPECT_THROW(script.crash_after_writes("n2", 4), ScriptError);
    script.crash_after_writes("n2", writes);
    if (writes == 2) {
      EXPECT_THROW(script.restart("n2"), ScriptError);
    } else {
      script.restart("n2");
      EXPECT_EQ(script.state<Mirror>("n2").version, writes == 3 ? 3U : 2U);
    }
  }
}

TEST(StepAims, AMistakenRuleIsRefused) {
  for (const std::string rule :
       {R"({"step": "Beet"}, "crash": "n1")", R"({"step": ""}, "crash": "n1")",
        R"({"step": "Beat", "where": {"number": 1}}, "crash": "n1")",
        R"({"received": "Beat", "after_writes": 1}, "crash": "n1")",
        R"({"step": "Beat", "after_writes": 1}, "kill": "n1")",
        R"({"step": "Beat", "after_writes": 1}, "crash": "n1", "after": "1ms")"}) {
    EXPECT_THROW(mirror("", R"("faults": [{"when": )" + rule + "}]"), InputError) << rule;
  }
}

}  // namespace
}  // namespace ordain::step_aims
