// Conditions on messages of unknown types, such as those of programs.
#include <gtest/gtest.h>

#include "protocols/maelstrom/message.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/message_pattern.h"

namespace ordain {
namespace {

bool selects_append(const std::string& where) {
  const Value body = read_json(R"({"type": "append", "entries": [{"term": 1, "op": "a"},
      {"term": 4, "op": "b"}], "file": {"size": 7}, "none": [], "lease": "2s", "hint": null})",
                               "body");
  const Value pattern = read_json(R"({"sent": "append", "where": )" + where + "}", "pattern");
  Reading reading;
  const MessagePattern read = read_message_pattern({pattern}, "sent", nullptr, reading);
  EXPECT_TRUE(reading.clean()) << where;
  return read.matches(Payload::make(maelstrom::Message("n0", "n1", body)), Groups(2), 0);
}

TEST(UntypedWhere, TakesEveryFormOfAList) {
  EXPECT_TRUE(selects_append(R"({"entries": [{"term": 1}, {"term": {">": 3}}], "none": "empty"})"));
  EXPECT_TRUE(
      selects_append(R"({"entries": {"term": [1, 4], "size": 2, "contains": {"op": "b"}}})"));
  EXPECT_FALSE(selects_append(R"({"entries": [{"term": 1}]})"));
  EXPECT_FALSE(selects_append(R"({"entries": {"term": [4, 1]}})"));
  EXPECT_FALSE(selects_append(R"({"entries": {"contains": {"term": 1, "op": "b"}}})"));
  EXPECT_FALSE(selects_append(R"({"entries": {"!=": {"size": 2}}})"));
}

TEST(UntypedWhere, PrefersFieldsAndRequiresThem) {
  EXPECT_TRUE(selects_append(R"({"file": {"size": 7}, "lease": {">": "1s"}, "hint": null})"));
  EXPECT_FALSE(selects_append(R"({"file": {"size": 1}})"));
  EXPECT_FALSE(selects_append(R"({"size": {">": 0}})"));
  EXPECT_FALSE(selects_append(R"({"absent": null})"));
  EXPECT_FALSE(selects_append(R"({"absent": {"!=": 1}})"));
}

}  // namespace
}  // namespace ordain
