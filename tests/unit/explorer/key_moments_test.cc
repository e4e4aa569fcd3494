// The events with which the explorer explains a violation, and the ends of its timelines.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "protocols/builtin.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

nlohmann::json open_shipped(Session& session, const std::string& name) {
  const std::string text = test::read_text(test::source_dir() + "/scenarios/" + name + ".json");
  return nlohmann::json::parse(
      session.answer(nlohmann::json{{"do", "open"}, {"scenario", text}}.dump()));
}

std::string explanation_of(const std::string& name) {
  Session session(builtin_registry());
  const nlohmann::json opened = open_shipped(session, name);
  std::string out;
  for (const nlohmann::json& moment : opened.at("violations").at(0).at("moments")) {
    out += moment.at("text").get<std::string>() + "\n";
  }
  return out;
}

TEST(KeyMoments, Figure8ShowsTheEntryWrittenReplicatedAndWronglyCommitted) {
  const std::string text = explanation_of("mutants/raft/figure_8");
  for (const char* words : {"n1 appends entry 2 of term 1\n", "n2 appends entry 2 of term 1",
                            "n5 appends entry 2 of term 2",
                            "n1 commits entry 2 of term 1 (the mutant takes effect here)"}) {
    EXPECT_NE(text.find(words), std::string::npos) << words << " is not in\n" << text;
  }
}

TEST(KeyMoments, MutantsOfEveryFamilyShowTheirFaultyStep) {
  for (const auto& [name, words] : std::vector<std::pair<std::string, std::string>>{
           {"raft/vote_volatile", "n3 crashes"},
           {"raft/vote_volatile", "n3 recovers from disk"},
           {"raft/follower_read_local", "n3 commits entry 55"},
           {"paxos_commit/free_means_commit", "n2 crashes"},
           {"paxos/accept_nocheck", "n3 promises ballot 10.n3"},
           {"fast_paxos/pick_first", "it last accepted 4 in ballot 1.n1"},
           {"cas_paxos/local_read", "c2 completes read k0 = 7"},
           {"multi_paxos/dedup_last_seq_only", "slot 18 is chosen"},
           {"two_phase_commit/commit_not_forced", "n1 decides to commit t3 (the mutant"},
           {"three_phase_commit/coord_abort_in_precommit", "abort t1: timeout (the mutant"},
           {"sharded_store/forgets_done", "n3 installs k3"},
           {"ring_store/context_ignored", "stores k0 = 23 (sibling 2 of 2)"},
           {"mapreduce/backup_counts", "the output of map task 4 on n5 (the mutant"}}) {
    const std::string text = explanation_of("mutants/" + name);
    EXPECT_NE(text.find(words), std::string::npos) << words << " is not in\n" << text;
    EXPECT_NE(text.find("the mutant takes effect here"), std::string::npos) << text;
  }
}

TEST(KeyMoments, ADeadlockVictimIsAMilestoneAndARunEndsOnItsVerdict) {
  Session session(builtin_registry());
  open_shipped(session, "two_phase_commit/deadlocks");
  const nlohmann::json story = nlohmann::json::parse(session.answer(R"({"do":"story"})"));
  const nlohmann::json& moments = story.at("moments");
  const auto weight_of = [&](const std::string& words) {
    for (const nlohmann::json& moment : moments) {
      if (moment.at("text").get<std::string>().find(words) != std::string::npos) {
        return moment.at("weight").get<int>();
      }
    }
    return 0;
  };
  EXPECT_EQ(weight_of("aborts t5: deadlock victim"), 3);
  EXPECT_EQ(weight_of("faults end"), 3);
  EXPECT_EQ(moments.back().at("kind"), "verdict");
}

}  // namespace
}  // namespace ordain::explorer
