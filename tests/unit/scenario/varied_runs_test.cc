// The default swarm's variations besides faults, on a protocol that is not bundled.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/protocol.h>

#include <map>
#include <set>

namespace ordain::varied_runs {

struct Tick {};
BOOST_DESCRIBE_STRUCT(Tick, (), ())
BOOST_DEFINE_ENUM_CLASS(Mode, plain, eager, lazy)
BOOST_DEFINE_ENUM_CLASS(Point, skip, harmless)
BOOST_DEFINE_ENUM_CLASS(Alarm, tick)

// Fails once the point `skip` has fired twice, if it is `fragile`.
struct Ticker {
  struct Config {
    Duration period = milliseconds(500);
    uint32_t window = 4;
    uint32_t limit = 0;
    Mode mode = Mode::plain;
    bool fragile = false;
  };
  using Ctx = Context<Ticker>;
  using Messages = std::variant<Tick>;
  using Pick = Point;
  using Timer = Alarm;

  uint32_t skipped = 0;
  BOOST_DESCRIBE_CLASS(Ticker, (), (skipped), (), ())

  Ticker(const Config&, NodeId) {}
  static void on_start(Ctx& ctx) { ctx.set_timer(Timer::tick, ctx.config().period); }
  void on(const Tick&, NodeId, Ctx&) {}
  void on_timer(Timer, Ctx& ctx) {
    ctx.buggify(Pick::harmless);
    if (ctx.buggify(Pick::skip) && ctx.config().fragile) ++skipped;
    if (skipped == 2) throw std::runtime_error("two ticks were skipped");
    on_start(ctx);
  }
  static void on_liveness_phase(Ctx& ctx) {
    if (ctx.buggify(Pick::skip)) throw std::runtime_error("a point fired after healing");
  }
};

namespace {

const Registry& registry() {
  using Config = Ticker::Config;
  static const Registry all = [] {
    Table<Config> table("ticker");
    table.field("period", &Config::period, "").varies();
    table.field("window", &Config::window, "").at_most(8).varies();
    table.field("limit", &Config::limit, "").at_most(9).varies_among("[0, 7, 10]");
    table.field("mode", &Config::mode, "").varies();
    table.field("fragile", &Config::fragile, "");
    Registry out = builtin_registry();
    out.add(make_protocol<Ticker>("ticker", "It counts.", table));
    return out;
  }();
  return all;
}

Scenario ticker(const std::string& members, const std::vector<std::string>& settings = {}) {
  return load_scenario(R"({"name": "t", "protocol": "ticker", "nodes": 3, )" + members + "}",
                       "t.json", registry(), settings);
}

TEST(VariedRuns, RangesFollowTheMarksAndTheScenario) {
  const struct {
    std::string config, setting, range, values;
  } rows[] = {
      {"", "/seed=1", "/config/period", R"(["50ms", "200ms", "800ms", "1.5s"])"},
      {R"("period": "10s")", "/seed=1", "/config/period", R"(["1s", "4s", "16s", "30s"])"},
      {"", "/config/period=1s", "/config/period", ""},
      {"", "/liveness/bound=1s", "/config/period", ""},
      {"", "/seed=1", "/config/window", "[1, 6, 8]"},
      {"", R"(/swarm/config={"/config/window": {"any": [2]}})", "/config/window", "[2]"},
      {"", R"(/swarm/without=["settings"])", "/config/window", ""},
      {"", "/seed=1", "/config/limit", "[7]"},
      {"", "/seed=1", "/config/mode", R"(["eager", "lazy"])"},
      {R"("mode": "lazy")", "/seed=1", "/config/mode", ""},
      {"", "/seed=1", "/config/fragile", ""},
      {"", "/seed=1", "/buggify", R"(["5%", "25%", "75%"])"},
      {"", "/buggify=0", "/buggify", ""},
      {"", "/duration=5s", "long run", ""},
      {R"("period": "10s", "fragile": true)", "/seed=1", "/nodes", "[4, 5]"},
      {R"("window": 2)", "/seed=1", "/nodes", ""},
      {"", "/protocol=raft", "/clients/sticky", "[false]"},
  };
  for (const auto& row : rows) {
    const Scenario scenario =
        ticker(R"("swarm": "default", "config": {)" + row.config + "}", {row.setting});
    const Value* any = scenario.tree.at_pointer("/swarm/config" + pointer_step(row.range) + "/any");
    EXPECT_EQ(any != nullptr ? write_value_inline(*any) : "", row.values)
        << row.range << " with " << row.setting;
  }
}

TEST(VariedRuns, ClientsThatAreNotStickyKeepAskingFollowers) {
  const auto fewest_requests = [](const std::string& sticky) {
    std::vector<int> requests(3);
    api::RunOptions options{.seed = 1};
    options.on_event = [&](const TraceEvent& event) {
      if (event.kind == EventKind::deliver && event.payload.name() == "Request")
        ++requests.at(event.node.value);
    };
    const std::string clients = R"("clients": {"count": 3, "operations": 60})";
    api::run(registry(), ticker(clients, {"/protocol=raft", "/clients/sticky=" + sticky}), options);
    return *std::min_element(requests.begin(), requests.end());
  };
  EXPECT_LT(fewest_requests("true"), 10);
  EXPECT_GE(fewest_requests("false"), 20);
}

TEST(VariedRuns, SizesHaveFairSharesAndFewRunsAreLong) {
  const Scenario scenario = ticker(R"("swarm": "default")", {"/protocol=raft"});
  std::map<uint32_t, int> sizes;
  int long_runs = 0, idle_runs = 0;
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const Scenario drawn = prepare_run(scenario, registry(), seed).scenario;
    ++sizes[drawn.group().plan.servers];
    long_runs += drawn.duration > scenario.duration && drawn.group().plan.operations > 1000 ? 1 : 0;
    idle_runs += drawn.tree.at_pointer("/clients/liveness_requests") != nullptr ? 1 : 0;
  }
  for (const uint32_t servers : {4, 5}) EXPECT_NEAR(sizes[servers], 75, 20);
  EXPECT_NEAR(long_runs, 5, 4);
  EXPECT_GT(idle_runs, 10);
}

TEST(VariedRuns, BadRangesAreRefused) {
  for (const std::string range :
       {R"("/nodes": {"any": [4], "chance": "120%"})", R"("a": {"any": [{"/swarm/config": {}}]})",
        R"("a": {"any": [{"nodes": 4}]})", R"("nodes": {"any": [4]})"}) {
    EXPECT_THROW(ticker(R"("swarm": {"config": {)" + range + "}}"), InputError) << range;
  }
}

TEST(Buggify, EachSeedEnablesItsOwnPointsUntilHealing) {
  const Scenario scenario = ticker(R"("buggify": "100%", "duration": "1.2s")");
  std::set<uint64_t> counts;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    RunResult result = prepare_run(scenario, registry(), seed).run();
    EXPECT_TRUE(result.violations.empty());
    counts.insert(result.faults["buggify"]);
    EXPECT_TRUE(
        prepare_run(ticker(R"("duration": "1.2s")"), registry(), seed).run().faults.empty());
  }
  EXPECT_EQ(counts, (std::set<uint64_t>{0, 6, 12}));  // two ticks on three nodes, for each point
}

TEST(Buggify, TheModelCheckerTakesBothPathsOnlyIfAsked) {
  for (const std::string rate : {"0", "1%"}) {
    const Scenario scenario = ticker(R"("config": {"fragile": true}, "explore": {"timeouts": 2})",
                                     {"/nodes=1", "/buggify=" + rate});
    EXPECT_EQ(api::explore(registry(), scenario).counterexamples.empty(), rate == "0");
  }
}

TEST(Buggify, BothShrinkersKeepOnlyTheNecessaryPoints) {
  Scenario failing;
  for (uint64_t seed = 1; seed <= 50; ++seed) {
    failing = ticker(R"("buggify": "100%", "config": {"fragile": true})",
                     {"/seed=" + std::to_string(seed)});
    RunResult result = prepare_run(failing, registry()).run();
    if (!result.violations.empty() && result.faults["buggify"] >= 6) break;
  }
  for (const uint64_t steps : {0, 10'000}) {
    ShrinkOptions options;
    options.max_replays = 300;
    options.max_steps = steps;
    const ShrinkOutcome shrunk = shrink(failing, registry(), options);
    const std::string text = write_value(shrunk.scenario);
    EXPECT_EQ(shrunk.scenario.find("buggify"), nullptr) << text;
    EXPECT_NE(text.find("skip#1 buggify"), text.npos) << text;
    EXPECT_EQ(text.find("harmless"), text.npos) << text;
    EXPECT_NE(shrunk.story.find("BUGGIFY point skip"), text.npos) << shrunk.story;
  }
}

}  // namespace
}  // namespace ordain::varied_runs
