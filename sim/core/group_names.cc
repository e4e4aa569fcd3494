#include "sim/core/group_names.h"

#include "sim/base/text.h"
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

}  // namespace

std::string GroupNames::sentence(std::string_view text) const {
  // Protocols with services name their nodes themselves, and quote the output of programs.
  if (group_.naming.from_zero || !group_.naming.services.empty())
    return with_story_words(std::string(text), groups_);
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
  return with_story_words(std::move(out), groups_);
}

const std::string* GroupNames::key_word(uint64_t key) const {
  return groups_.words() != nullptr ? groups_.words()->key_word(key) : nullptr;
}

const std::string* GroupNames::value_word(int64_t value) const {
  return groups_.words() != nullptr ? groups_.words()->value_word(value) : nullptr;
}

std::string with_story_words(std::string text, const Groups& groups) {
  if (groups.words() == nullptr) return text;
  std::string out;
  for (size_t at = 0, end = 0; at < text.size(); at = end) {
    while (end < text.size() && in_word(text[end]) == in_word(text[at])) ++end;
    out += groups.words()->translate(std::string_view(text).substr(at, end - at));
  }
  return out;
}

}  // namespace ordain
