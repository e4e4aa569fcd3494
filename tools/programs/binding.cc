#include "tools/programs/binding.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "protocols/maelstrom/registration.h"
#include "sim/base/error.h"
#include "tools/files/warnings.h"
#include "tools/programs/launcher.h"

namespace ordain::programs {
namespace {

// The text after a mistyped separator may be a secret.
std::string without_value(const std::string& variable) {
  const auto separator = std::find_if(variable.begin(), variable.end(), [](unsigned char each) {
    return std::isalnum(each) == 0 && each != '_';
  });
  return std::string(variable.begin(), separator) + (separator == variable.end() ? "" : "...");
}

std::string assignment_of(const std::string& variable) {
  const size_t equals = variable.find('=');
  if (equals != std::string::npos && equals > 0) return variable;
  if (const char* value = std::getenv(variable.c_str())) return variable + "=" + value;
  throw InputError(
      "--env",
      Problem{"",
              "\"" + without_value(variable) + (equals == 0 ? "\" has no name" : "\" has no value"),
              "NAME=VALUE, or the name of a variable that is set",
              "printed commands omit the values, so add the value or export the variable"});
}

// Word processors and web pages replace hyphens with dashes, which turns a flag into an argument.
void warn_of_dashes(const std::string& argument) {
  for (const char* dash : {"\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2015", "\u2212"}) {
    if (!argument.starts_with(dash)) continue;
    report_warning("\"" + argument +
                   "\" begins with a typographic dash, so it is passed to the program; if it is a "
                   "flag, type it with two hyphens");
  }
}

}  // namespace

ProgramCommand program_command(const std::string& bin, const std::vector<std::string>& arguments,
                               const std::vector<std::string>& variables) {
  ProgramCommand command{bin, arguments, {}};
  for (const std::string& each : variables) command.environment.push_back(assignment_of(each));
  return command;
}

Protocol bind_program(const std::string& bin, const std::vector<std::string>& arguments,
                      const std::vector<std::string>& variables) {
  for (const std::string& argument : arguments) warn_of_dashes(argument);
  return maelstrom::protocol(make_launcher(program_command(bin, arguments, variables)));
}

}  // namespace ordain::programs
