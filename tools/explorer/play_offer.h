// The requests that a played run offers: a playground's own, or else those examples of the
// protocol's actions that the cluster can carry out.
#pragma once

#include "sim/scenario/story/growing_story.h"
#include "sim/scenario/story/playground.h"

namespace ordain::explorer {

struct OfferedAction {
  const ActionSpec* spec = nullptr;
  Value entry;
  StoryEntry read;
};

struct PlayOffer {
  PlaygroundText controls;
  std::vector<OfferedAction> actions;
  ActionList specs;  // to which `actions` point

  // Returns whether the entry has another input text than the cluster is built for.
  bool changes_input(const Value& entry) const;
};

// The result refers to `story`.
PlayOffer offer_of(const GrowingStory& story);

// Replaces a word among an entry's arguments.
void replace_argument(Value& entry, const std::string& word, const std::string& other);

// Returns the lines of the input text in a story's or a playground's actions.
std::vector<std::string> input_lines(const Value& tree, const Protocol& protocol);

}  // namespace ordain::explorer
