// Reports how far one run, or a campaign, has followed its story.
#pragma once

#include "tools/cli/run_report.h"

namespace ordain::cli {

// These return nothing if each entry held, and nothing disturbed the story.
Blocks story_rows(const RunReport& report);
Blocks story_rows(const StoryEvidence& story);
Blocks account_lines(const StoryEvidence& story);  // only the entries

// These write the JSON members "account" and "story", unless there is no story.
void write_story(JsonWriter& out, const RunReport& report);
void write_story(JsonWriter& out, const StoryEvidence& story);

}  // namespace ordain::cli
