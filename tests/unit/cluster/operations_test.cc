// The servers of a client's operations, and the sentences about their history.
#include <gtest/gtest.h>

#include <sstream>

#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/operation_reader.h"
#include "sim/base/text.h"

namespace ordain::cluster {
namespace {

// "(1" invokes operation 1, ")1" completes it and "!1" fails it. ">a" is data for the server a,
// "<a" data from it, and "~a" a bare acknowledgement. A "?" marks a server that has not answered.
TEST(AnsweringServers, FollowFromThePackets) {
  const std::pair<const char*, const char*> rows[] = {{"(1 >a <a )1 (2 )2", "a;;"},
                                                      {"(1 >b <b >a <a )1", "b,a;"},
                                                      {"(1 >a <a >b ~b !1", "b?;"},
                                                      {"(1 >a <a >a !1", "a;"},
                                                      {"(1 >a !1 (2 >b <b <a )2", "a?;b;"},
                                                      {"(1 >a >b >c <c <a )1", "c,a;"},
                                                      {"(1 <a )1", "a;"},
                                                      {"(1 >a (2 >b <a )1 <b )2", "a;b;"},
                                                      {"(1 (2 >a >b <b <a )2 )1", ";;"},
                                                      {"(1 (2 >a >b <b !1", ";"},
                                                      {"(1 (2 >a <a )1 )2", "a;a;"}};
  for (const auto& [script, wanted] : rows) {
    AnsweringServers servers;
    std::string found;
    std::istringstream words(script);
    for (std::string word; words >> word;) {
      const std::string rest = word.substr(1);
      if (word[0] == '(') servers.invoke(std::stoul(rest));
      if (word[0] == '>') servers.sent(rest, {.data = "request"});
      if (word[0] == '<') servers.received(rest, {.kind = PacketKind::fin, .data = "response"});
      if (word[0] == '~') servers.received(rest, {.kind = PacketKind::ack});
      if (word[0] != ')' && word[0] != '!') continue;
      check::NamedCall call;
      servers.complete(std::stoul(rest), word[0] == ')' ? OpPhase::ok : OpPhase::failed, call);
      found += join(call.servers, ",") + (call.is_answered || call.servers.empty() ? ";" : "?;");
    }
    EXPECT_EQ(found, wanted) << script;
  }
}

// Each operation is "F ARGUMENT RESULT" and takes one second. The result "?" is a timeout.
Violation violation_in(const char* model, const char* property, const char* operations) {
  OperationReader reader;
  std::vector<OpRecord> history;
  const auto print = [&](const char* type, const std::string& f, const std::string& value) {
    const OpEvent op =
        reader.read(R"({"type":")" + (type + (R"(","f":")" + f)) + R"(","value":)" + value + "}");
    const Time now{seconds(static_cast<int64_t>(history.size() + 1) / 2).ns};
    history.push_back({op, NodeId(1), now, history.size()});
  };
  std::istringstream words(operations);
  for (std::string f, argument, result; words >> f >> argument >> result;) {
    print("invoke", f, argument);
    result == "?" ? print("info", f, "null") : print("ok", f, result);
  }
  Report report;
  judge_history(history, {.model = model, .property = property}, 1, report);
  return report.violations().at(0);
}

TEST(UnknownOperations, ComeBeforeMixedKeysAndHaveAdvice) {
  const char* const rows[][2] = {
      {R"(rent 1,"key":1 1 inspect null 1)", R"(no operation rent; for custom operations)"},
      {"write 1 1 rent 1 1 read null 1", R"(remove "check")"},
      {R"(write 1,"key":1 1 read null 1)", "either all operations"}};
  for (const auto& [operations, wanted] : rows) {
    const std::string reason = violation_in("register", "", operations).reason;
    EXPECT_NE(reason.find(wanted), std::string::npos) << reason;
  }
}

TEST(Claims, ACounterThatIsTooHighIsAFailureOfItsOwn) {
  const Violation low = violation_in("counter", "workload", "add 2 2 read null 1");
  const char* too_high = "add 2 2 add 1 ? read null 4";
  const Violation high = violation_in("counter", "workload", too_high);
  EXPECT_EQ(low.claim.text(), "c1's read returned 1, but the updates sum to at least 2");
  EXPECT_EQ(high.claim.text(), "c1's read returned 4, but the updates sum to at most 3");
  EXPECT_NE(low.reason.find("history.edn"), std::string::npos) << low.reason;
  EXPECT_NE(low.fingerprint, high.fingerprint);
  EXPECT_EQ(low.fingerprint, 0xbd88e024394932f7U) << "as earlier releases have saved it";
}

TEST(Claims, StateEachKindOfAnomalyInOneSentence) {
  const char* const rows[][4] = {
      {"set", "workload", "add 1 1 add 9 9 add 3 ? add 2 2 read null [1]",
       "c1's read lacks 2 of 3 elements (9, 2), acknowledged between 2.000s and 4.000s"},
      {"set", "linearizable", "add 1 1 add 2 2 add 3 3 remove 1 1 read null [3]",
       "c1's read lacks the element 2, which was acknowledged at 2.000s"},
      {"set-full", "", "add 1 1 add 2 ? read null [1,2] read null [1]",
       "c1's read lacks 2, which c1 had read at 3.000s"},
      {"total-queue", "", "enqueue 1 1 enqueue 2 2 enqueue 3 3 dequeue null 1 drain null [3]",
       "c1's drain lacks the element 2, which was acknowledged at 2.000s"},
      {"cas-register", "", "write 1 1 write 2 2 read null 1",
       "c1 read 1 after the write of 2 had completed"},
      {"queue", "linearizable", "enqueue 1 1 enqueue 2 2 dequeue null 2",
       "c1's dequeue got 2, although a valid order of the earlier operations leaves the state [1 "
       "2]"}};
  for (const auto& [model, property, operations, wanted] : rows) {
    EXPECT_EQ(violation_in(model, property, operations).claim.text(), wanted);
  }
}

}  // namespace
}  // namespace ordain::cluster
