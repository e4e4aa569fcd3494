// A command as a value: the user's own, or one that a report or a warning suggests.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/protocol.h"
#include "tools/files/warnings.h"

namespace ordain {

struct CommandLine {
  // A lone command's words are values of --arg, or else follow a final "--".
  enum class LoneCommand : uint8_t { as_options, last };

  std::string subcommand;
  ArgumentList arguments{};

  CommandLine with(std::string option, std::optional<std::string> value = {}) const;
  CommandLine with_all(const ArgumentList& more) const;
  CommandLine changed(const CommandChange& change) const;

  std::vector<std::string> words() const;
  // Returns the command as a shell reads it back, without the values of variables (variables.h).
  std::string text(LoneCommand style = LoneCommand::as_options) const;
};

// Returns the subcommand with the options that have named the registry's program, if it has one,
// and with the file, if there is one.
CommandLine suggested_command(const Registry& registry, const std::string& subcommand,
                              const std::string& file = "");

// Returns the arguments for a shell, each with a space before it.
std::string shell_text(const ArgumentList& arguments);

// Puts "./" before a path that would look like an option.
std::string as_path(const std::string& path);

}  // namespace ordain
