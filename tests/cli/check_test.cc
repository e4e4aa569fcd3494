// `ordain check` as a process: what a stranger's history gives, by exit status and streams.
#include <gtest/gtest.h>

#include "tests/support/process.h"

namespace ordain::test {
namespace {

constexpr const char* kStale =
    "{:type :invoke, :process \"a\", :f :write, :value 1}\n{:type :ok, :process \"a\", :f :write, "
    ":value 1}\n"
    "{:type :invoke, :process \"a\", :f :write, :value 2}\n{:type :ok, :process \"a\", :f :write, "
    ":value 2}\n"
    "{:type :invoke, :process \"b\", :f :read, :value nil}\n{:type :ok, :process \"b\", :f :read, "
    ":value 1}\n";

TEST(Check, TheExitStatusIsTheVerdict) {
  const TemporaryFolder folder;
  const std::string stale = folder.file("stale.edn", kStale);
  const Finished refuted = ordain({"check", stale});
  EXPECT_EQ(refuted.status, 1);
  EXPECT_NE(refuted.out.find("not linearizable"), std::string::npos) << refuted.out;
  EXPECT_NE(refuted.out.find("b: read -> 1"), std::string::npos) << refuted.out;
  EXPECT_EQ(ordain({"check", folder.file("fresh.edn", std::string(kStale).replace(
                                                          std::string(kStale).rfind('1'), 1, "2"))})
                .status,
            0);
}

TEST(Check, NothingToJudgeIsUnknown) {
  const TemporaryFolder folder;
  const Finished empty = ordain({"check", folder.file("empty.edn", ""), "--format", "json"});
  EXPECT_EQ(empty.status, 4);
  EXPECT_NE(empty.out.find("\"verdict\":\"unknown\""), std::string::npos) << empty.out;
  const std::string open =
      "{:type :invoke, :process 0, :f :txn, :value [[:append 1 1] [:r 2 nil]]}";
  const Finished none = ordain({"check", folder.file("open.edn", open), "--format", "json"});
  EXPECT_EQ(none.status, 4);
  EXPECT_NE(none.out.find("\"serializable\":\"unknown\""), std::string::npos) << none.out;
}

TEST(Check, OptionsSettleWhatTheRecordLeavesOpen) {
  const TemporaryFolder folder;
  const std::string queue = folder.file("queue.edn",
                                        "{:type :ok, :process 0, :f :dequeue, :value 1} {:type "
                                        ":ok, :process 0, :f :dequeue, :value 2}");
  EXPECT_EQ(ordain({"check", queue, "--initial", "[1 2]"}).status, 0);
  EXPECT_EQ(ordain({"check", queue, "--initial", "[2, 1]"}).status, 1);
  EXPECT_EQ(ordain({"check", queue, "--initial", "1 2"}).status, 2);
  const std::string bank =
      folder.file("bank.ndjson",
                  R"({"type": "ok", "process": 0, "f": "transfer", "k": 7, )"
                  R"("v": {"from": 0, "to": 1, "amount": 3}})"
                  R"({"type": "ok", "process": 0, "f": "read", "k": 7, "v": {"0": -2, "1": 4}})");
  EXPECT_EQ(ordain({"check", bank, "--report", folder.file("page.html", "")}).status, 4);
  EXPECT_EQ(
      ordain({"check", bank, "--value-field", "v", "--initial", R"({"0": 1, "1": 1})"}).status, 1);
  EXPECT_EQ(ordain({"check", bank, "--value-field", "v", "--key-field", "k", "--initial-by-key",
                    "{7 [1 1]}", "--negative-balances"})
                .status,
            0);
  const std::string counter =
      folder.file("counter.edn", "{:type :ok, :process 0, :f :incr, :value 1}");
  EXPECT_EQ(ordain({"check", counter, "--responses", "after"}).status, 0);
  EXPECT_EQ(ordain({"check", counter, "--responses", "before", "--initial", "0"}).status, 1);
}

TEST(Check, AnArchiveIsRefused) {
  const TemporaryFolder folder;
  const std::string start("\xFD\x37zXZ\0", 6);
  const Finished packed = ordain({"check", folder.file("history.edn.xz", start)});
  EXPECT_EQ(packed.status, 2);
  EXPECT_EQ(packed.out, "");
  EXPECT_NE(packed.err.find("line 1: this is not UTF-8 text"), std::string::npos) << packed.err;
}

}  // namespace
}  // namespace ordain::test
