// Clients without a disk crash permanently, which exposes a lock that only its owner can release.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/property.h>
#include <ordain/protocol.h>

#include <sstream>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::dying_clients_test {
namespace {

using api::Status;

// The runs in tests/released/0.14/quirks/clients_never_die depend on every step of this protocol.
BOOST_DEFINE_ENUM_CLASS(Mutant, no_expiry, stops)
BOOST_DEFINE_ENUM_CLASS(LockTimer, due)

struct LockConfig : Planted<Mutant> {
  uint64_t each = 0;
  uint32_t first_of_story = 0;
};
struct Lock {
  uint64_t number;
  bool releases;
};
BOOST_DESCRIBE_STRUCT(Lock, (), (number, releases))

struct Server {
  using Ctx = Context<Server>;
  using Config = LockConfig;
  using Messages = std::variant<Lock>;
  using Timer = LockTimer;

  NodeId owner;
  BOOST_DESCRIBE_CLASS(Server, (), (owner), (), ())

  Server(const Config& /*config*/, NodeId /*self*/) {}
  void on(const Lock& lock, NodeId client, Ctx& ctx) {
    if (lock.number > 8 && ctx.config().broken(Mutant::stops)) return;
    if (!lock.releases && !owner.valid()) {
      owner = client;
      if (!ctx.config().broken(Mutant::no_expiry)) ctx.set_timer(Timer::due, milliseconds(300));
    }
    if (lock.releases || owner == client) ctx.send(client, lock);
    if (lock.releases && owner == client) owner = kNoNode;
  }
  void on_timer(Timer /*timer*/, Ctx& /*ctx*/) { owner = kNoNode; }
};

struct Client {
  using Ctx = Context<Client>;
  using Config = LockConfig;
  using Messages = std::variant<Lock>;
  using Timer = LockTimer;

  uint64_t number = 0, last;
  std::optional<Lock> request;
  BOOST_DESCRIBE_CLASS(Client, (), (number, last, request), (), ())

  Client(const Config& config, NodeId self)
      : last(self.value < config.first_of_story ? config.each : 0) {}
  void on_start(Ctx& ctx) {
    if (!request && number < last) invoke(ctx);
  }
  void on_liveness_phase(Ctx& ctx) {
    if (ctx.self().value < ctx.config().first_of_story) last = number + 1;
    on_start(ctx);
  }
  void on_action(const ActionCall& /*call*/, Ctx& ctx) { invoke(ctx); }
  void invoke(Ctx& ctx) {
    request = Lock{++number, false};
    ctx.operation({.phase = OpPhase::invoke, .function = Function::call, .number = number});
    on_timer(Timer::due, ctx);
  }
  void on_timer(Timer /*timer*/, Ctx& ctx) const {
    if (!request) return;
    ctx.send(NodeId(0), *request);
    ctx.set_timer(Timer::due, milliseconds(100));
  }
  void on(const Lock& lock, NodeId /*from*/, Ctx& ctx) {
    if (!request || lock.number != number || lock.releases != request->releases) return;
    if (!std::exchange(request->releases, true)) return on_timer(Timer::due, ctx);
    request.reset();
    ctx.operation({.phase = OpPhase::ok, .function = Function::call, .number = number});
    finish_action(ctx);
    on_start(ctx);
  }
};

// It ignores on_heal(), and so would wait for a dead client.
struct Answered : Hears<Answered> {
  static constexpr PropertyText kText{"answered", "each operation ends", PropertyKind::eventually};

  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    open += record.op.phase == OpPhase::invoke ? 1 : -1;
  }
  std::string pending() const override { return open == 0 ? "" : "an operation is open"; }

  int64_t open = 0;
};

Protocol lock_protocol() {
  Protocol protocol = make_protocol<Server>("lock", "Clients take and release a lock.");
  add_clients<Client>(protocol, {"turns", "", nullptr}, [](const ClusterPlan& plan) {
    LockConfig config = plan.config_as<LockConfig>();
    config.each = plan.operations / plan.clients;
    config.first_of_story = plan.servers + plan.clients - plan.story_clients;
    return config;
  });
  add_completion_check(protocol);
  add_property<Answered>(protocol);
  add_action(protocol.actions, {.name = "lock",
                                .about = "takes and releases the lock",
                                .example = R"({"lock": true})",
                                .read = [](ActionReader& /*in*/) { return std::any(); }});
  add_mutant(protocol, Mutant::no_expiry, {"a lock never expires", "operations_complete"});
  add_mutant(protocol, Mutant::stops, {"the server stops answering", "operations_complete"});
  // A late request would take the lock for a client that has finished.
  protocol.tolerates.duplication = protocol.tolerates.reordering = false;
  protocol.tolerates.long_delays = false;
  return protocol;
}

constexpr const char* kSwarm = R"({"name": "s", "protocol": "lock", "nodes": 1, "swarm": "default",
  "clients": {"count": 3, "operations": 60}})";
constexpr const char* kStory = R"({"name": "s", "protocol": "lock", "nodes": 1, "liveness": true,
  "events": [{"lock": true, "client": "c1"}, {"wait": "50ms"},
    {"lock": true, "client": "c2"}]})";
constexpr const char* kCrash = R"({"name": "s", "protocol": "lock", "nodes": 1, "duration": "1s",
  "clients": {"count": 2, "operations": 1}, "faults": [{"at": "1us", "crash": ["c1", "c2"]}]})";
constexpr const char* kNoExpiry = R"(/mutants=["lock.no_expiry"])";

class DyingClients : public testing::Test {
 protected:
  DyingClients() { registry_.add(lock_protocol()); }

  Scenario load(const char* text, const std::vector<std::string>& settings = {}) const {
    return api::load_text(registry_, text, {settings});
  }
  api::FuzzOutcome fuzz(const std::vector<std::string>& settings) const {
    api::FuzzOptions options;
    options.campaign.runs = 100;
    options.campaign.until_failure = true;
    options.repros.shrink_replays = 20;
    options.repros.folder = folder_.path("failures");
    return api::fuzz(registry_, load(kSwarm, settings), options);
  }
  RunResult run(const Scenario& scenario) const { return api::run(registry_, scenario).result; }

  Registry registry_;
  test::TemporaryFolder folder_;
};

TEST_F(DyingClients, TheDefaultSwarmFindsALockThatNeverExpires) {
  const api::FuzzOutcome found = fuzz({kNoExpiry});
  ASSERT_EQ(found.status, Status::failed);
  const Scenario repro = api::load(registry_, found.failures.at(0).repro);
  EXPECT_EQ(api::replay(registry_, repro).status, Status::passed);
  const char* without = R"(/swarm={"base": "default", "without": ["client_crashes"]})";
  EXPECT_EQ(fuzz({kNoExpiry, without}).status, Status::passed);
}

TEST_F(DyingClients, ACorrectProtocolPasses) { EXPECT_EQ(fuzz({}).status, Status::passed); }

TEST_F(DyingClients, TheLastClientSurvives) {
  const char* deaths = R"(/faults=[{"every": "1ms", "crash": "any_client"}])";
  EXPECT_EQ(run(load(kCrash, {deaths})).core.size(), 2U);
}

TEST_F(DyingClients, NoResponseIsOwedToTheDead) {
  const RunResult result = run(load(kCrash, {"/clients/operations=2"}));
  EXPECT_EQ(result.core.size(), 1U);
  EXPECT_EQ(result.verdict, Verdict::pass) << result.undecided;
}

TEST_F(DyingClients, HealingEndsACrashThatHasADuration) {
  EXPECT_EQ(run(load(kCrash, {"/faults/0/for=1m"})).core.size(), 3U);
}

TEST_F(DyingClients, TheSearchOfAStoryPlacesADeath) {
  const auto search = [&](const std::vector<std::string>& settings) {
    return api::explore_story(registry_, load(kStory, settings), {.budget = {.faults = 1}});
  };
  EXPECT_EQ(search({}).status, Status::passed);
  const api::ExploreStoryOutcome found = search({kNoExpiry});
  ASSERT_EQ(found.status, Status::failed);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "c1 crashes, and never restarts",
                      found.failure.value_or(api::StoryFailure{}).faults.at(0));
}

TEST_F(DyingClients, AnOlderTokenAndReproKeepTheirRuns) {
  const std::string saved = test::source_dir() + "/tests/released/0.14/quirks/clients_never_die/";
  std::istringstream line(test::read_text(saved + "token.txt"));
  std::string token;
  std::string digest;
  line >> token >> digest;
  const Scenario swarm = api::load(registry_, saved + "swarm.json");
  EXPECT_EQ(run(api::with_seed(registry_, swarm, token)).digest.hex(), digest);
  const Scenario repro = api::load(registry_, saved + "repro.json");
  EXPECT_EQ(api::replay(registry_, repro, {.mode = api::ReplayMode::strict}).status,
            Status::passed);
}

}  // namespace
}  // namespace ordain::dying_clients_test
