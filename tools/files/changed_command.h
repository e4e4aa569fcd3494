// Lets a warning print the user's own command, with the change that it recommends.
#pragma once

#include <string>
#include <vector>

namespace ordain {

struct CommandChange {
  struct Option {
    std::string name;     // of an option that takes a value
    std::string value{};  // empty: any
  };
  std::vector<Option> dropped{};
  std::vector<std::string> added{};
};

// `words` begin with the subcommand, and have a tested program's arguments as values of --arg.
void remember_command(std::vector<std::string> words);

// Begins a warning's last line, which is printed as it is, so that its command can be copied.
inline constexpr const char* kCommandLine = "\n  ";

// Returns that line: "PURPOSE: ordain run ...". The library has no command, and gets "".
std::string changed_command(const std::string& purpose, const CommandChange& change);

}  // namespace ordain
