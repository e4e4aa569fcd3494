#include "sim/base/text_table.h"

#include <gtest/gtest.h>

#include <map>

#include "sim/base/rng.h"

namespace ordain {
namespace {

TEST(TextTable, FindsWhatItWasGiven) {
  TextTable<int> table;
  EXPECT_EQ(table.find("to"), nullptr);
  for (const char* word : {"to", "be", "or", "not", "to", "be", ""}) ++table[word];
  EXPECT_EQ(table.size(), 5u);
  ASSERT_NE(table.find("to"), nullptr);
  EXPECT_EQ(*table.find("to"), 2);
  EXPECT_EQ(*table.find(""), 1);
  EXPECT_EQ(table.find("t"), nullptr);
}

TEST(TextTable, IsGoneThroughAsKeysCame) {
  TextTable<int> table;
  for (const char* word : {"to", "be", "or", "not", "to", "be"}) ++table[word];
  std::vector<std::string_view> came;
  for (const TextTable<int>::Entry& entry : table.in_order_of_coming()) came.push_back(entry.key);
  EXPECT_EQ(came, (std::vector<std::string_view>{"to", "be", "or", "not"}));
}

TEST(TextTable, KeepsKeysOfItsOwn) {
  TextTable<int> table;
  std::string word(100'000, 'x');  // longer than a block of its store
  table[word] = 1;
  word[0] = 'y';
  table[word] = 2;
  EXPECT_EQ(table.in_order_of_coming()[0].key, std::string(100'000, 'x'));
  EXPECT_EQ(*table.find(word), 2);
}

TEST(TextTable, IsLikeAMapWhateverComes) {
  TextTable<uint64_t> table;
  std::map<std::string, uint64_t, std::less<>> model;
  for (uint64_t i = 0; i < 50'000; ++i) {
    const std::string key = std::to_string(below(draw(1, i), 20'000));
    ++table[key];
    ++model[key];
  }
  ASSERT_EQ(table.size(), model.size());
  for (const auto& entry : table.in_order_of_coming())
    EXPECT_EQ(entry.value, model.at(std::string(entry.key)));
}

}  // namespace
}  // namespace ordain
