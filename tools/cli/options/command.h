// A parsed command. Each subcommand derives from this, and adds the values of its own options.
#pragma once

#include <CLI/CLI.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/typed_value.h"
#include "tools/files/command_line.h"

namespace ordain::cli {

struct Command {
  CommandLine line;
  OutputOptions output;
  ScenarioOptions scenario;
  std::vector<std::string> paths;  // of scenarios, apart from that in `scenario`
  ProgramOptions program;
  Typed<uint64_t> seed;          // a token has only its text
  bool has_random_seed = false;  // the job draws it

  bool calls_handlers = false;  // the subcommand simulates in this process

  std::map<std::string, std::vector<std::string>> given;  // the words of each option, by long name
  std::optional<InputError> malformed;                    // the first error of a typed value

  bool has(const std::string& option) const { return given.contains(option); }

  // Declares an option whose value is `read(name, text)`.
  template <class T, class Read>
  CLI::Option* add_typed(CLI::App& verb, const char* name, Typed<T>& to, Read read,
                         const std::string& about) {
    const auto take = [this, name, &to, read](const std::string& text) {
      to.text = text;
      try {
        to.value = read(name, text);
      } catch (const InputError& error) {
        to.error = error;
        if (!malformed) malformed = error;
      }
    };
    return verb.add_option_function<std::string>(name, take, about);
  }
  CLI::Option* add_time(CLI::App& verb, const char* name, Typed<Duration>& to,
                        const std::string& about) {
    return add_typed(verb, name, to, read_duration, about)->option_text("TIME");
  }
};

}  // namespace ordain::cli
