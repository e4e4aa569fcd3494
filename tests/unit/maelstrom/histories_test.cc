// Checks hand-written histories, for the cases that whole runs do not reach reliably.
#include <gtest/gtest.h>

#include "protocols/maelstrom/properties.h"
#include "protocols/maelstrom/statistics.h"
#include "sim/check/import/edn.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/recording.h"

namespace ordain::maelstrom {
namespace {

// Two clients of one server. The operations follow each other, and each event takes a second.
class Script {
 public:
  Script& by(uint32_t client) {
    client_ = NodeId(client);
    return *this;
  }
  Script& then_final() {
    final_ = true;
    return *this;
  }
  Script& op(const char* f, const std::string& argument, const std::string& result,
             OpPhase phase = OpPhase::ok) {
    add(f, argument, OpPhase::invoke);
    add(f, phase == OpPhase::ok ? result : argument, phase);
    return *this;
  }
  Script& send(int message, int offset, OpPhase phase = OpPhase::ok) {
    const std::string head = "[[:send \"k\" ";
    const std::string text = std::to_string(message);
    return op("send", head + text + "]]", head + "[" + std::to_string(offset) + " " + text + "]]]",
              phase);
  }
  Script& poll(const std::string& pairs) {
    return op("poll", "[[:poll]]", "[[:poll {\"k\" [" + pairs + "]}]]");
  }
  Script& assign(const std::string& keys) { return op("assign", keys, keys); }
  Script& final_poll(const std::string& pairs) {
    return then_final().assign("[\"k\"]").poll(pairs);
  }

  // Returns the violation's signature, or else the kind of the judgement.
  std::string judged_as(Workload workload) const {
    using Judgement = check::verdict::Ruling;
    check::verdict::Recording recording;
    for (const OpRecord& record : records_) recording.add(record);
    const Judgement out = judge_test(check::verdict::TestRule::consistency,
                                     recording.history(test_plan({{}, workload, {1, 2}})));
    if (out.kind == Judgement::Kind::violated)
      return out.signature.empty() ? "violated" : out.signature;
    return out.kind == Judgement::Kind::holds ? "holds" : "undecided";
  }
  std::string logs() const { return judged_as(Workload::kafka); }
  const std::vector<OpRecord>& records() const { return records_; }

 private:
  void add(const char* f, const std::string& edn, OpPhase phase) {
    const std::string forms = "[" + edn + "]";
    check::FormReader reader(forms, "test", check::FormReader::Dialect::Edn);
    const check::NamedCall call{.f = f, .value = reader.next().value().value, .is_final = final_};
    const auto event = static_cast<int64_t>(records_.size());
    records_.push_back(
        {own_operation(phase, 1, call), client_, Time{seconds(event).ns}, records_.size()});
  }

  NodeId client_{1};
  bool final_ = false;
  std::vector<OpRecord> records_;
};

Script three_sends() { return Script().send(1, 0).send(2, 5).send(3, 9); }

TEST(MaelstromLogs, SparseOffsetsAndReassignmentAreAllowed) {
  const std::string all = "[0 1] [5 2] [9 3]";
  EXPECT_EQ(three_sends().poll("[0 1]").poll("[5 2]").final_poll(all).logs(), "holds");
  EXPECT_EQ(three_sends()
                .poll(all)
                .assign("[]")
                .assign("[\"k\"]")
                .poll("[5 2]")
                .final_poll("[9 3]")
                .logs(),
            "holds");
  EXPECT_EQ(Script().send(1, 0, OpPhase::indeterminate).final_poll("[4 1]").logs(), "holds");
}

TEST(MaelstromLogs, EachAnomalyHasItsSignature) {
  EXPECT_EQ(three_sends().poll("[0 2]").logs(), "inconsistent_offsets");
  EXPECT_EQ(three_sends().poll("[1 1]").logs(), "duplicate");
  EXPECT_EQ(three_sends().poll("[1 77]").logs(), "unexpected");
  EXPECT_EQ(three_sends().send(4, 0, OpPhase::failed).poll("[10 4]").logs(), "aborted_read");
  EXPECT_EQ(three_sends().send(4, 7).logs(), "nonmonotonic_send");
  EXPECT_EQ(three_sends().poll("[0 1]").poll("[0 1]").logs(), "nonmonotonic_poll");
  EXPECT_EQ(three_sends().poll("[0 1] [9 3]").logs(), "lost_write");
  EXPECT_EQ(three_sends().final_poll("[5 2] [9 3]").logs(), "lost_write");
  EXPECT_EQ(three_sends().poll("[0 1]").poll("[9 3]").by(2).poll("[5 2]").logs(), "poll_skip");
}

TEST(MaelstromLogs, AnUnpolledEndIsUndecided) {
  EXPECT_EQ(three_sends().final_poll("[0 1] [5 2]").logs(), "undecided");
}

TEST(MaelstromCounters, OnlySubsetsOfIndeterminateAddsCount) {
  const auto reading = [](const char* value) {
    Script script;
    script.op("add", "2", "2").op("add", "4", "", OpPhase::indeterminate).op("read", "nil", "0");
    return script.then_final().op("read", "nil", value).judged_as(Workload::pn_counter);
  };
  EXPECT_EQ(reading("2"), "holds");
  EXPECT_EQ(reading("6"), "holds");
  EXPECT_EQ(reading("4"), "violated");
}

TEST(MaelstromStatistics, StableLatencyEndsAtTheLastReadThatMissed) {
  Script script;
  script.op("add", "1", "1").op("add", "2", "2").op("add", "3", "3");
  script.op("add", "4", "", OpPhase::indeterminate);
  script.op("read", "nil", "[2 3]").op("read", "nil", "[1 2]");
  const Statistics all = statistics("g-set", script.records());
  EXPECT_EQ(all.by_function.at("add").indeterminate, 1u);
  const SetStatistics set = all.set.value();
  EXPECT_EQ((std::vector{set.attempted, set.stable, set.stale, set.lost, set.never_read}),
            (std::vector<uint64_t>{4, 2, 1, 1, 1}));
  EXPECT_EQ(set.stable_latencies.front(), seconds(0));
  EXPECT_EQ(set.stable_latencies.back(), seconds(7));
}

}  // namespace
}  // namespace ordain::maelstrom
