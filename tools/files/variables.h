// The variables of a command line. Their values may be secrets, so Ordain prints and saves only
// their names, and takes a value that is left out from its own environment.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ordain {

// Returns the length of the variable's name with which the text starts.
size_t size_of_variable_name(std::string_view text);

// Returns the words NAME=VALUE that precede a command's program, or that follow `env`.
std::vector<std::string> assignments_in(const std::vector<std::string>& command);
// Replaces each of those words with NAME=$NAME.
std::vector<std::string> without_values(std::vector<std::string> command);
// Does the reverse. Throws InputError if a variable is not exported.
std::vector<std::string> with_exported_values(std::vector<std::string> command);

// Returns the exported variable that has the value for `OPTION NAME`. The names of a cluster file's
// variables get a prefix, because they are common words.
std::string exported_name(const std::string& option, const std::string& name);
// Returns NAME=VALUE for a value of --env or --var, which may be NAME alone. Throws InputError.
std::string assignment_of(const std::string& option, const std::string& variable);
// Returns the name, and "..." for the rest. The text after a mistyped separator may be a secret.
std::string name_for_error(const std::string& variable);

// Returns the word with which a script reads the exported variable, or fails without it.
std::string script_reference(const std::string& option, const std::string& name);

}  // namespace ordain
