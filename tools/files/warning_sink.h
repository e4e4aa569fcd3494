// A warning as a value. The handler of warnings.h is an adapter, which gets only its text.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/files/command_line.h"

namespace ordain {

struct Warning {
  std::string text;
  std::optional<CommandChange> change{};  // of the user's command, which would avoid the warning
  // A command may load its scenario several times, as for each point of a sweep, so an equal
  // warning is shown only once. That would be wrong for one about each of several files or runs.
  bool may_repeat = false;
};
using Warnings = std::vector<Warning>;

void set_warning_sink(std::function<void(const Warning&)> sink);
void report_warnings(const Warnings& warnings);

}  // namespace ordain
