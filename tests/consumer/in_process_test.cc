// Tests that run the protocol in their own process, with GoogleTest's main().
#include <ordain/gtest.h>
#include <ordain/kv.h>

#include <fstream>
#include <sstream>

#include "visits.h"

#ifndef VISITS_PROGRAM  // CMake defines it
#define VISITS_PROGRAM "build/visits"
#endif

namespace {

using ordain::gtest::Simulation;

const ordain::gtest::SimulationOptions kWithMutant{.settings = {R"(/mutants=["visits.forgets"])"},
                                                   .program = "visits"};

void expect_failure(const testing::AssertionResult& result, const std::vector<std::string>& parts) {
  EXPECT_FALSE(result);
  const std::string message = result.message();
  for (const std::string& part : parts) {
    EXPECT_NE(message.find(part), std::string::npos) << part << " is not in:\n" << message;
  }
}

TEST(InProcess, ARunGivesItsViolationAndDigest) {
  const Simulation simulation(visits::register_protocol, "forgets.json");
  const auto run = simulation.run(1);
  EXPECT_TRUE(run.passed());  // the scenario expects the violation
  EXPECT_TRUE(run.violates("counted_once"));
  ASSERT_NE(run.violation(), nullptr);
  EXPECT_EQ(run.names.node(run.violation()->node), "n2");
  EXPECT_EQ(run.digest(), simulation.run().digest());
  EXPECT_NE(run.digest(), simulation.run(2).digest());
  expect_failure(run.violates("other"), {"expected a violation of other"});
  expect_failure(run.has_no_violation(), {"counted_once", "n2 crashes", "has its visit",
                                          "PROGRAM run forgets.json --seed 1", "run(1)"});
  expect_failure(simulation.run_seeds(1, 2).has_no_violation(), {"counted_once"});
}

TEST(InProcess, ARangeStopsAtItsFirstFailure) {
  EXPECT_TRUE(Simulation(visits::register_protocol, "crashes.json").run_seeds(1, 5).passed());
  const Simulation broken(visits::register_protocol, "crashes.json", kWithMutant);
  const auto seeds = broken.run_seeds(1, 100);
  ASSERT_EQ(seeds.failures.size(), 1U);
  const std::string seed = std::to_string(seeds.failures[0].result.seed);
  expect_failure(seeds.passed(),
                 {"counted_once", "visits run crashes.json --set", "--seed " + seed});
  EXPECT_THROW(broken.run_seeds(2, 1), ordain::InputError);
}

TEST(InProcess, AnUndecidedRunDoesNotPass) {
  const auto run =
      Simulation(visits::register_protocol, "crashes.json", {{"/limits/events=10"}}).run();
  expect_failure(run.passed(), {"UNDECIDED"});
  expect_failure(run.has_no_violation(), {"UNDECIDED"});
}

TEST(InProcess, FuzzingSavesAReproThatReplays) {
  ordain::api::FuzzOptions options;
  options.campaign.until_failure = true;
  options.repros.folder = testing::TempDir() + "visits_in_process";
  options.repros.shrink_replays = 50;
  const auto found =
      Simulation(visits::register_protocol, "crashes.json", kWithMutant).fuzz(options);
  expect_failure(found.passed(), {"counted_once", "crashes", "visits replay "});
  ASSERT_EQ(found.failures.size(), 1U);

  const std::string& repro = found.failures[0].repro;
  const auto again = Simulation(visits::register_protocol, repro).replay();
  EXPECT_TRUE(again.passed());
  expect_failure(again.has_no_violation(), {"The saved run recurs", "counted_once"});
  const auto fixed = Simulation(visits::register_protocol, repro, {{"/mutants=[]"}}).replay();
  EXPECT_TRUE(fixed.has_no_violation());
  expect_failure(fixed.passed(), {"does not recur"});
}

TEST(InProcess, ExplorationGivesACounterexample) {
  const auto all = Simulation(visits::register_protocol, "crashes.json", kWithMutant).explore();
  ASSERT_EQ(all.counterexamples.size(), 1U);
  expect_failure(all.passed(), {"counted_once", "has its visit", "visits explore crashes.json"});
}

TEST(InProcess, AHistoryIsChecked) {
  ordain::api::CheckRequest request = ordain::api::load_history("recorded.edn");
  EXPECT_TRUE(ordain::gtest::check_history(request).passed());
  request.text += "{:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :read :value 2}\n";
  const auto stale = ordain::gtest::check_history(request);
  EXPECT_TRUE(stale.violates("linearizable"));
  expect_failure(stale.passed(), {"linearizable", "ordain check recorded.edn"});
}

// One server without a disk, which never crashes in these tests.
BOOST_DEFINE_ENUM_CLASS(Mutant, unused, drops_writes)
int requests_handled = 0;

struct Single {
  using Ctx = ordain::Context<Single>;
  struct Config : ordain::Planted<Mutant> {};
  using Messages = std::variant<ordain::kv::Request>;

  Single(const Config& /*config*/, ordain::NodeId /*self*/) {}
  void on(const ordain::kv::Request& request, ordain::NodeId from, Ctx& ctx) {
    ++requests_handled;
    const ordain::kv::Command command = request.command.stamped(ctx.now());
    ctx.send(from, ordain::kv::Reply{command.sequence, store.apply(command), {}});
    if (ctx.config().broken(Mutant::drops_writes)) store = {};
  }

  ordain::kv::Store store;
  BOOST_DESCRIBE_CLASS(Single, (), (store), (), ())
};

void register_single(ordain::Registry& registry) {
  ordain::Protocol protocol = ordain::make_protocol<Single>("single", "One server.");
  ordain::kv::add_clients(protocol, ordain::kv::Workloads::all);
  ordain::add_mutant(protocol, Mutant::unused, {.about = "nothing", .violates = "linearizable"});
  ordain::add_mutant(protocol, Mutant::drops_writes,
                     {.about = "the server keeps nothing", .violates = "linearizable"});
  registry.add(std::move(protocol));
}

TEST(InProcess, AKeyValueProtocolRunsHereAndGivesItsHistory) {
  const auto run = Simulation(register_single, "single.json").run();
  EXPECT_TRUE(run.passed());
  // After healing, each of the two clients adds a write and a read to the workload's 30.
  EXPECT_EQ(run.result.history.size(), 2 * 34U);
  EXPECT_EQ(requests_handled, 34);
  const auto with = [](const std::string& setting) {
    return Simulation(register_single, "single.json", {{setting}}).run();
  };
  EXPECT_TRUE(with("/clients/workload=lock").passed());
  EXPECT_TRUE(with(R"(/mutants=["single.unused"])").passed());
  EXPECT_TRUE(with(R"(/mutants=["single.drops_writes"])").violates("linearizable"));
}

TEST(Program, ACampaignOfAnotherBuildIsRefused) {
  const std::string file = testing::TempDir() + "visits.resume";
  std::remove(file.c_str());
  const std::string command = ordain::shell_word(VISITS_PROGRAM) +
                              " fuzz crashes.json -q --runs 2 --resume " + ordain::shell_word(file);
  ordain::api::FuzzOptions options;
  options.campaign.runs = 2;
  options.campaign.resume = file;
  const Simulation simulation(visits::register_protocol, "crashes.json");
  EXPECT_EQ(simulation.fuzz(options).campaign.resumed_runs, 0U);
  EXPECT_EQ(simulation.fuzz(options).campaign.resumed_runs, 2U);
  EXPECT_EQ(std::system((command + " 2>&1 | grep -q 'the program has changed'").c_str()), 0);
}

// The explorer's simulator lacks this protocol, so the file holds a recording of the run.
TEST(Program, APageHoldsARecording) {
  const std::string file = testing::TempDir() + "visits_run.html";
  const std::string log = file + ".log";
  const std::string command = ordain::shell_word(VISITS_PROGRAM) + " run forgets.json --trace " +
                              ordain::shell_word(file) + " >" + ordain::shell_word(log) + " 2>&1";
  const int status = std::system(command.c_str());
  const auto contents = [](const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    return text.str();
  };
  if (contents(log).find("has not been built") != std::string::npos) GTEST_SKIP() << contents(log);
  ASSERT_EQ(status, 0) << contents(log);
  EXPECT_NE(contents(file).find("id=\"ordain-recording\""), std::string::npos);
  EXPECT_NE(contents(file).find("\"property\":\"counted_once\""), std::string::npos);
}

}  // namespace
