// The words that a story uses as keys and values. Protocols and checkers see only their numbers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ordain {

struct StoryWords {
  // Above every number that a story may write, and exact in JavaScript.
  static constexpr int64_t kFirstValue = 7'140'000'000'301;
  static constexpr int64_t kLargestNumber = 1'000'000'000'000;
  // Beside a story, the values of workloads and of the liveness check begin here.
  static constexpr int64_t kFirstGenerated = 987'654'000'000;

  std::map<uint64_t, std::string> keys{};
  std::vector<std::string> values{};

  std::optional<uint64_t> find_key(std::string_view word) const;
  std::optional<int64_t> find_value(std::string_view word) const;
  // These return null for a number without a word.
  const std::string* key_word(uint64_t key) const;
  const std::string* value_word(int64_t value) const;
  // Returns the word for "k0" or for a value's digits, and any other token as it is.
  std::string_view translate(std::string_view token) const;
};

// Returns 3 for "k3" and "3", and none for any other spelling.
std::optional<uint64_t> plain_key_number(std::string_view text);

}  // namespace ordain
