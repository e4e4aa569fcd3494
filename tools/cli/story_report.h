// Reports how far one run, or a campaign, has followed its story.
#pragma once

#include "tools/cli/run_report.h"

namespace ordain::cli {

// These return "" if nothing has disturbed the story.
std::string story_rows(const RunReport& report, const Palette& palette);
std::string story_rows(const StoryEvidence& story, const Palette& palette);

// These write the JSON member "story", unless there is none.
void write_story(JsonWriter& out, const RunReport& report);
void write_story(JsonWriter& out, const StoryEvidence& story);

}  // namespace ordain::cli
