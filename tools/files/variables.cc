#include "tools/files/variables.h"

#include <algorithm>
#include <cstdlib>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain {
namespace {

bool is_part_of_variable_name(char c) {
  return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

std::string as_shell_name(std::string name) {
  std::ranges::replace_if(
      name, [](char c) { return !is_part_of_variable_name(c); }, '_');
  return name;
}

// `env` may follow another wrapper, such as `timeout 60`, and accepts any name.
std::vector<size_t> places_of_assignments(const std::vector<std::string>& command) {
  std::vector<size_t> out;
  size_t at = 0;
  for (; at < command.size(); out.push_back(at++)) {
    const size_t name = size_of_variable_name(command[at]);
    if (name == 0 || command[at].compare(name, 1, "=") != 0) break;
  }
  for (bool follows_env = false; at < command.size(); ++at) {
    const std::string& word = command[at];
    if (follows_env && word.starts_with('-')) {
      if (is_listed(word, {"-u", "--unset", "-C", "--chdir"})) ++at;
    } else if (follows_env && word.find('=', 1) != std::string::npos) {
      out.push_back(at);
    } else {
      follows_env = word == "env" || word.ends_with("/env");
    }
  }
  return out;
}

std::string withheld_assignment(const std::string& assignment) {
  const std::string name = NameAndValue(assignment).name;
  return name + "=$" + name;
}

}  // namespace

size_t size_of_variable_name(std::string_view text) {
  if (text.empty() || (text.front() >= '0' && text.front() <= '9')) return 0;
  return static_cast<size_t>(std::ranges::find_if_not(text, is_part_of_variable_name) -
                             text.begin());
}

std::vector<std::string> assignments_in(const std::vector<std::string>& command) {
  std::vector<std::string> out;
  for (const size_t at : places_of_assignments(command)) out.push_back(command[at]);
  return out;
}

std::vector<std::string> without_values(std::vector<std::string> command) {
  for (const size_t at : places_of_assignments(command))
    command[at] = withheld_assignment(command[at]);
  return command;
}

std::vector<std::string> with_exported_values(std::vector<std::string> command) {
  for (const size_t at : places_of_assignments(command)) {
    if (command[at] == withheld_assignment(command[at]))
      command[at] = assignment_of("the command", NameAndValue(command[at]).name);
  }
  return command;
}

std::string exported_name(const std::string& option, const std::string& name) {
  return option == "--var" ? "VAR_" + as_shell_name(name) : name;
}

std::string assignment_of(const std::string& option, const std::string& variable) {
  const size_t equals = variable.find('=');
  if (equals != std::string::npos && equals > 0) return variable;
  if (const char* value = std::getenv(exported_name(option, variable).c_str()))
    return variable + "=" + value;
  const std::string name = name_for_error(variable);
  throw InputError(
      option, Problem{"", '"' + name + (equals == 0 ? "\" has no name" : "\" has no value"), "",
                      "printed commands omit the values, so write NAME=VALUE, or export " +
                          (name == variable ? exported_name(option, name) : "the variable")});
}

std::string name_for_error(const std::string& variable) {
  const auto separator = std::ranges::find_if_not(variable, is_part_of_variable_name);
  return std::string(variable.begin(), separator) + (separator == variable.end() ? "" : "...");
}

std::string script_reference(const std::string& option, const std::string& name) {
  return "\"${" + as_shell_name(exported_name(option, name)) +
         "?set it to its value in the test}\"";
}

}  // namespace ordain
