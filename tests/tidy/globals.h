// Finds the mutable globals of a file.
#pragma once

#include <string>
#include <vector>

#include "tests/tidy/source_tree.h"

namespace ordain::tidy {

// Returns the variables that a namespace defines, and the static or thread_local ones of classes
// and functions, unless they are constant. A pointer is constant only if its target is, too. Each
// finding's `what` is the variable's name.
std::vector<Finding> mutable_globals(const std::string& path, const std::vector<Token>& tokens);

}  // namespace ordain::tidy
