// A playground's incremental run must equal the ordinary run of its saved story.
#include <gtest/gtest.h>

#include <sstream>

#include "protocols/builtin.h"
#include "protocols/runs_library.h"
#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/story/story_progress.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

class PlayedSession {
 public:
  explicit PlayedSession(const std::string& system, const std::vector<std::string>& settings = {}) {
    const std::string path = test::source_dir() + "/scenarios/playgrounds/" + system + ".json";
    EXPECT_EQ(play(R"("play", "scenario": )" + to_json(test::read_text(path)) +
                   R"(, "settings": )" + to_json(settings)),
              "");
  }

  // These return the error, or "".
  std::string play(const std::string& request) {
    std::string answer = session_.answer(R"({"do": )" + request + "}");
    if (answer.starts_with(R"({"error")")) return answer;
    played_ = read_json(answer, "");
    return "";
  }
  std::string act(const std::string& entry) { return play(R"("act", "entry": )" + entry); }
  void wait(Duration time) {
    const int64_t until = std::stoll(at("/opened/end_ns").text) + time.ns;
    EXPECT_EQ(play(R"("advance", "until_ns": )" + std::to_string(until)), "");
  }
  Value at(const std::string& pointer) const {
    const Value* found = played_.at_pointer(pointer);
    return found != nullptr ? *found : Value();
  }
  std::string digest() const { return at("/opened/digest").text; }

  void expect_as_saved() {
    const std::string text = read_json(session_.answer(R"({"do": "saved"})"), "").items[0].text;
    Session plain(builtin_registry());
    const std::string opened = plain.answer(R"({"do": "open", "scenario": )" + to_json(text) + "}");
    EXPECT_NE(opened.find(digest()), std::string::npos) << text << opened;
    const std::string events = R"({"do": "events", "first": 0, "last": 999999})";
    EXPECT_TRUE(session_.answer(events) == plain.answer(events));
  }

 private:
  Session session_{builtin_registry()};
  Value played_;
};

std::string example_entry(const Value& action) {
  std::string out = write_value_inline(*action.find("entry"));
  const std::vector<Value>& arguments = action.find("arguments")->items;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const bool is_value = arguments[i].find("type")->text == "value";
    out = replace_all(out, to_json("$" + std::to_string(i)),
                      to_json((is_value ? "word" : "") + arguments[i].find("example")->text));
  }
  return out;
}

class Playgrounds : public testing::TestWithParam<std::string> {};

TEST_P(Playgrounds, EveryControlGivesTheRunOfTheSavedStory) {
  PlayedSession play(GetParam());
  const Value actions = play.at("/actions");
  for (const Value& action : actions.items) {
    EXPECT_EQ(play.act(example_entry(action)), "");
    const std::string message = to_json(play.at("/messages/0/id").text);
    const bool holds = play.act(R"({"hold": )" + message + "}").empty();
    EXPECT_EQ(holds, !play.at("/messages").items.empty());
    play.wait(milliseconds(10));  // other messages arrive at this instant
    EXPECT_EQ(play.act(R"({"release": )" + message + "}").empty(), holds);
    play.wait(milliseconds(800));
  }
  const std::string before = play.digest();
  EXPECT_EQ(play.act(R"({"crash": "n1"})"), "");
  EXPECT_NE(play.digest(), before);
  play.expect_as_saved();
  play.wait(milliseconds(50));
  EXPECT_EQ(play.play(R"("undo")"), "");
  EXPECT_EQ(play.digest(), before);
}

TEST_P(Playgrounds, EverySettingAndBugOpens) {
  PlayedSession play(GetParam());
  const Value settings = play.at("/settings"), bugs = play.at("/bugs");
  for (const Value& bug : bugs.items) {
    EXPECT_EQ(
        PlayedSession(GetParam(), {bug.find("setting")->text}).at("/opened/mutants/0/name").text,
        bug.find("name")->text);
  }
  for (size_t i = 0; i < settings.items.size(); ++i) {
    const std::string chosen = "/chosen/" + std::to_string(i);
    EXPECT_NE(play.at(chosen).text, "-1");
    size_t position = 0;
    for (const Value& choice : settings.items[i].find("choices")->items) {
      const Value* setting = choice.find("setting");
      if (setting == nullptr) play.act(write_value_inline(*choice.find("entry")));
      const Value now = setting == nullptr ? play.at(chosen)
                                           : PlayedSession(GetParam(), {setting->text}).at(chosen);
      EXPECT_EQ(now.text, std::to_string(position++));
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Bundled, Playgrounds,
                         testing::Values("raft", "paxos", "multi_paxos", "two_phase_commit",
                                         "three_phase_commit", "ring_store", "sharded_store",
                                         "mapreduce", "rdd", "pbft"),
                         [](const auto& each) { return each.param; });

TEST(PlayedFacts, IncludeThoseThatDeclareNeitherProgressNorBookkeeping) {
  PlayedSession play("multi_paxos");
  play.wait(seconds(1));
  EXPECT_EQ(play.act(R"({"put": {"x": 1}})"), "");
  play.wait(seconds(1));
  const std::string moments = write_value_inline(play.at("/moments"));
  EXPECT_NE(moments.find("a value for slot"), std::string::npos) << moments;
  EXPECT_EQ(moments.find("applies slot"), std::string::npos) << moments;
}

TEST(PlayedFacts, OmitTheDetailsOfAStart) {
  PlayedSession play("raft");
  std::string moments = write_value_inline(play.at("/moments"));
  for (const char* entry : {R"({"crash": "n1"})", R"({"restart": "n1"})"}) {
    EXPECT_EQ(play.act(entry), "");
    moments += write_value_inline(play.at("/moments"));
  }
  EXPECT_NE(moments.find("n1 restarts"), std::string::npos) << moments;
  EXPECT_EQ(moments.find("uses the configuration"), std::string::npos) << moments;
}

TEST(PlaygroundSession, ARefusedEntryChangesNothing) {
  PlayedSession play("raft");
  for (const char* entry :
       {R"({"put": {"a": "lost"}, "to": "n9"})", R"({"restart": "n1"})", R"({"drop": "n1>n2#5"})",
        R"({"fire": "heartbeat", "node": "n1"})", R"({"restore": ["n1", "n2"]})",
        R"({"cancel": "c1"})", R"({"expect": {"fact": "elected"}})", "7"}) {
    EXPECT_NE(play.act(entry), "") << entry;
  }
  for (int client = 0; client < 3; ++client) EXPECT_EQ(play.act(R"({"put": {"b": "kept"}})"), "");
  EXPECT_TRUE(play.at("/state/nodes/0").is(Value::Kind::null));  // it is unchanged
  EXPECT_EQ(play.at("/state/nodes/8/node").text, "c3");
  EXPECT_NE(play.at("/why_not/0").text, "");
  EXPECT_NE(play.act(R"({"get": "c"})"), "");
  EXPECT_EQ(play.act(R"({"cancel": "c2"})"), "");
  EXPECT_EQ(play.act(R"({"get": "d"})"), "");
  play.expect_as_saved();
}

TEST(PlaygroundSession, AViolationStopsTheClockUntilAnEarlierAction) {
  PlayedSession play("raft", {R"(/mutants=["rf.revote"])"});
  play.wait(milliseconds(5));
  play.act(write_value_inline(play.at("/controls/0/timers/0/entry")));
  play.act(write_value_inline(play.at("/controls/1/timers/0/entry")));
  play.wait(seconds(1));
  EXPECT_EQ(play.at("/stopped/cause").text, "violation");
  EXPECT_NE(play.act(R"({"crash": "n1"})"), "");
  play.expect_as_saved();
  EXPECT_EQ(play.act(R"({"crash": "n1"}, "at_ns": 2000000)"), "");
  EXPECT_EQ(play.at("/entries").items.size(), 1U);
  EXPECT_EQ(play.at("/stopped/cause").text, "");
}

TEST(PlaygroundSession, AnEntryAffectsTheChosenOneOfEqualMessages) {
  for (const std::string position : {"0", "1", "2"}) {
    PlayedSession play("paxos", {R"(/network/delay={"uniform": ["5ms", "50ms"]})",
                                 "/clients/timeout=1ms", "/clients/count=1"});
    play.wait(milliseconds(50));
    play.act(R"({"propose": "red", "to": "n1"})");
    play.wait(milliseconds(2));
    ASSERT_EQ(play.at("/messages").items.size(), 3U);
    const Value chosen = play.at("/messages/" + position);
    const auto apply = [&](const Value& message, const std::string& what) {
      EXPECT_EQ(play.act(write_value_inline(*message.at_pointer("/entries/" + what))), "");
      for (const Value all = play.at("/messages"); const Value& each : all.items) {
        if (each.find("id")->text == chosen.find("id")->text) return each;
      }
      return Value();
    };
    const Value held = apply(chosen, "hold");
    ASSERT_TRUE(held.find("held")->flag);
    EXPECT_TRUE(apply(apply(held, "release"), "drop").is(Value::Kind::null));
    EXPECT_TRUE(play.at("/entries/0/text").text.starts_with("drop Propose from c1 to n1"));
    EXPECT_EQ(play.at("/messages").items.size(), 2U);
    EXPECT_TRUE(play.at("/not_acted").items.empty());
    play.expect_as_saved();
  }
}

TEST(OpenedStory, IsUndecidedIfARequirementIsNotExercised) {
  const std::string story = R"({"protocol": "raft", "nodes": 3, "events": [{"crash": "n1"},
      {"never": {"fact": "elected", "node": "n1"}, "required": true}]})";
  Session session(builtin_registry());
  const Value opened =
      read_json(session.answer(R"({"do": "open", "scenario": )" + to_json(story) + "}"), "");
  EXPECT_EQ(opened.find("verdict")->text, "undecided");
  EXPECT_EQ(opened.at_pointer("/account/1/outcome")->text, "not_exercised");
}

TEST(PlaygroundSession, MarksEntriesUntilTheyAct) {
  PlayedSession play("paxos", {R"(/events=[{"at": "2ms", "drop": {"message": "Propose", "nth": 1}},
                                           {"at": "3ms", "restart": "n1"}])"});
  EXPECT_EQ(play.at("/not_acted/0/reason").text, "it selected no message");
  play.act(R"({"propose": "red"})");
  play.wait(seconds(1));
  EXPECT_EQ(write_value_inline(play.at("/not_acted")),
            R"([{"index": 1, "reason": "n1 is not down; crash it first"}])");
}

TEST(PlaygroundSession, NextEventStopsAtEachMomentAndStaysWhenIdle) {
  PlayedSession whole("raft"), stepped("raft");
  whole.wait(seconds(3));
  std::set<std::string> expected, stops;
  for (const Value all = whole.at("/moments"); const Value& moment : all.items)
    expected.insert(moment.find("time_ns")->text);
  for (size_t i = 0; i <= expected.size(); ++i) {
    stepped.play(R"("next_event")");
    stops.insert(stepped.at("/opened/end_ns").text);
    EXPECT_EQ(stepped.at("/idle_ns").text.empty(), i < expected.size());
  }
  EXPECT_EQ(stops, expected);
}

TEST(PlaygroundSession, AJobTakesTheUsersText) {
  PlayedSession play("mapreduce");
  EXPECT_EQ(play.act(R"({"submit": "word_count", "text": "a b\na"})"), "");
  play.wait(seconds(3));
  EXPECT_EQ(write_value_inline(play.at("/opened/input")), R"(["a b", "a"])");
  EXPECT_EQ(write_value_inline(play.at("/state/requests/0/items")), R"(["a = 2", "b = 1"])");
  play.expect_as_saved();
}

TEST(PlaygroundSession, RaftsSpareServerJoins) {
  PlayedSession play("raft");
  const std::string join = example_entry(play.at("/actions/4"));
  const auto has_entries = [&] {
    return write_value_inline(play.at("/moments")).find(R"("node": "n6")") != std::string::npos;
  };
  play.wait(seconds(1));
  EXPECT_FALSE(has_entries());
  play.act(join);
  play.wait(seconds(1));
  EXPECT_TRUE(has_entries());
}

TEST(PlaygroundSession, TheStoriesOfReleasedLinksKeepTheirDigests) {
  const std::string folder = test::source_dir() + "/tests/released/0.11/more/playground/";
  std::istringstream links(test::read_text(folder + "links.txt"));
  int checked = 0;
  for (std::string file, digest, link; links >> file >> digest >> link; ++checked) {
    Play play(load_scenario(test::read_text(folder + file), file, builtin_registry()),
              builtin_registry());
    EXPECT_EQ(play.run().result().digest.hex(), digest) << file;
  }
  EXPECT_EQ(checked, 8);
}

TEST(DefaultPlayground, EveryProtocolWithActionsOffersThem) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (all_actions(protocol).empty() || protocol.runs_programs || runs_library(protocol)) continue;
    SCOPED_TRACE(protocol.name);
    const Value tree = default_playground(protocol.name, builtin_registry());
    Play play(read_scenario(tree, "", builtin_registry()), builtin_registry());
    ASSERT_FALSE(play.offer().actions.empty());
    play.advance(Time{seconds(1).ns});
    play.act(play.offer().actions.front().entry);
    play.advance(Time{seconds(4).ns});
    EXPECT_TRUE(play.world().story()->requests.begin()->second.end);
    EXPECT_EQ(play.why_stopped(), "");
  }
}

TEST(PlaygroundSession, StopsAfterAnHour) {
  PlayedSession play("two_phase_commit");
  play.wait(seconds(4000));
  EXPECT_EQ(play.at("/stopped/cause").text, "limit");
  play.expect_as_saved();
}

}  // namespace
}  // namespace ordain::explorer
