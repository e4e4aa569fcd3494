// The short proofs of a refutation, and that there is one whatever the history's length.
#include "sim/check/lin/proof.h"

#include <gtest/gtest.h>

#include "sim/check/import/format.h"
#include "sim/check/lin/check.h"
#include "sim/check/lin/explain.h"

namespace ordain::check {
namespace {

// "0 invoke write 1" ...
History history_of(const std::vector<std::string>& events) {
  std::string edn;
  for (const std::string& event : events) {
    const size_t type = event.find(' '), f = event.find(' ', type + 1);
    const size_t value = event.find(' ', f + 1);
    edn += "{:process " + event.substr(0, type) +
           " :type :" + event.substr(type + 1, f - type - 1) +
           " :f :" + event.substr(f + 1, value - f - 1) +
           (value == std::string::npos ? "" : " :value " + event.substr(value + 1)) + "}\n";
  }
  return import_history(edn, "h", Format::Edn);
}

lin::Explanation why(const History& history, Model model) {
  lin::Options options;
  options.model = model;
  const lin::Report report = lin::check(history, options);
  EXPECT_EQ(report.verdict, lin::Verdict::NotLinearizable);
  return lin::explain(history, options, report);
}

std::string claim(const std::vector<std::string>& events, Model model = Model::Register) {
  const lin::Explanation e = why(history_of(events), model);
  return e.proof ? e.proof->claim : "";
}

TEST(ProofTest, AValueThatNobodyWrote) {
  EXPECT_EQ(claim({"0 invoke write 1", "0 ok write 1", "1 invoke read", "1 ok read 7"}),
            "client 1 read 7, which no client had written");
}

TEST(ProofTest, AValueThatWasOverwritten) {
  EXPECT_EQ(claim({"0 invoke write 1", "0 ok write 1", "0 invoke write 2", "0 ok write 2",
                   "1 invoke read", "1 ok read 1"}),
            "client 1 read 1 after the write of 2 had completed");
}

// The write is still open, but somebody has seen it.
TEST(ProofTest, AnOlderValueAfterANewerOneWasRead) {
  EXPECT_EQ(claim({"0 invoke write 1", "0 ok write 1", "0 invoke write 2", "1 invoke read",
                   "1 ok read 2", "2 invoke read", "2 ok read 1", "0 ok write 2"}),
            "client 2 read 1 after client 1 had read 2");
}

// A write of the value that was read may have taken effect late: then only the search knows.
TEST(ProofTest, NoneWhereTheValueMayHaveBeenWrittenLate) {
  EXPECT_EQ(claim({"0 invoke write 1", "1 invoke write 2", "1 ok write 2", "2 invoke read",
                   "2 ok read 1", "2 invoke read", "2 ok read 2", "2 invoke read", "2 ok read 1"}),
            "");
}

TEST(ProofTest, AnElementThatIsTakenTwice) {
  EXPECT_EQ(claim({"0 invoke enqueue 5", "0 ok enqueue 5", "1 invoke dequeue", "1 ok dequeue 5",
                   "2 invoke dequeue", "2 ok dequeue 5"},
                  Model::Queue),
            "client 2 removed 5 after client 1 had removed it");
}

// However often the value was written and overwritten before.
TEST(ProofTest, ALongHistoryHasOneShortProof) {
  std::vector<std::string> events;
  for (int i = 0; i < 3000; ++i) {
    const std::string write = "0 invoke write " + std::to_string(i % 3);
    events.push_back(write);
    events.push_back("0 ok write " + std::to_string(i % 3));
  }
  events.insert(events.end(), {"1 invoke read", "1 ok read 0"});
  const lin::Explanation e = why(history_of(events), Model::Register);
  ASSERT_TRUE(e.proof);
  EXPECT_EQ(e.proof->witnesses, (std::vector<uint32_t>{2997, 2999}));
  EXPECT_EQ(e.words.size(), 3u);
  EXPECT_EQ(e.placed.size(), 3000u);
}

}  // namespace
}  // namespace ordain::check
