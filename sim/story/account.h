// Decides the outcome of each entry of a story in one run. tools/docs/scenarios.md has the rule.
#pragma once

#include "sim/core/story_account.h"
#include "sim/story/story_progress.h"

namespace ordain {

class World;
struct StruckFault;

// The properties of a run that its world does not know.
struct AccountedRun {
  uint64_t seed = 0;
  bool has_random_faults = false, has_violation = false, has_passed = true;
  bool has_ended = true;  // otherwise a link fault may still meet a message
};

// Requires a world with a story. A partition counts as idle only if `struck` marks it so.
StoryAccount account_of(const World& world, const std::vector<StruckFault>& struck,
                        const AccountedRun& run);

// The director calls this wherever a window may begin, so that it need not watch every event.
void note_outages(const World& world, StoryProgress& progress);
// Records which actions have taken effect, from the facts that the world has observed.
void note_effects(World& world);
// Records the servers and the interval that an `expect` or `never` has watched, at its end.
void note_coverage(const World& world, uint32_t index, StoryProgress& progress);
// Returns whether the pattern has "same", and at most one of its servers is up.
bool lacks_servers_to_compare(const World& world, const StoryPattern& pattern);

}  // namespace ordain
