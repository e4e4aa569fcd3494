#include "tools/explorer/recorder.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "protocols/builtin.h"
#include "tools/api/text_delta.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

using RecordedJson = nlohmann::json;

constexpr const char* kRecordedRaft = R"({
  "name": "recorded", "protocol": "raft", "nodes": 3, "clients": {"count": 2}, "duration": "3s",
  "faults": [{"at": "400ms", "crash": "n2", "for": "100ms"},
             {"at": "600ms", "partition": {"isolate": "n1"}, "for": "200ms"}]})";

std::string apply_delta(const std::string& before, const RecordedJson& delta) {
  std::vector<std::string> pieces(1);
  for (const char c : before) c == ',' ? pieces.emplace_back() : pieces.back() += c;
  std::string out;
  for (const RecordedJson& item : delta) {
    if (item.is_string()) {
      out += "," + item.get<std::string>();
      continue;
    }
    for (size_t i = 0; i < item[1]; ++i) out += "," + pieces.at(item[0].get<size_t>() + i);
  }
  return out.substr(1);
}

std::string delta_text(const std::string& before, const std::string& after) {
  std::string text;
  JsonWriter out(text);
  write_delta(before, after, out);
  return text;
}

std::string recorded_raft(size_t most_bytes) {
  const Scenario scenario = load_scenario(kRecordedRaft, "recorded.json", builtin_registry());
  return record_run(scenario, 1, builtin_registry(), most_bytes);
}

// Compares every 37th step, and the last, with what the simulator answers.
void expect_simulated_states(const RecordedJson& recording) {
  Session session(builtin_registry());
  const auto ask = [&](const RecordedJson& question) {
    return RecordedJson::parse(session.answer(question.dump()));
  };
  EXPECT_EQ(ask({{"do", "open"}, {"scenario", kRecordedRaft}, {"seed", "1"}}), recording["opened"]);
  const size_t last = recording["opened"]["steps"];
  std::vector<std::string> nodes(recording["opened"]["nodes"].size());
  RecordedJson cuts, reach;
  std::string truth;
  auto statements = recording["truth"].begin();
  auto state = recording["states"].begin();
  for (size_t step = recording["first_step"]; step <= last; ++step) {
    for (; state != recording["states"].end() && (*state)[0] == step; ++state) {
      std::string& node = nodes[(*state)[1].get<size_t>()];
      node = apply_delta(node, (*state)[2]);
    }
    for (const RecordedJson& cut : recording["cuts"]) {
      if (cut[0] != step) continue;
      cuts = cut[1];
      reach = cut[2];
    }
    for (; statements != recording["truth"].end() && (*statements)[0] == step; ++statements)
      truth = apply_delta(truth, (*statements)[1]);
    if (step % 37 != 0 && step != last) continue;
    const RecordedJson at = ask({{"do", "at"}, {"step", step}});
    ASSERT_EQ(cuts, at["cuts"]) << step;
    ASSERT_EQ(reach, at["reach"]) << step;
    ASSERT_EQ(RecordedJson::parse(truth), at["truth"]) << step;
    for (size_t i = 0; i < nodes.size(); ++i) {
      ASSERT_EQ(RecordedJson::parse(nodes[i]), at["nodes"][i]) << step;
    }
  }
}

TEST(TextDelta, RestoresAnyText) {
  const std::vector<std::string> texts = {"",          ",",       ",,,,",          "a",
                                          "a,b,c,d,e", "d,e,a,b", "\"é,\",a,b,c,", "0,0,0,0,0,1"};
  for (const std::string& before : texts) {
    for (const std::string& after : texts) {
      EXPECT_EQ(apply_delta(before, RecordedJson::parse(delta_text(before, after))), after);
    }
  }
}

TEST(TextDelta, ALogThatMovesOnCostsLittle) {
  const auto log = [](int first) {
    std::string text = "{\"left_out\":" + std::to_string(first) + "}";
    for (int i = first; i < first + 200; ++i)
      text += ",{\"view\":1,\"op\":" + std::to_string(i) + "}";
    return text;
  };
  EXPECT_LT(delta_text(log(1000), log(1001)).size(), 80U);
}

TEST(Recorder, HoldsAShortRunWhole) {
  const RecordedJson recording = RecordedJson::parse(recorded_raft(kRecordingBytes));
  EXPECT_EQ(recording["first_step"], 0);
  EXPECT_EQ(recording["omitted"], 0);
  EXPECT_EQ(recording["events"].size(), recording["opened"]["events"]);
  EXPECT_GE(recording["cuts"].size(), 3U);
  expect_simulated_states(recording);
}

TEST(Recorder, KeepsTheEndOfALongRun) {
  const size_t most = recorded_raft(kRecordingBytes).size() / 2;
  const std::string text = recorded_raft(most);
  const RecordedJson recording = RecordedJson::parse(text);
  const size_t size = text.size() - recording["catalogue"].dump().size();
  EXPECT_LT(size, most + most / 10);
  EXPECT_GT(size, most / 3);
  const size_t first = recording["first_event"];
  EXPECT_GT(first, 0U);
  EXPECT_EQ(recording["events"].front()["event"], first);
  EXPECT_EQ(first + recording["events"].size(), recording["opened"]["events"]);
  EXPECT_GE(recording["story"]["moments"].front()["event"], first);
  for (const RecordedJson& operation : recording["history"]["operations"]) {
    EXPECT_GE(operation.value("end_event", first), first);
  }
  expect_simulated_states(recording);
}

TEST(Recorder, CountsBodiesAndStatesThatAreTooLarge) {
  const RecordedJson recording = RecordedJson::parse(recorded_raft(8000));
  EXPECT_GT(recording["omitted"], 0);
  for (const RecordedJson& event : recording["events"]) {
    EXPECT_FALSE(event.contains("payload"));
    EXPECT_TRUE(event["kind"] != "send" || event.contains("type"));
  }
  EXPECT_TRUE(RecordedJson::parse(recorded_raft(0))["events"].empty());
}

}  // namespace
}  // namespace ordain::explorer
