#include "sim/run/export/event_text.h"

#include <gtest/gtest.h>

#include "sim/base/error.h"
#include "sim/run/export/format.h"
#include "tests/unit/run_export/sample_run.h"

namespace ordain::test {
namespace {

std::vector<std::string> told() {
  const SampleRun sample;
  std::vector<std::string> out;
  for (const TraceEvent& event : sample.events()) {
    out.push_back(event_text(event, sample.names()));
  }
  return out;
}

bool tells(const std::string& text) {
  const std::vector<std::string> all = told();
  return std::find(all.begin(), all.end(), text) != all.end();
}

TEST(EventText, TellsEachKindInAPersonsWords) {
  EXPECT_TRUE(tells("starts"));
  EXPECT_TRUE(tells("restarts"));
  EXPECT_TRUE(tells("timer election"));
  EXPECT_TRUE(tells("write 0: 2 records"));
  EXPECT_TRUE(tells("crashes and loses 2 of 3 unsynced records"));
  EXPECT_TRUE(tells("drop Ask from n1 to n2 (receiver down)"));
  EXPECT_TRUE(tells("partition isolates n1"));
  EXPECT_TRUE(tells("messages from n1 are delayed"));
  EXPECT_TRUE(tells("hold Ask from n1 to n2"));
  EXPECT_TRUE(tells("corrupt Ask from n1 to n2"));
  EXPECT_TRUE(tells("disk leaves a record half-written"));
  EXPECT_TRUE(tells("all partitions heal"));
  EXPECT_TRUE(tells("elected term=3"));
  EXPECT_TRUE(tells("invoke put k3 = 7"));
}

BOOST_DEFINE_FIXED_ENUM_CLASS(Why, uint8_t, asked, alone)

struct Voted {
  NodeId candidate;
  NodeBits others;
  NodeBits learners;
  Why why = Why::asked;
  bool sure = false;
  BOOST_DESCRIBE_CLASS(Voted, (), (candidate, others, learners, why, sure), (), ())
};

// Each group counts its own nodes from 0; people read what everybody calls them.
TEST(EventText, AFactAndAMessageNameWhatTheySpeakOf) {
  const Names names(Groups({{"left", 0, 2, 1, 3}, {"right", 3, 2, 1, 3}}), {});
  TraceEvent event;
  event.kind = EventKind::fact;
  event.node = NodeId(4);
  event.channel = 1;
  event.fact = Fact::of(Voted{NodeId(1), {0b101}, {}, Why::alone, true});
  EXPECT_EQ(event_text(event, names),
            "voted candidate=right.n2 others={right.n1 right.c1} learners={} why=alone sure=true");
  event.kind = EventKind::send;
  event.peer = NodeId(0);
  event.payload = Payload::make(Voted{kNoNode, {0b1}, {}, Why::asked, false});
  EXPECT_EQ(event_text(event, names),
            "send Voted to left.n1: candidate=null others={right.n1} learners=[] why=asked "
            "sure=false");
}

TEST(EventText, RoundsADurationToThreeDigits) {
  EXPECT_EQ(approximate_duration({1'055'055'132}), "1.06s");
  EXPECT_EQ(approximate_duration({-151'578'042}), "-152ms");
  EXPECT_EQ(approximate_duration({999'600'000}), "1s");
  EXPECT_EQ(approximate_duration({999}), "999ns");
}

TEST(EventText, IsAlwaysOneLine) {
  for (const std::string& text : told()) EXPECT_EQ(text.find('\n'), std::string::npos) << text;
}

TEST(TraceFormat, IsKnownByItsEndingOrItsName) {
  EXPECT_EQ(trace_format("", "a/b.ndjson"), TraceFormat::ndjson);
  EXPECT_EQ(trace_format("", "b.perfetto.json"), TraceFormat::perfetto);
  EXPECT_EQ(trace_format("", "b.shiviz.log"), TraceFormat::shiviz);
  EXPECT_EQ(trace_format("mermaid", "b.txt"), TraceFormat::mermaid);
  EXPECT_EQ(history_format("x.edn"), HistoryFormat::edn);
}

std::string problem_with(const std::string& name, const std::string& path) {
  try {
    trace_format(name, path);
  } catch (const InputError& error) {
    return error.what();
  }
  return "";
}

TEST(TraceFormat, AnUnknownOneIsToldWithWhatThereIs) {
  EXPECT_NE(problem_with("", "run.ndjsn").find("did you mean \".ndjson\"?"), std::string::npos);
  EXPECT_NE(problem_with("", "run").find(".shiviz.log"), std::string::npos);
  EXPECT_NE(problem_with("perfeto", "run").find("did you mean \"perfetto\"?"), std::string::npos);
  EXPECT_THROW(history_format("x.csv"), InputError);
}

}  // namespace
}  // namespace ordain::test
