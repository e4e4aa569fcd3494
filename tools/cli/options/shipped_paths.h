// Makes the documents' paths (scenarios/..., tests/..., tools/examples/...) work outside a
// checkout, where they name the files that came with the program. The user's own files always take
// precedence.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "tools/files/command_line.h"

namespace ordain::cli {

// Returns the folder above the shipped `scenarios`, with its slash; "" if that is the working
// directory or there is none.
std::string shipped_root();

// Returns the option that `word` names if it takes a value, else null.
const CLI::Option* awaits_value(const CLI::App& verb, const std::string& word);

// Replaces each input that names shipped files by these files. Expands the wildcards that the
// shell could not match.
ArgumentList with_shipped_paths(const ArgumentList& arguments);

// Returns the shipped scenarios and folders ("scenarios/raft/") that continue `begun`. Returns none
// if the working directory has its own `scenarios`, which the shell completes.
std::vector<std::string> shipped_completions(const std::string& begun);

}  // namespace ordain::cli
