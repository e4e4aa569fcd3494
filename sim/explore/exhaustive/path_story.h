// A path of the search in sentences, a line a step and a line a fact worth telling.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/explore/exhaustive/search.h"

namespace ordain {

// `tell` gives a fact's sentence without its subject, "" for what is not told (teller()).
std::vector<StoryLine> tell_path(GlobalModel& model, const ExplorePath& path,
                                 const std::function<std::string(const FactEvent&)>& tell);

}  // namespace ordain
