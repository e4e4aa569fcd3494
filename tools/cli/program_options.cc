#include "tools/cli/program_options.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "tools/cli/shipped_paths.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

const Registry* current_binding = nullptr;

// Makes each scenario of the protocol fail to load, with this problem.
void make_unusable(Registry& registry, const Protocol& protocol, const Problem& problem) {
  Protocol refusing = protocol;
  refusing.prepare = [problem](const ClusterPlan&) -> std::vector<Problem> {
    throw InputError("", problem);
  };
  registry.replace(std::move(refusing));
}

std::string typed_options(const ProgramOptions& options) {
  std::string out = "--bin " + shell_word(options.bin) + " ";
  for (const std::string& each : options.arguments) out += "--arg " + shell_quoted(each) + " ";
  for (const std::string& each : options.environment) out += "--env " + shell_quoted(each) + " ";
  return out;
}

bool is_bin_option(const std::string& word) {
  return word == "--bin" || word.starts_with("--bin=");
}

// Returns how many files the subcommand takes.
int files_taken(const CLI::App& verb) {
  for (const CLI::Option* option : verb.get_options()) {
    if (option->get_positional()) return option->get_items_expected_max();
  }
  return 0;
}

}  // namespace

void add_program_options(CLI::App& verb, ProgramOptions& options) {
  CLI::Option* bin =
      verb.add_option("--bin", options.bin,
                      "the program that each node runs; its arguments follow it, or follow --")
          ->check([](const std::string& text) { return text.empty() ? "the path is empty" : ""; })
          ->option_text("FILE");
  verb.add_option("--arg", options.arguments, "an argument for the program; repeatable")
      ->allow_extra_args(false)
      ->needs(bin)
      ->option_text("WORD");
  verb.add_option("--env", options.environment,
                  "set a variable for the program, which does not inherit yours; repeatable")
      ->allow_extra_args(false)
      ->needs(bin)
      ->option_text("NAME=VALUE");
}

void refuse_program_option(CLI::App& verb, const std::string& reason) {
  const auto refuse = [reason](const std::string&) {
    throw InputError("--bin", Problem{"", reason, "", ""});
  };
  verb.add_option_function<std::string>("--bin", refuse)->group("");
}

std::vector<std::string> with_program_arguments(const CLI::App& app,
                                                const std::vector<std::string>& words) {
  if (std::none_of(words.begin(), words.end(), is_bin_option)) return words;
  const auto verbs =
      app.get_subcommands([&](const CLI::App* verb) { return verb->get_name() == words.front(); });
  if (verbs.empty() || verbs.front()->get_option_no_throw("--arg") == nullptr) return words;
  const CLI::App& verb = *verbs.front();
  std::vector<std::string> out{words.front()};
  int files_left = files_taken(verb);
  bool has_file = false, options_ended = false;
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (!options_ended && word == "--") {
      options_ended = true;
    } else if (!options_ended && word.size() > 1 && word.front() == '-') {
      out.push_back(word);
      if (has_file && is_bin_option(word)) files_left = 0;
      if (awaits_value(verb, word) != nullptr && i + 1 < words.size()) out.push_back(words[++i]);
    } else if (!options_ended && files_left > 0) {
      out.push_back(word);
      has_file = true;
      --files_left;
    } else {
      out.insert(out.end(), {"--arg", word});
    }
  }
  return out;
}

BoundProgram::BoundProgram(const ProgramOptions& options) : registry_(builtin_registry()) {
  const bool named = !options.bin.empty();
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.runs_programs == named) continue;
    const std::string servers = "the servers of the protocol \"" + protocol.name + "\" are ";
    make_unusable(registry_, protocol,
                  named ? Problem{"", servers + "built into Ordain and run no program", "",
                                  "leave out --bin, or use a scenario that `ordain test` saved"}
                        : Problem{"", servers + "a program, and a file never names one", "",
                                  "add --bin PROGRAM"});
  }
  if (named) {
    if (program_binder() == nullptr) {
      throw InputError("--bin", Problem{"", "this build cannot run programs", "",
                                        "build with -DORDAIN_WHOLE=ON"});
    }
    catch_all_signals();  // the launcher has a folder to remove
    survive_failed_writes();
    registry_.replace(program_binder()(options.bin, options.arguments, options.environment));
    set_program_options(typed_options(options));
  }
  current_binding = &registry_;
}

BoundProgram::BoundProgram(const char* refusal) : registry_(builtin_registry()) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.runs_programs) make_unusable(registry_, protocol, {"", refusal, "", ""});
  }
  current_binding = &registry_;
}

BoundProgram::~BoundProgram() {
  current_binding = nullptr;
  set_program_options("");
}

const Registry& bound_registry() {
  return current_binding != nullptr ? *current_binding : builtin_registry();
}

}  // namespace ordain::cli
