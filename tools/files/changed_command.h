// Lets a warning print the user's own command, with the change that it recommends.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace ordain {

struct CommandChange {
  struct Option {
    std::string name;     // of an option that takes a value
    std::string value{};  // empty: any
  };
  std::vector<Option> dropped{};
  std::vector<std::string> added{};
  std::pair<std::string, std::string> scenario{};  // the typed word, and its replacement
};

// `words` begin with the subcommand, and have a tested program's arguments as values of --arg.
void remember_command(std::vector<std::string> words);

// Returns a further line for a warning: "\nPURPOSE: ordain run ...". The library has no command,
// and gets "".
std::string changed_command(const std::string& purpose, const CommandChange& change);

}  // namespace ordain
