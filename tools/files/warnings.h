// Warnings are values. A function returns them, or hands each to the receiver that it was given.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ordain {

struct Argument {
  std::string option;  // empty for a file or another plain word
  std::optional<std::string> value{};
  bool is_attached = false;  // as in --seed=7
};
using ArgumentList = std::vector<Argument>;

struct CommandChange {
  std::string purpose;     // "for all swarms"
  ArgumentList dropped{};  // an option without a value stands for all of its values
  ArgumentList added{};
};

struct Warning {
  std::string text;
  std::optional<CommandChange> change{};  // of the user's command, which would avoid the warning
  // A command may load its scenario several times, as for each point of a sweep, so an equal
  // warning is shown only once. That would be wrong for one about each of several files or runs.
  bool may_repeat = false;
};
using Warnings = std::vector<Warning>;

// A receiver, for warnings that must not wait for the end of long work, or be lost to its error.
using Warn = std::function<void(const Warning&)>;

// For work that is only a trial, or that repeats what has already warned.
inline void ignore_warning(const Warning& /*warning*/) {}

// The receiver of the library's public functions, if their caller gives none. It calls the handler,
// or else writes to stderr.
void pass_to_warning_handler(const Warning& warning);
// Replaces that handler for the whole process.
void set_warning_handler(std::function<void(const std::string&)> handler);

}  // namespace ordain
