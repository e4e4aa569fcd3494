// Makes the documents' paths (scenarios/..., tests/..., tools/examples/...) work outside a
// checkout, where they name the files that came with the program. The user's own files always take
// precedence.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace ordain::cli {

// Returns the folder above the shipped `scenarios`, with its slash; "" if that is the working
// directory or there is none.
std::string shipped_root();

// Returns the option that `word` names if it takes a value, else null.
const CLI::Option* awaits_value(const CLI::App& verb, const std::string& word);

// Returns the command line (without the program's name) with each input that names
// shipped files replaced by these files. Expands the wildcards that the shell could not match.
std::vector<std::string> with_shipped_paths(const CLI::App& app,
                                            const std::vector<std::string>& words);

// Returns the shipped scenarios and folders ("scenarios/raft/") that continue `begun`. Returns none
// if the working directory has its own `scenarios`, which the shell completes.
std::vector<std::string> shipped_completions(const std::string& begun);

}  // namespace ordain::cli
