// The account of a story in the records of workers, shards and resume files.
#pragma once

#include "sim/check/conclusion/conclusion.h"
#include "sim/explore/campaign/wire.h"

namespace ordain {

void write_story_account(WireWriter& out, const StoryEvidence& story);
// A record of engine 0.12 ends before it. Its account then has the counts of `story.checks`.
void read_story_account(WireReader& in, StoryEvidence& story);

}  // namespace ordain
