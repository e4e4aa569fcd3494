#include "sim/explore/campaign/campaign.h"

#include <gtest/gtest.h>

#include <cstring>
#include <fstream>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/scenario/repro.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/unit/explore/rogue_protocol.h"

namespace ordain {
namespace {

using test::rogue_registry;
using test::rogue_scenario;
using test::rogue_seeds;
using test::TemporaryFolder;

CampaignScenario file(const std::string& name, const std::vector<std::string>& settings = {}) {
  const std::string path = test::source_dir() + "/scenarios/" + name;
  return {load_scenario(test::read_text(path), path, builtin_registry(), settings), path};
}

CampaignOptions options(const std::string& strategy, uint64_t runs, unsigned jobs = 1) {
  CampaignOptions out;
  out.strategy = strategy;
  out.runs = runs;
  out.workers.jobs = jobs;
  out.workers.time = seconds(2);
  return out;
}

// Everything of an outcome but how long it took.
std::string text_of(const CampaignOutcome& outcome) {
  std::string out;
  for (const ScenarioOutcome& each : outcome.scenarios) {
    out += std::to_string(each.runs) + " runs " + std::to_string(each.events) + " events " +
           std::to_string(each.verified) + " verified\n";
    for (const DistinctFailure& failure : each.failures) {
      RunSummary first = failure.first;
      out += failure.violation.reason + " " + std::to_string(failure.count) + "\n" +
             encode_summary(first) + "\n";
    }
    for (const auto& [name, runs] : each.probes) out += name + std::to_string(runs) + "\n";
  }
  return out;
}

const std::vector<std::string> kHaste{"/duration=1s", "/clients/operations=20"};

TEST(Campaign, ComesToTheSameWhateverTheNumberOfWorkers) {
  const std::vector<CampaignScenario> scenarios{file("mutants/raft/no_uptodate.json", kHaste),
                                                file("ping/corrupted.json")};
  for (const StrategyEntry& strategy : strategies()) {
    const std::string one =
        text_of(run_campaign(scenarios, builtin_registry(), options(strategy.name, 24, 1)));
    EXPECT_EQ(one,
              text_of(run_campaign(scenarios, builtin_registry(), options(strategy.name, 24, 3))))
        << strategy.name;
  }
}

TEST(Campaign, CountsAnExpectedViolationAndDemandsThatItOccurs) {
  const auto found =
      run_campaign({file("ping/corrupted.json")}, builtin_registry(), options("random", 20));
  ASSERT_EQ(found.scenarios[0].failures.size(), 1u);
  EXPECT_TRUE(found.scenarios[0].failures[0].expected);
  EXPECT_TRUE(found.scenarios[0].as_expected);
  const auto missed = run_campaign({file("ping/corrupted.json", {"/network/corrupt=0%"})},
                                   builtin_registry(), options("random", 20));
  EXPECT_TRUE(missed.scenarios[0].failures.empty());
  EXPECT_FALSE(missed.scenarios[0].as_expected) << "nothing was violated, against expectation";
}

TEST(Campaign, VerifiesEveryFailingRunAndOneInAHundredOthers) {
  const auto failing =
      run_campaign({file("ping/corrupted.json")}, builtin_registry(), options("random", 20));
  EXPECT_EQ(failing.scenarios[0].verified, failing.scenarios[0].failures[0].count);
  const auto passing =
      run_campaign({file("ping/happy.json")}, builtin_registry(), options("portfolio", 250));
  EXPECT_EQ(passing.scenarios[0].verified, 2u);
}

// A run of any strategy is replayed from the saved scenario, in which only overrides are left of
// it.
TEST(Campaign, SavesRunsThatReplayWithoutTheStrategy) {
  for (const StrategyEntry& strategy : strategies()) {
    CampaignOptions until = options(strategy.name, 200);
    until.until_failure = true;
    const CampaignScenario scenario = file("mutants/raft/no_uptodate.json");
    const auto outcome = run_campaign({scenario}, builtin_registry(), until);
    ASSERT_EQ(outcome.scenarios[0].failures.size(), 1u) << strategy.name;
    const RunSummary& first = outcome.scenarios[0].failures[0].first;
    EXPECT_TRUE(first.verified) << strategy.name << " " << first.divergence;
    const Value tree = make_campaign_repro(scenario.scenario, builtin_registry(), first);
    const Scenario saved = load_scenario(write_scenario(tree), "saved.json", builtin_registry());
    EXPECT_EQ(saved.overrides.size(), first.answered.size()) << strategy.name;
    const RunResult again = run(make_run_spec(saved, builtin_registry()), saved.seed);
    EXPECT_EQ(again.digest.hex(), read_repro(saved).digest) << strategy.name;
    const std::string name = strategy.name;
    const bool delays = name == "pct" || name == "pctcp" || name == "pos" || name == "delay";
    EXPECT_TRUE(!delays || !first.answered.empty()) << name << " answers nothing";
  }
}

TEST(Campaign, GoesOnWhereItWasInterruptedAsIfItHadNotBeen) {
  TemporaryFolder folder;
  const std::vector<CampaignScenario> scenarios{file("mutants/raft/no_uptodate.json", kHaste),
                                                file("ping/corrupted.json")};
  const std::string whole =
      text_of(run_campaign(scenarios, builtin_registry(), options("portfolio", 60)));
  CampaignOptions partly = options("portfolio", 60);
  partly.resume = folder.path("campaign");
  uint64_t progress = 0;
  partly.progress = [&](const CampaignProgress& at) { progress = at.runs; };
  partly.stop = [&] { return progress >= 25; };
  const auto first = run_campaign(scenarios, builtin_registry(), partly);
  EXPECT_TRUE(first.interrupted);
  EXPECT_LT(first.scenarios[0].runs + first.scenarios[1].runs, 120u);
  partly.stop = {};
  EXPECT_EQ(text_of(run_campaign(scenarios, builtin_registry(), partly)), whole);
  // A record that was cut off is done again.
  const std::string bytes = test::read_text(partly.resume);
  std::ofstream(partly.resume, std::ios::binary) << bytes.substr(0, bytes.size() - 9);
  EXPECT_EQ(text_of(run_campaign(scenarios, builtin_registry(), partly)), whole);
  partly.strategy = "random";
  EXPECT_THROW(run_campaign(scenarios, builtin_registry(), partly), InputError);
}

TEST(Campaign, StopsAScenarioAtItsFirstFailureWhenAsked) {
  CampaignOptions until = options("random", 200);
  until.until_failure = true;
  const auto outcome = run_campaign({file("ping/corrupted.json"), file("ping/happy.json")},
                                    builtin_registry(), until);
  EXPECT_EQ(outcome.scenarios[0].failures[0].first.index() + 1, outcome.scenarios[0].runs);
  EXPECT_EQ(outcome.scenarios[1].runs, 200u);
}

// The second run never ends, and neither does its batch.
TEST(Campaign, AnnouncesAProgramsFailureBeforeItsBatchEnds) {
  Protocol protocol = *rogue_registry().find(rogue_scenario("hang").protocol);
  protocol.runs_programs = true;
  Registry registry;
  registry.add(protocol);
  CampaignOptions few = options("random", 4);
  few.workers.time = seconds(1000);
  while (rogue_seeds("hang", few.first_seed, 2) != std::vector{few.first_seed + 1})
    ++few.first_seed;
  const RunWatch crash{.on_end = [](const RunResult&) { std::_Exit(1); }};
  few.first_run = &crash;
  CampaignProgress progress;
  std::vector<uint64_t> seeds;
  few.progress = [&](const CampaignProgress& at) {
    if (progress.runs == 0) progress = at;
  };
  few.on_failure = [&](size_t, const DistinctFailure& failure) {
    if (progress.runs == 0) seeds.push_back(failure.first.seed());
  };
  few.stop = [&] { return progress.runs > 0; };
  run_campaign({{rogue_scenario("hang"), "rogue.json"}}, registry, few);
  EXPECT_EQ(progress.runs, 1u);
  EXPECT_EQ(progress.failures, 0u);  // the loss of a worker leaves a program's run undecided
  EXPECT_EQ(seeds, std::vector{few.first_seed});
}

struct Deed {
  const char* does;
  const char* property;
};

// Each seed with which the process is lost is counted, and all others still run.
TEST(Campaign, SurvivesWhatAProtocolDoesToItsProcess) {
  const std::vector<uint64_t> seeds = rogue_seeds("hang", 1, 12);
  ASSERT_FALSE(seeds.empty());
  ASSERT_LT(seeds.size(), 12u);
  for (const Deed& deed :
       {Deed{"hang", "no_hang"}, Deed{"allocate", "no_exhaustion"}, Deed{"crash", "no_crash"},
        Deed{"leave", "no_crash"}, Deed{"throw_number", "no_exception"},
        Deed{"throw_error", "no_exception"}}) {
    CampaignOptions few = options("random", 12, 2);
    // Only what hangs meets its limit: a sanitizer takes its time to report a crash.
    const char* limit = std::string(deed.does) == "hang" ? "40ms" : "20s";
    few.workers.time = seconds(20);
    few.workers.memory = uint64_t{200} << 20;
    const auto outcome =
        run_campaign({{rogue_scenario(deed.does, limit), "rogue.json"}}, rogue_registry(), few);
    const ScenarioOutcome& rogue = outcome.scenarios[0];
    EXPECT_EQ(rogue.runs, 12u) << deed.does;
    ASSERT_EQ(rogue.failures.size(), 1u) << deed.does;
    EXPECT_EQ(rogue.failures[0].violation.property, deed.property) << deed.does;
    EXPECT_EQ(rogue.failures[0].first.seed(), seeds.front()) << deed.does;
    EXPECT_EQ(rogue.failures[0].count, seeds.size()) << deed.does;
    EXPECT_FALSE(rogue.as_expected);
  }
}

// Stopped while one run hangs, it still tells what the others have found beyond it.
TEST(Campaign, CountsWhatWasDoneBeyondARunThatHadNoTimeToEnd) {
  uint64_t first = 1;
  const auto hang = [&](uint64_t i) { return rogue_seeds("hang", first + i, 1).size() == 1; };
  while (hang(0) || !hang(1) || hang(2) || hang(3) || hang(4)) ++first;
  CampaignOptions few = options("random", 16, 2);
  few.workers.time = seconds(1000);
  few.first_seed = first;
  uint64_t done = 0;
  few.progress = [&](const CampaignProgress& at) { done = at.runs; };
  few.stop = [&] { return done >= 4; };
  const auto outcome =
      run_campaign({{rogue_scenario("hang", "1000s"), "rogue.json"}}, rogue_registry(), few);
  EXPECT_GE(outcome.scenarios[0].runs, 4u);
}

// A disk that is full ends the campaign, which says so, with what there is.
TEST(Campaign, EndsWhereItCanRememberNoMore) {
  CampaignOptions full = options("random", 20);
  full.resume = "/dev/full";
  EXPECT_THROW(run_campaign({file("ping/happy.json")}, builtin_registry(), full), InputError);
}

// What a strategy had answered is known even of a run that took its process with it.
TEST(Campaign, SavesTheAnswersOfALostRun) {
  CampaignOptions some = options("pos", 12);
  const Scenario scenario = rogue_scenario("lose_process");
  const auto outcome = run_campaign({{scenario, "rogue.json"}}, rogue_registry(), some);
  ASSERT_EQ(outcome.scenarios[0].failures.size(), 1u);
  const RunSummary& first = outcome.scenarios[0].failures[0].first;
  EXPECT_TRUE(is_lost(first));
  EXPECT_FALSE(first.answered.empty());
  const Value tree = make_campaign_repro(scenario, rogue_registry(), first);
  EXPECT_EQ(read_repro(load_scenario(write_scenario(tree), "saved", rogue_registry())).property,
            "no_crash");
  EXPECT_EQ(load_scenario(write_scenario(tree), "saved", rogue_registry()).overrides,
            first.answered);
}

TEST(Campaign, ReportsSeedsWhoseRunsDiffer) {
  Scenario scenario = rogue_scenario("differ");
  scenario.group().properties = {"never_acts"};  // so that these runs fail, and are verified
  const auto outcome =
      run_campaign({{scenario, "rogue.json"}}, rogue_registry(), options("random", 12));
  ASSERT_EQ(outcome.scenarios[0].nondeterministic.size(), rogue_seeds("differ", 1, 12).size());
  EXPECT_NE(outcome.scenarios[0].nondeterministic[0].second.find("heard"), std::string::npos)
      << outcome.scenarios[0].nondeterministic[0].second;
}

TEST(Campaign, BlocksAndBatchesEndAtFixedRuns) {
  const std::vector<std::pair<uint64_t, uint64_t>> batches{
      {0, 16},      {16, 48},     {47, 48},     {48, 128},    {127, 128},   {128, 144},
      {1023, 1024}, {1024, 1040}, {1264, 1520}, {1520, 2048}, {2047, 2048}, {2048, 2064}};
  for (const auto& [run, end] : batches) EXPECT_EQ(batch_end(run), end) << run;
  uint64_t number = 0;
  for (Block block = block_of(0); block.first < 10'000; block = block_of(block.end)) {
    EXPECT_EQ(block.number, number++);
    EXPECT_EQ(block_of(block.end - 1).number, block.number);
    EXPECT_EQ(batch_end(block.end - 1), block.end);
  }
}

// Run apart in any number of parts, in any order, some of them in two goes, a campaign comes to
// what it comes to at once.
TEST(Campaign, ItsShardsComeToWhatItComesToAtOnce) {
  const std::vector<CampaignScenario> scenarios{file("mutants/raft/no_uptodate.json", kHaste),
                                                file("ping/corrupted.json")};
  for (const bool until_failure : {false, true}) {
    CampaignOptions all = options("portfolio", 300);
    all.until_failure = until_failure;
    const std::string whole = text_of(run_campaign(scenarios, builtin_registry(), all));
    for (uint32_t of : test::sample<std::vector<uint32_t>>({2}, {1, 2, 5})) {
      TemporaryFolder folder;
      std::vector<std::string> files;
      for (uint32_t number = of; number-- > 0;) {
        CampaignOptions part = all;
        part.shard = {number, of};
        part.report = folder.path(std::to_string(number));
        files.push_back(part.report);
        uint64_t done = 0;
        part.progress = [&](const CampaignProgress& at) { done = at.runs; };
        part.stop = [&] { return number == 0 && done > 140; };
        run_campaign(scenarios, builtin_registry(), part);
        part.stop = {};
        run_campaign(scenarios, builtin_registry(), part);
      }
      EXPECT_EQ(text_of(merge_shards(files, builtin_registry()).outcome), whole) << of;
    }
  }
}

TEST(Campaign, TranslatesTheNamesInOlderRecords) {
  RunSummary old;
  old.probes = {{"acted", 2}, {"\tServer\tPing", 7}};
  old.evidence.faults = {{"loss", 1}, {"damage:*.wal", 0}};
  std::string bytes = encode_summary(old);
  bytes.resize(bytes.rfind("limits") - 4 * sizeof(uint64_t));  // release 0.9 wrote no more
  // The second round reads the current format.
  for (int round = 0; round < 2; ++round) {
    const RunSummary read = decode_summary(bytes);
    using Counts = std::map<std::string, uint64_t>;
    EXPECT_EQ(read.probes, (Counts{{"acted", 2}}));
    EXPECT_EQ(read.evidence.faults, (Counts{{"loss", 1}}));
    EXPECT_EQ(read.evidence.faults_without_effect(), std::vector<std::string>{"damage:*.wal"});
    EXPECT_EQ(read.evidence.damage, (Counts{{"*.wal", 0}}));
    EXPECT_EQ(read.evidence.unhandled, (UnhandledMessages{{{"Server", "Ping"}, 1}}));
    bytes = encode_summary(read);
  }
}

TEST(Campaign, TranslatesKnownFailuresAndAMissingModel) {
  RunSummary old;
  old.evidence.runs = 1;
  old.probes = {{R"(known failure "a\"b")", 3}, {"checked without a model", 1}};
  std::string bytes = encode_summary(old);
  EXPECT_EQ(decode_summary(bytes).probes, old.probes);  // in a new record, they are a program's own
  // Release 0.10 wrote no more.
  bytes.resize(bytes.size() - 29 * sizeof(uint64_t) - std::strlen("none"));
  const RunSummary read = decode_summary(encode_summary(decode_summary(bytes)));
  EXPECT_TRUE(read.probes.empty());
  EXPECT_EQ(read.evidence.known_failures, (std::map<std::string, uint64_t>{{"a\"b", 1}}));
  EXPECT_EQ(read.evidence.runs_without_model, 1u);
  EXPECT_EQ(read.evidence.runs_with_messages, 1u);
}

}  // namespace
}  // namespace ordain
