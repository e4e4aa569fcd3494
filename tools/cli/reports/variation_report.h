// The report of `explore STORY`, as text and as JSON.
#pragma once

#include <ordain/explore.h>

#include <string>

#include "tools/cli/terminal.h"

namespace ordain::cli {

std::string variations_text(const Registry& registry, const api::ExploreStoryOutcome& outcome,
                            const Palette& palette);
std::string variations_json(const Scenario& story, const api::ExploreStoryOutcome& outcome);

}  // namespace ordain::cli
