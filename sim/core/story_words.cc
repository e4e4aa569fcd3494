#include "sim/core/story_words.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {

std::optional<uint64_t> StoryWords::find_key(std::string_view word) const {
  for (const auto& [key, known] : keys) {
    if (known == word) return key;
  }
  return std::nullopt;
}

std::optional<int64_t> StoryWords::find_value(std::string_view word) const {
  const auto found = std::find(values.begin(), values.end(), word);
  if (found == values.end()) return std::nullopt;
  return kFirstValue + (found - values.begin());
}

const std::string* StoryWords::key_word(uint64_t key) const {
  const auto found = keys.find(key);
  return found == keys.end() ? nullptr : &found->second;
}

const std::string* StoryWords::value_word(int64_t value) const {
  const uint64_t index = static_cast<uint64_t>(value) - kFirstValue;
  return index < values.size() ? &values[index] : nullptr;
}

std::string_view StoryWords::translate(std::string_view token) const {
  const bool is_key = token.starts_with('k');
  const std::optional<uint64_t> number = plain_key_number(token);
  if (!number) return token;
  const std::string* word = is_key ? key_word(*number) : value_word(static_cast<int64_t>(*number));
  if (word == nullptr) return token;
  return *word;
}

std::optional<uint64_t> plain_key_number(std::string_view text) {
  if (text.starts_with('k')) text.remove_prefix(1);
  return text.size() > 1 && text.starts_with('0') ? std::nullopt : parse_u64(text);
}

}  // namespace ordain
