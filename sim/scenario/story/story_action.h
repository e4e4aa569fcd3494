// Reads a story's entry that names one of the protocol's actions.
#pragma once

#include "sim/scenario/story/story_reader.h"

namespace ordain {

// The texts that spell each key's number, such as "7", "007" and "k7", in the order of their use.
using NumberedKeys = std::map<uint64_t, std::vector<std::string>>;

// Fills in the story's last entry, and adds its words. No word gets one of the `numbered_keys`, to
// which the entry adds its own.
void read_story_action(const StorySource& source, const ClusterPlan& plan, const ActionSpec& action,
                       StorySpec& story, NumberedKeys& numbered_keys, Reading& reading);

// Returns JSON without its quotes and outer braces: "isolate leader".
std::string plain_json(const Value& value);

}  // namespace ordain
