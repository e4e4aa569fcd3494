// Writes a loaded scenario so that it runs again elsewhere, with the same inputs.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the text to write to `saved_file`. It carries short inputs and, as far as they fit, those
// without a file; it refers to the others (input_reference.h). Throws InputError.
std::string portable_text(Value tree, const std::string& saved_file);

// Returns a text that carries all inputs, for a page. Throws InputError, with `option` as its
// source, if they are too large or not text.
std::string self_contained_text(Value tree, const std::string& option);

// Saves a scenario that was read from a pipe, or with a piped input, in a temporary folder that
// only this user can read, and returns its path. Throws InputError.
std::string keep_piped_scenario(const Scenario& scenario);

}  // namespace ordain
