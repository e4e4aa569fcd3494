// Finds the things that a sentence is about, so that events can be matched with a violation.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ordain::explorer {

// Returns, in order and once each: names with a digit ("n2", "t5", "k3"), numbers with the word
// before them ("term 4"; an entry or a slot is an "index"), and each number alone ("#4").
std::vector<std::string> subjects_of(std::string_view sentence);

}  // namespace ordain::explorer
