#include <gtest/gtest.h>

#include "sim/explore/counterexample/shown_changes.h"

namespace ordain {
namespace {

std::string changes(std::string_view before, std::string_view after, size_t limit = 60) {
  std::string out;
  const ValueTree first = ValueTree::parse(before), second = ValueTree::parse(after);
  for (const FieldChange& change :
       whole_changes(shown_changes(first.root(), second.root(), limit))) {
    out += (out.empty() ? "" : "; ") + change.text();
  }
  return out;
}

TEST(StateChanges, NameNestedFields) {
  EXPECT_EQ(changes(R"({"a":1,"b":{"n2":{"x":0,"y":"up"}},"c":null})",
                    R"({"a":1,"b":{"n2":{"x":3,"y":"up"}},"c":"n1"})"),
            "b.n2.x: 0 -> 3; c: none -> n1");
  EXPECT_EQ(changes(R"({"m":{"a":1}})", R"({"m":{"b":{"x":0,"y":2}}})"),
            "m.b: none -> {y=2}; m.a: 1 -> none");
  EXPECT_EQ(changes("1", "2"), "state: 1 -> 2");
  EXPECT_EQ(changes(R"({"s":"a,\"}:","t":1})", R"({"s":"a,\"}:","t":2})"), "t: 1 -> 2");
}

TEST(StateChanges, ShowOnlyTheChangedPartOfAList) {
  EXPECT_EQ(changes(R"({"votes":["n1"]})", R"({"votes":["n1","n3"]})"), "votes: {n1} -> {n1 n3}");
  EXPECT_EQ(changes(R"({"q":[{"v":1},{"v":2},{"v":3}]})", R"({"q":[{"v":2},{"v":3}]})"),
            "q loses {v=1}");
  EXPECT_EQ(changes(R"({"q":[{"v":1},{"v":2}]})", R"({"q":[{"v":1},{"v":5},{"v":6}]})"),
            "q loses {v=2}; q gains {v=5} {v=6}");
  EXPECT_EQ(changes(R"({"q":[{"v":1},{"v":2}]})", R"({"q":[{"v":1},{"v":4}]})"),
            "q[2nd].v: 2 -> 4");
  EXPECT_EQ(changes(R"({"map":[[7,{"v":1}]]})", R"({"map":[[3,{"v":9}],[7,{"v":2}]]})"),
            "map[3]: none -> {v=9}; map[7].v: 1 -> 2");
}

TEST(StateChanges, NameAnEntryByItsKey) {
  EXPECT_EQ(changes(R"({"store":[]})", R"({"store":[[16290000000000000000,{"key":7}]]})"),
            "store[k7]: none -> {key=7}");
}

TEST(StateChanges, AbbreviateValues) {
  EXPECT_EQ(changes(R"({"heard_at":-9223372036854775808})", R"({"heard_at":1500000000})"),
            "heard_at: never -> 1500000000");  // a plain integer may have any unit
  EXPECT_EQ(changes(R"({"s":"aaaaaaaab"})", R"({"s":"aaaaaaaac"})", 4), "s changes");
}

TEST(StateChanges, SurviveTextThatIsNoJson) {
  for (const char* text : {"", "{", "[", R"({"a)", R"({a:)", "[[", R"({"a":[}})", R"({"\)"}) {
    EXPECT_NO_THROW(changes(text, R"({"a":[1]})") + changes("[[1,2]]", text)) << text;
  }
}

}  // namespace
}  // namespace ordain
