#include "sim/core/group_names.h"

#include "sim/base/text.h"
#include "sim/core/liveness_keys.h"
#include "sim/core/story_words.h"

namespace ordain {
namespace {

bool in_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

// "n2" is the group's second node, "c2" its second client; anything else none.
NodeId node_of(std::string_view word, const Group& group) {
  if (word.size() < 2 || (word[0] != 'n' && word[0] != 'c') || word[1] == '0') return kNoNode;
  const std::optional<uint64_t> number = parse_u64(word.substr(1));
  if (!number || *number > Group::kEverybody) return kNoNode;
  return NodeId(static_cast<uint32_t>(*number) - 1 + (word[0] == 'c' ? group.servers : 0));
}

template <class Translate>
std::string with_each_word(std::string_view text, Translate translate) {
  std::string out;
  for (size_t at = 0, end = 0; at < text.size(); at = end) {
    while (end < text.size() && in_word(text[end]) == in_word(text[at])) ++end;
    out += translate(text.substr(at, end - at));
  }
  return out;
}

std::string with_written_words(std::string text, const Groups& groups) {
  const StoryWords* words = groups.words();
  if (words == nullptr) return text;
  return with_each_word(text, [&](std::string_view word) { return words->translate(word); });
}

std::string name_of_generated(uint64_t number, const Groups& groups) {
  constexpr uint64_t kGeneratedValues = uint64_t{1} << 32;
  const uint64_t index = number - StoryWords::kFirstGenerated;
  if (groups.words() != nullptr && index < kGeneratedValues) return "auto" + std::to_string(index);
  return "";
}

}  // namespace

std::string GroupNames::sentence(std::string_view text) const {
  return with_generated_names(matched_sentence(text), groups_);
}

std::string GroupNames::generated_name(int64_t value) const {
  return name_of_generated(static_cast<uint64_t>(value), groups_);
}

std::string GroupNames::matched_sentence(std::string_view text) const {
  // Protocols with services name their nodes themselves. Further lines quote a program's output.
  if (group_.naming.from_zero || !group_.naming.services.empty()) {
    const std::string_view first = text.substr(0, text.find('\n'));
    return with_written_words(std::string(first), groups_).append(text.substr(first.size()));
  }
  std::string out;
  for (size_t at = 0; at < text.size();) {
    size_t end = at;
    while (end < text.size() && in_word(text[end])) ++end;
    const bool part = at > 0 && text[at - 1] == '.';  // of "shard2.n1", or of the ballot "3.n1"
    const NodeId node = part ? kNoNode : node_of(text.substr(at, end - at), group_);
    if (node.valid() && node.value < group_.parties) {
      out += groups_[static_cast<uint16_t>(node.value)].name;
    } else {
      out += node.valid() ? name(node) : text.substr(at, end - at);
    }
    while (end < text.size() && !in_word(text[end])) out += text[end++];
    at = end;
  }
  return with_written_words(std::move(out), groups_);
}

const std::string* GroupNames::key_word(uint64_t key) const {
  return groups_.words() != nullptr ? groups_.words()->key_word(key) : nullptr;
}

const std::string* GroupNames::value_word(int64_t value) const {
  return groups_.words() != nullptr ? groups_.words()->value_word(value) : nullptr;
}

std::string with_story_words(std::string text, const Groups& groups) {
  return with_generated_names(with_written_words(std::move(text), groups), groups);
}

std::string with_generated_names(std::string text, const Groups& groups) {
  if (groups.subject() != TestSubject::protocol) return text;
  return with_each_word(text, [&](std::string_view word) {
    const uint64_t number = plain_key_number(word).value_or(0);
    const std::string name =
        word.starts_with('k') ? liveness_key_name(number) : name_of_generated(number, groups);
    return name.empty() ? std::string(word) : name;
  });
}

}  // namespace ordain
