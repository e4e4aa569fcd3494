// Reads the object under a story's "when", "expect" or "never".
#pragma once

#include "sim/scenario/story/story_reader.h"
#include "sim/story/story_pattern.h"

namespace ordain {

StoryPattern read_story_trigger(const At& at, const StoryContext& context, Reading& reading);
StoryPattern read_story_expectation(const At& at, const StoryContext& context, Reading& reading);

// Returns what the fault rule knows of a pattern: no conditions, and only roles such as "majority".
Value event_type_of(Value pattern);

void bind_servers(StoryPattern& pattern, Binding& binding);

}  // namespace ordain
