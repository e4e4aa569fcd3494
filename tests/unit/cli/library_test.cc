#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/protocol.h>

#include "tests/support/process.h"
#include "tests/support/scenarios.h"

namespace ordain::api {
namespace {

struct Hello {};
struct Stray {};
BOOST_DESCRIBE_STRUCT(Hello, (), ())
BOOST_DESCRIBE_STRUCT(Stray, (), ())

// Sends a message that is not among its Messages.
struct Careless {
  struct Config {};
  using Ctx = Context<Careless>;
  using Messages = std::variant<Hello>;

  Careless(const Config&, NodeId) {}
  void on_start(Ctx& ctx) { ctx.broadcast(Stray{}); }
  void on(const Hello&, NodeId, Ctx&) {}
  BOOST_DESCRIBE_CLASS(Careless, (), (), (), ())
};

std::string all_of(const std::vector<Problem>& warnings) {
  std::string out;
  for (const Problem& warning : warnings) out += warning.message + "\n";
  return out;
}

TEST(Library, EveryWayToRunReportsUnhandledMessages) {
  Registry registry;
  registry.add(make_protocol<Careless>("careless", "It has an unlisted message."));
  const Scenario scenario =
      load_text(registry, R"({"name": "a", "protocol": "careless", "nodes": 2})");
  EXPECT_EQ(all_of(run(registry, scenario).warnings),
            "Careless received 2 Stray messages that no handler took\n");
  EXPECT_EQ(all_of(run_seeds(registry, scenario, {1, 3}).warnings),
            "Careless received Stray messages that no handler took, in 3 runs\n");
  const test::TemporaryFolder folder;
  FuzzOptions options;
  options.campaign.runs = 3;
  options.repros.folder = folder.path("found");
  const FuzzOutcome fuzzed = fuzz(registry, scenario, options);
  EXPECT_EQ(all_of(fuzzed.warnings),
            "Careless received Stray messages that no handler took, in 3 runs\n");
  EXPECT_TRUE(fuzzed.campaign.scenarios[0].probes.empty());
}

TEST(Library, ALaterCallMayReplaceAFileThatAnEarlierOneRead) {
  const Registry& registry = builtin_registry();
  const test::TemporaryFolder folder;
  const std::string path = folder.path("repro.json");
  const Scenario scenario = load(registry, test::scenario_path("ping/lossy"));
  for (const uint64_t seed : {1, 2}) {
    const RunOutcome saved = run(registry, scenario, {.seed = seed});
    save_repro(registry, saved, path);
    const ReplayOutcome again = replay(registry, load(registry, path));
    EXPECT_EQ(again.status, Status::passed);
    EXPECT_EQ(again.run.digest(), saved.digest());
  }
}

TEST(Library, AWarningGoesToTheCallersReceiverOrElseToTheHandler) {
  const char* ambiguous = R"({"name": "a", "protocol": "ping", "nodes": 2,
                              "faults": [{"drop": 1, "message": "Ping"}]})";
  std::string handled, received;
  set_warning_handler([&](const std::string& text) { handled += text; });
  load_text(builtin_registry(), ambiguous,
            {.warn = [&](const Warning& warning) { received += warning.text; }});
  EXPECT_NE(received.find("could mean one message or all"), std::string::npos);
  EXPECT_EQ(handled, "");
  load_text(builtin_registry(), ambiguous);
  EXPECT_EQ(handled, received);
  set_warning_handler(nullptr);
}

TEST(Library, AStopGivesThePartialResultOfManyRunsAndThrowsInOne) {
  const Registry& registry = builtin_registry();
  const Scenario scenario = load(registry, test::scenario_path("ping/lossy"));
  uint64_t done = 0;
  const Control control{[&] { return done == 2; }, [&](const Progress& now) { done = now.done; }};
  const SeedsOutcome seeds = run_seeds(registry, scenario, {5, 100}, {.control = control});
  EXPECT_EQ(seeds.status, Status::interrupted);
  EXPECT_EQ(seeds.seeds.last, 6U);
  EXPECT_THROW(run(registry, scenario, {.control = control}), Interrupted);
}

TEST(Library, ARunsHistoryGoesToTheChecker) {
  const Registry& registry = builtin_registry();
  const RunOutcome outcome =
      run(registry, load(registry, test::scenario_path("raft/leader_crash")));
  CheckRequest request;
  request.text = history_text(registry, outcome);
  const Judgement judgement = check(request);
  EXPECT_EQ(judgement.answer, Answer::Holds);
  EXPECT_GT(judgement.completed, 50U);
}

}  // namespace
}  // namespace ordain::api
