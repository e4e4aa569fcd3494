// A parsed command. Each subcommand derives from this, and adds the values of its own options.
#pragma once

#include <CLI/CLI.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/files/command_line.h"

namespace ordain::cli {

struct GivenSeed {
  std::string text;        // a number or a token; empty without --seed
  bool is_random = false;  // the job draws it

  // Throws InputError for a token.
  uint64_t value_or(uint64_t otherwise) const;
};

struct Command {
  CommandLine line;
  OutputOptions output;
  ScenarioOptions scenario;
  std::vector<std::string> paths;  // of scenarios, apart from that in `scenario`
  ProgramOptions program;
  GivenSeed seed;

  bool calls_handlers = false;  // the subcommand simulates in this process

  std::map<std::string, std::vector<std::string>> given;  // the words of each option, by long name

  bool has(const std::string& option) const { return given.contains(option); }
};

// Declares an option whose value is `read(name, text)`, which throws InputError for a malformed
// one.
template <class T, class Read>
CLI::Option* add_typed(CLI::App& verb, const char* name, T& to, Read read,
                       const std::string& about) {
  const auto take = [name, &to, read](const std::string& text) { to = read(name, text); };
  return verb.add_option_function<std::string>(name, take, about);
}

inline CLI::Option* add_time(CLI::App& verb, const char* name, std::optional<Duration>& to,
                             const std::string& about) {
  return add_typed(verb, name, to, read_duration, about)->option_text("TIME");
}

}  // namespace ordain::cli
