// What people call the nodes that a group knows by its own numbers.
//
// Messages, facts and states hold those numbers, and a protocol's sentences spell them: n1 is the
// group's first node, a server or not. Whoever shows any of them asks here for the names that the
// nodes have everywhere: n1, c1, and in a world of several groups shard2.n1.
#pragma once

#include "sim/base/json_writer.h"
#include "sim/core/group.h"

namespace ordain {

class GroupNames final : public NodeNames {
 public:
  // The groups are not owned.
  GroupNames(const Groups& groups, uint16_t group, JsonUse use = JsonUse::data)
      : groups_(groups), group_(groups[group]), use_(use) {}

  std::string name(NodeId node) const override { return groups_.name(group_.outside(node)); }
  // A sentence of the group's protocol with these names in it.
  std::string sentence(std::string_view text) const override;
  JsonUse json_use() const override { return use_; }
  const std::string* key_word(uint64_t key) const override;
  const std::string* value_word(int64_t value) const override;
  std::string generated_name(int64_t value) const override;
  std::string matched_sentence(std::string_view text) const override;

 private:
  const Groups& groups_;
  const Group& group_;
  JsonUse use_;
};

// Returns the text with a story's words in place of its keys ("k0") and values, and with the
// names of generated values.
std::string with_story_words(std::string text, const Groups& groups);
// Returns the text with "auto2" and "check4" for the values and keys that Ordain generates.
std::string with_generated_names(std::string text, const Groups& groups);

}  // namespace ordain
