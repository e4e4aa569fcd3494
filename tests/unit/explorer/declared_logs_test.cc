// A protocol that is not bundled declares a log, and PBFT's shows its phases and quorums.
#include <gtest/gtest.h>
#include <ordain/protocol.h>

#include <nlohmann/json.hpp>
#include <set>

#include "protocols/builtin.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/recorder.h"

namespace ordain::explorer {
namespace {

using nlohmann::json;

BOOST_DEFINE_ENUM_CLASS(ScribeTimer, append)

// It appends an entry every millisecond.
struct Scribe {
  using Ctx = Context<Scribe>;
  struct Config {};
  using Messages = std::variant<>;
  using Timer = ScribeTimer;

  Scribe(const Config& /*config*/, NodeId /*self*/) {}
  static void on_start(Ctx& ctx) { ctx.set_timer(Timer::append, milliseconds(1)); }
  void on_timer(Timer /*timer*/, Ctx& ctx) {
    ++length;
    on_start(ctx);
  }

  uint64_t length = 0;
  BOOST_DESCRIBE_CLASS(Scribe, (), (length), (), ())
};

std::vector<LogSlot> newest_first(const Scribe& scribe, const ClusterPlan& plan) {
  std::vector<LogSlot> out;
  for (uint64_t index = scribe.length; index > 0; --index)
    out.push_back({.index = index, .label = "entry", .votes = 1, .quorum = plan.servers});
  return out;
}

Registry scribes(bool has_log) {
  Protocol protocol = make_protocol<Scribe>("scribe", "Appends entries.");
  protocol.truth = [](const ClusterPlan&, Statements& initial) {
    initial.add(statement::CommittedPrefix{0});
    return TruthRule();
  };
  if (has_log) declare_log<Scribe>(protocol, newest_first);
  Registry out;
  out.add(std::move(protocol));
  return out;
}

Scenario scribe_scenario(const Registry& registry, const std::string& duration) {
  return load_scenario(
      R"({"protocol": "scribe", "nodes": 2, "liveness": false, "duration": ")" + duration + "\"}",
      "scribe.json", registry);
}

json state_after(OpenedRun& run, uint32_t step) {
  std::string text;
  write_at(run, step, text);
  return json::parse(text);
}

TEST(DeclaredLog, IsSortedAndKeepsTheDigestAndTheTruthRule) {
  const Registry with = scribes(true), without = scribes(false);
  OpenedRun run(scribe_scenario(with, "2500us"), 1, with);
  OpenedRun plain(scribe_scenario(without, "2500us"), 1, without);
  const json at = state_after(run, run.timeline().steps());
  EXPECT_EQ(at["nodes"][1]["log"], json::parse(R"({"slots": [
      {"index": 1, "label": "entry", "term": 0, "votes": 1, "quorum": 2},
      {"index": 2, "label": "entry", "term": 0, "votes": 1, "quorum": 2}]})"));
  EXPECT_EQ(at["truth"][0]["is"], "committed_prefix");
  EXPECT_FALSE(state_after(plain, 1)["nodes"][1].contains("log"));
  EXPECT_EQ(run.result().digest.hex(), plain.result().digest.hex());
}

TEST(DeclaredLog, LosesItsBeginningIfItIsLong) {
  const Registry registry = scribes(true);
  OpenedRun run(scribe_scenario(registry, "250500us"), 1, registry);
  const json log = state_after(run, run.timeline().steps())["nodes"][0]["log"];
  EXPECT_EQ(log["left_out"], 50);
  EXPECT_EQ(log["slots"].front()["index"], 51);
  EXPECT_EQ(log["slots"].back()["index"], 250);
}

TEST(DeclaredLog, IsRecorded) {
  const Registry registry = scribes(true);
  const json recording =
      json::parse(record_run(scribe_scenario(registry, "2500us"), 1, registry, 1'000'000));
  EXPECT_EQ(recording["opened"]["nodes"][0]["has_log"], true);
  EXPECT_NE(recording["states"].dump().find("quorum"), std::string::npos);
}

class PbftStory {
 public:
  explicit PbftStory(const std::string& name, const std::string& path = "pbft/")
      : run(load_scenario(
                test::read_text(test::source_dir() + "/scenarios/" + path + name + ".json"), name,
                builtin_registry()),
            1, builtin_registry()) {}

  // Returns each different text of the server's first slot.
  std::vector<std::string> first_slot(size_t server) {
    std::vector<std::string> out;
    for (uint32_t step = 0; step <= run.timeline().steps(); ++step) {
      const json slots = state_after(run, step)["nodes"][server]["log"]["slots"];
      if (slots.empty()) continue;
      const json& slot = slots[0];
      std::string text = slot.value("label", "") + ": " + slot.value("phase", "");
      if (slot.contains("quorum")) text += " " + slot["votes"].dump() + "/" + slot["quorum"].dump();
      if (out.empty() || out.back() != text) out.push_back(text);
    }
    return out;
  }

  std::set<std::string> rejections() {
    std::string text;
    write_story(run, text);
    const json story = json::parse(text);
    std::set<std::string> out;
    for (const json& moment : story["moments"]) {
      if (moment["kind"] == "deliver")
        out.insert(moment.value("text", "") + ". " + moment.value("why", ""));
    }
    return out;
  }

  OpenedRun run;
};

TEST(PbftLog, CountsTheVotesOfEachPhase) {
  const std::vector<std::string> expected{"x = blue: pre-prepared 1/3",
                                          "x = blue: pre-prepared 2/3", "x = blue: prepared 1/3",
                                          "x = blue: prepared 2/3", "x = blue: executed"};
  EXPECT_EQ(PbftStory("forged_request").first_slot(0), expected);
}

TEST(PbftLog, DoesNotCountVotesForAnotherRequest) {
  EXPECT_EQ(PbftStory("one_liar").first_slot(3).front(), "x = blue: pre-prepared 2/3");
}

TEST(PbftLog, AViolationNamesTheRequestsAsTheStoryDoes) {
  EXPECT_EQ(PbftStory("two_liars").run.result().violations.at(0).reason,
            R"(as number 1, n3 committed "put x = red" in view 0, )"
            R"(but n4 committed "put x = blue" in view 0)");
}

TEST(PbftLog, TheCausesOfAViolationNameRequestsByTheirLabels) {
  PbftStory story("two_liars");
  std::string text;
  write_opened(story.run, text);
  const std::string moments = json::parse(text)["violations"][0]["moments"].dump();
  EXPECT_NE(moments.find("x = blue\\\" as number 2"), std::string::npos) << moments;
  EXPECT_EQ(moments.find("request d"), std::string::npos) << moments;
}

TEST(Rejections, AreOnlyOfForgedMessagesThatHaveNoEffect) {
  std::set<std::string> expected;
  for (const std::string server : {"n2", "n3", "n4"}) {
    expected.insert(server +
                    " rejects a forged PrePrepare from n1. The signature of c1 in it is invalid.");
  }
  EXPECT_EQ(PbftStory("forged_request").rejections(), expected);
  EXPECT_TRUE(PbftStory("one_liar").rejections().empty());  // its lie is validly signed
  EXPECT_TRUE(PbftStory("unsigned_request", "mutants/pbft/").rejections().empty());
}

}  // namespace
}  // namespace ordain::explorer
