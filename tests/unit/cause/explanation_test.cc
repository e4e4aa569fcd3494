// What a counterexample says about states, mutants, triggers and a cluster without progress.
#include <gtest/gtest.h>
#include <ordain/api.h>

#include <filesystem>
#include <map>
#include <regex>
#include <set>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/step_fields.h"
#include "tests/support/paths.h"
#include "tools/cli/reports/counterexample_text.h"

namespace ordain {
namespace {

std::string mutants_folder() { return test::source_dir() + "/scenarios/mutants/"; }

api::RunOutcome explained_run(const std::string& name) {
  const Registry& registry = builtin_registry();
  return api::run(registry, api::load(registry, mutants_folder() + name + ".json"),
                  {.keep_trace = true, .number_steps = true});
}

std::vector<std::string> sampled_mutants(std::vector<std::string> few) {
  if (!test::is_thorough()) return few;
  std::set<std::string> all;
  for (const auto& file : std::filesystem::recursive_directory_iterator(mutants_folder())) {
    if (file.path().extension() != ".json") continue;
    all.insert(file.path().parent_path().filename() / file.path().stem());
  }
  return {all.begin(), all.end()};
}

std::string text_of_kind(const std::vector<StepReport>& reports, const std::string& kind) {
  std::string out;
  for (const StepReport& report : reports) out += report.kind == kind ? report.text : "";
  return out;
}

NodeSnapshot snapshot_of_json(const std::string& node, const std::string& state,
                              const std::string& initial = "{}") {
  return {node, ValueTree::parse(state), ValueTree::parse(initial)};
}

TEST(StateExcerpts, ASmallStateIsWholeAndALargeOnePrefersDifferences) {
  const std::string start = R"({"epoch":0,"clock":0,"owner":"none","done":false})";
  const auto server = [&](const std::string& name, const std::string& owner) {
    const std::string self = R"({"me":")" + name + "\",";
    return snapshot_of_json(name,
                            self + R"("epoch":0,"clock":7,"owner":)" + owner + R"(,"done":false})",
                            self + start.substr(1));
  };
  const std::vector<NodeSnapshot> nodes{server("n1", "5"), server("n2", "6"),
                                        snapshot_of_json("c1", R"({"sent":1})", R"({"sent":1})")};
  using Texts = std::vector<std::string>;
  EXPECT_EQ(state_excerpts(nodes, 100, 10),
            (Texts{"epoch=0 clock=7 owner=5 done=false", "epoch=0 clock=7 owner=6 done=false",
                   "sent=1"}));
  EXPECT_EQ(state_excerpts(nodes, 30, 30), (Texts{"clock=7 owner=5", "clock=7 owner=6", "sent=1"}));
  EXPECT_EQ(state_excerpts(nodes, 10, 10), (Texts{"owner=5", "owner=6", "sent=1"}));
}

TEST(ShortNumbers, KeepWhatAReaderCompares) {
  const std::string a = "1700000000000000001", b = "1700000000000000002";
  const std::vector<NodeSnapshot> nodes{snapshot_of_json("n1", "{\"stamp\":" + a + "}"),
                                        snapshot_of_json("n2", "{\"stamp\":" + b + "}")};
  EXPECT_EQ(key_changes(shown_changes(nodes[0].state.root(), nodes[1].state.root(), 100), 100),
            "stamp: " + a + " -> " + b);
  EXPECT_EQ(state_excerpts(nodes, 100, 100),
            (std::vector<std::string>{"stamp=" + a, "stamp=" + b}));
}

TEST(MutantSteps, ShowTheWrongValueAndTheCorrectOne) {
  const NumberedSteps steps = explained_run("raft/term_regress_snapshot").steps;
  const std::string text = cli::steps_text(steps, {});
  std::smatch terms;
  const std::regex rows(R"(\d!.*InstallSnapshot[^!]* mutant  current_term: \d+ -> (\d+))"
                        R"([^!]* correct  current_term stays (\d+))");
  ASSERT_TRUE(std::regex_search(text, terms, rows)) << text;
  EXPECT_LT(std::stoi(terms[1]), std::stoi(terms[2]));
}

// The rule: however few steps are shown, a restart comes with the crash before it.
TEST(Prerequisites, NoRestartIsShownWithoutItsCrash) {
  uint64_t restarts = 0;
  for (const std::string& name :
       sampled_mutants({"raft/vote_volatile", "two_phase_commit/commit_not_forced"})) {
    const api::RunOutcome run = explained_run(name);
    std::map<NodeId, uint64_t> last_crash;
    std::map<uint64_t, uint64_t> crash_of;  // by the restart's event
    for (const TraceEvent& event : run.result.trace) {
      if (event.kind == EventKind::crash) last_crash[event.node] = event.number;
      if (event.kind == EventKind::start && event.a > 0)
        crash_of[event.number] = last_crash.at(event.node);
    }
    for (size_t most = 0; most <= 40; ++most) {
      std::set<uint64_t> shown;
      for (const NumberedStep& step :
           run.steps.only(most_relevant(run.steps.ratings(), most)).steps)
        shown.insert(step.event);
      for (const auto& [restart, crash] : crash_of) {
        restarts += shown.count(restart);
        EXPECT_TRUE(!shown.contains(restart) || shown.contains(crash)) << name << " " << restart;
      }
    }
  }
  EXPECT_GT(restarts, 0U);
}

// Recounts the deliveries in the second half of the liveness phase, and the servers that are down.
TEST(Standstill, AgreesWithTheTrace) {
  uint64_t exchanges = 0, down = 0;
  for (const std::string& name : sampled_mutants({"raft/fixed_timeout", "paxos/no_backoff"})) {
    SCOPED_TRACE(name);
    const api::RunOutcome run = explained_run(name);
    if (!run.steps.liveness) continue;
    int64_t middle = INT64_MAX;
    std::map<std::string, uint64_t> deliveries;
    for (const TraceEvent& event : run.result.trace) {
      if (event.kind == EventKind::phase && event.a == 1)
        middle = (event.time.ns + run.steps.violation.time.ns) / 2;
      if (event.kind == EventKind::deliver && event.time.ns >= middle && event.node != event.peer)
        ++deliveries[std::string(event.payload.name())];
    }
    const std::string repeats = text_of_kind(run.steps.standstill, "repeats");
    const std::regex exchange(R"((\w+) from [^;(]* to [^;(]*\((\d+) times\))");
    for (std::sregex_iterator at(repeats.begin(), repeats.end(), exchange), end; at != end; ++at) {
      EXPECT_EQ(std::to_string(deliveries[(*at)[1]]), (*at)[2].str()) << repeats;
      ++exchanges;
    }
    const std::string stopped = text_of_kind(run.steps.standstill, "down");
    for (const NodeId server : run.names.groups().servers()) {
      if (std::count(run.result.core.begin(), run.result.core.end(), server) > 0) continue;
      EXPECT_NE(stopped.find(run.names.node(server)), std::string::npos) << stopped;
      ++down;
    }
  }
  EXPECT_GT(exchanges, 0U);
  EXPECT_GT(down, 0U);
}

TEST(Counterexample, HasOneRowForALieToSeveralServers) {
  const std::string text = cli::steps_text(explained_run("pbft/unchecked_certificate").steps, {});
  const size_t first = text.find("n4 lies to n1, n2 in ViewChange");
  ASSERT_NE(first, text.npos) << text;
  EXPECT_EQ(text.rfind(" lies to "), first + 2) << text;
  EXPECT_NE(text.find("lie  as in step 122"), text.npos) << text;
}

TEST(Counterexample, HasTheOtherVotesOfAQuorum) {
  const std::string text = cli::steps_text(explained_run("pbft/unchecked_new_view").steps, {});
  for (const char* voter : {"n3", "n4"})
    EXPECT_NE(text.find(std::string("n1 receives Commit from ") + voter), text.npos) << text;
}

TEST(Counterexample, MarksAnOmittedFaultWithoutANumber) {
  NumberedSteps steps = explained_run("pbft/small_prepare_quorum").steps;
  std::vector<bool> numbered;
  numbered.reserve(steps.steps.size());
  for (const NumberedStep& step : steps.steps) numbered.push_back(step.numbered);
  EXPECT_NE(cli::steps_text(steps.only(numbered), {}).find("some events"), std::string::npos);
}

}  // namespace
}  // namespace ordain
