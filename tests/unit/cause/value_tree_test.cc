// Reports take a value's meaning from its type or declaration, and never from its name or text.
#include "sim/base/value_tree.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "sim/base/rng.h"
#include "sim/core/liveness_keys.h"
#include "sim/explore/counterexample/step_fields.h"
#include "sim/run/export/run_values.h"
#include "sim/run/export/value_diff.h"

namespace ordain::value_tree_test {
namespace {

using nlohmann::json;

struct Ledger {
  uint64_t rehash = 0, root = 0, slot = 0;
  std::string note{};
  Duration lease{};
  BOOST_DESCRIBE_CLASS(Ledger, (), (rehash, root, slot, note, lease), (), ())
};

ValueTree tree_of(const Ledger& ledger) {
  Group group{"", 0, 1};
  group.naming.numbers = std::make_shared<DeclaredNumbers>(DeclaredNumbers{{"slot"}, {"root"}});
  return message_tree(Payload::make(ledger), 0, Names(Groups(std::vector{group}), {}),
                      JsonUse::short_text);
}

std::vector<ShownChange> changes_to(const Ledger& ledger) {
  return shown_changes(tree_of({}).root(), tree_of(ledger).root(), 100);
}

TEST(TypedValues, OnlyADeclarationMakesAHashOrAKey) {
  const Ledger ledger{kFirstLivenessKey, 123456789012, kFirstLivenessKey + 4};
  EXPECT_EQ(print_value(tree_of(ledger).root(), 100, Digits::abbreviated),
            "{rehash=1099511627776 root=#1234 slot=check4}");
  EXPECT_EQ(key_changes(changes_to({1, 2}), 100), "rehash: 0 -> 1");
}

TEST(TypedValues, AStringIsNoNumber) {
  for (const std::string note : {"k1099511627780", "v7", "id12345678901234567"}) {
    const std::vector<ShownChange> changes = changes_to({.note = note});
    EXPECT_EQ(key_changes(changes, 100), "note: \"\" -> " + note);
    EXPECT_FALSE(changes.at(0).is_bookkeeping());
  }
  EXPECT_LT(changes_to({.lease = seconds(1)}).at(0).score, changes_to({1}).at(0).score);
}

json generated_json(uint64_t& seed, int depth) {
  const auto below = [&](uint64_t n) { return mix64(++seed) % n; };
  const json leaves = {"a", "", "\"}:,[\\", "\n\x01 \xC3\xA9", 0, -7, 1.5, true, nullptr};
  if (depth == 0 || below(4) == 0) return leaves[below(leaves.size())];
  json out = below(2) == 0 ? json::array() : json::object();
  for (uint64_t left = below(4); left > 0; --left) {
    json& item = out.is_array() ? out.emplace_back() : out[leaves[below(4)].get<std::string>()];
    item = generated_json(seed, depth - 1);
  }
  return out;
}

json rebuilt(ValueRef value) {
  if (value.is(ValueKind::text)) return value.text();
  if (!value.is_nested()) return json::parse(value.json());
  json out = value.is(ValueKind::list) ? json::array() : json::object();
  for (const ValueRef item : value.items())
    (item.key() ? out[item.key().text()] : out.emplace_back()) = rebuilt(item);
  EXPECT_EQ(json::parse(value.json()), out);
  return out;
}

TEST(TypedValues, ParsingCopyingAndComparingAgreeWithAnotherLibrary) {
  for (uint64_t seed = 0; seed < 10'000;) {
    const json a = generated_json(seed, 3), b = generated_json(seed, 3);
    const ValueTree first = ValueTree::parse(a.dump()), second = ValueTree::parse(b.dump());
    const ValueTree both = ValueTree::written(nullptr, [&](JsonWriter& out) {
      out.begin_array();
      out.number(a.dump(1));
      ValueTree::copy(out, second.root());
      out.end_array();
    });
    ASSERT_EQ(rebuilt(both.root()), json::array({a, b}));
    ASSERT_EQ(diff_values(first.root(), second.root(), DiffGrain::leaves).empty(), a == b);
  }
}

TEST(TypedValues, DeepNestingLeavesTheOtherMembersReadable) {
  const std::string deep = std::string(100'000, '[') + R"({"x":"]"})" + std::string(100'000, ']');
  const ValueTree tree = ValueTree::parse(R"({"deep":)" + deep + R"(,"last":1})");
  EXPECT_EQ(tree.root().member("deep").json(), deep);
  EXPECT_TRUE(print_fields(tree.root()).ends_with("] last=1"));
}

}  // namespace
}  // namespace ordain::value_tree_test
