#include "tools/files/command_line.h"

#include <algorithm>

#include "sim/core/program.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"

namespace ordain {
namespace {

// The values of --bin and --arg are the words of one command.
ArgumentList without_values_in_command(ArgumentList arguments) {
  std::vector<std::string*> places;
  for (const std::string_view option : {"--bin", "--arg"}) {
    for (Argument& each : arguments) {
      if (each.option == option && each.value) places.push_back(&*each.value);
    }
  }
  std::vector<std::string> words;
  words.reserve(places.size());
  for (const std::string* place : places) words.push_back(*place);
  words = without_values(std::move(words));
  for (size_t i = 0; i < words.size(); ++i) *places[i] = words[i];
  return arguments;
}

}  // namespace

CommandLine CommandLine::with(std::string option, std::optional<std::string> value) const {
  return with_all({{std::move(option), std::move(value)}});
}

CommandLine CommandLine::with_all(const ArgumentList& more) const {
  CommandLine out = *this;
  out.arguments.insert(out.arguments.end(), more.begin(), more.end());
  return out;
}

CommandLine CommandLine::changed(const CommandChange& change) const {
  CommandLine out = *this;
  for (const Argument& dropped : change.dropped) {
    std::erase_if(out.arguments, [&](const Argument& each) {
      return each.option == dropped.option && (!dropped.value || each.value == dropped.value);
    });
  }
  // The added options must not follow it.
  std::erase_if(out.arguments, [](const Argument& each) { return each.option == "--"; });
  return out.with_all(change.added);
}

std::vector<std::string> CommandLine::words() const {
  std::vector<std::string> out{subcommand};
  for (const auto& [option, value, is_attached] : arguments) {
    if (!option.empty()) out.push_back(is_attached ? option + "=" + *value : option);
    if (value && !is_attached) out.push_back(*value);
  }
  return out;
}

std::string CommandLine::text(LoneCommand style) const {
  const bool is_last =
      style == LoneCommand::last && std::ranges::count(arguments, "--bin", &Argument::option) == 0;
  std::string out = command_of(subcommand), last;
  out.pop_back();
  for (const Argument& each : without_values_in_command(arguments)) {
    if (is_last && each.option == "--arg") {
      last += " " + shell_quoted(*each.value);
    } else {
      out += shell_text({each});
    }
  }
  return last.empty() ? out : out + " --" + last;
}

CommandLine suggested_command(const Registry& registry, const std::string& subcommand,
                              const std::string& file) {
  CommandLine out{subcommand};
  for (const Protocol& protocol : registry.protocols()) {
    if (protocol.launcher == nullptr) continue;
    for (const auto& [option, value] : protocol.launcher->named_by)
      out.arguments.push_back({option, value});
  }
  return file.empty() ? out : out.with("", as_path(file));
}

std::string shell_text(const ArgumentList& arguments) {
  std::string out;
  for (const auto& [option, value, is_attached] : arguments) {
    if ((option == "--env" || option == "--var") && value) {
      out += " " + variable_option(option, *value);
    } else if (is_attached && option != "--arg") {
      out += " " + shell_quoted(option + "=" + *value);
    } else {
      if (!option.empty()) out += " " + shell_quoted(option);
      if (value) out += " " + shell_quoted(*value);
    }
  }
  return out;
}

std::string as_path(const std::string& path) {
  return path.size() > 1 && path.front() == '-' ? "./" + path : path;
}

}  // namespace ordain
