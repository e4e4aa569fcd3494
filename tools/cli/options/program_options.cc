#include "tools/cli/options/program_options.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "tools/cli/options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/subcommands.h"
#include "tools/files/command_line.h"

namespace ordain::cli {
namespace {

constexpr std::string_view kClusterProtocol = "cluster";

// Returns why these options cannot run the protocol.
Problem mismatch_of(const Protocol& protocol, const ProgramOptions& options) {
  const std::string servers = "the servers of the protocol \"" + protocol.name + "\" are ";
  const std::string given = options.names_command() ? "the command"
                            : options.bin.empty()   ? "--cluster"
                                                    : "--bin";
  if (!protocol.runs_programs) {
    return {"", servers + "built into Ordain and run no program", "",
            "leave out " + given + ", or use a scenario that `ordain test` saved"};
  }
  const std::string verb = options.names_programs() ? "replace " + given + " with " : "add ";
  if (protocol.name == kClusterProtocol) {
    return {"", "a saved run never names its command or its cluster file", "",
            verb + "the tested command after --, or " + verb + "--cluster FILE"};
  }
  return {"", servers + "a program, and a file never names one", "", verb + "--bin PROGRAM"};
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

// Returns the words with those of a lone command as values of --arg. `replay -- FILE` has none.
std::vector<std::string> with_lone_command(const CLI::App& verb, std::vector<std::string> words) {
  if (!verb.get_option("--arg")->get_needs().empty()) return words;
  int files_left = files_taken(verb);
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (word == "--cluster" || word.starts_with("--cluster=")) break;
    if (word == "--" && files_left <= 0) {
      std::vector<std::string> out(words.begin(), words.begin() + static_cast<ptrdiff_t>(i));
      while (++i < words.size()) out.insert(out.end(), {"--arg", words[i]});
      return out;
    }
    if (word == "--") break;
    if (!word.starts_with('-') || word == "-") --files_left;
    if (awaits_value(verb, word) != nullptr) ++i;
  }
  return words;
}

}  // namespace

void add_bin_options(CLI::App& verb, ProgramOptions& options) {
  CLI::Option* bin =
      verb.add_option("--bin", options.bin,
                      "the program that each node runs; its arguments follow it, or follow --")
          ->option_text("FILE");
  verb.add_option("--arg", options.arguments, "an argument for the program; repeatable")
      ->allow_extra_args(false)
      ->needs(bin)
      ->option_text("WORD");
  verb.add_option("--env", options.environment,
                  "set a variable for the program, which does not inherit yours; NAME alone passes "
                  "yours on; repeatable")
      ->allow_extra_args(false)
      ->needs(bin)
      ->option_text("NAME=VALUE");
}

void add_cluster_options(CLI::App& verb, ProgramOptions& options) {
  CLI::Option* cluster =
      verb.add_option("--cluster", options.cluster,
                      "the Procfile or cluster file of real servers and their clients")
          ->option_text("FILE");
  verb.add_option(
          "--var", options.variables,
          "set a variable of the cluster file; NAME alone takes the value of your VAR_NAME; "
          "repeatable")
      ->allow_extra_args(false)
      ->needs(cluster)
      ->option_text("NAME=VALUE");
}

void add_program_options(CLI::App& verb, ProgramOptions& options) {
  add_bin_options(verb, options);
  add_cluster_options(verb, options);
  verb.get_option("--cluster")->excludes("--bin", "--arg", "--env");
  for (const char* name : {"--arg", "--env"})
    verb.get_option(name)->remove_needs(verb.get_option("--bin"));
  verb.get_option("--arg")->description(
      "an argument for the program; without --bin, a word of the command after --; repeatable");
  verb.add_option("--driver", options.driver, "the lab's driver, for a scenario that has one")
      ->needs("--bin")
      ->option_text("FILE");
}

std::vector<std::string> with_program_arguments(const CLI::App& verb,
                                                const std::vector<std::string>& words) {
  if (verb.get_option_no_throw("--arg") == nullptr) return words;
  if (std::none_of(words.begin(), std::find(words.begin(), words.end(), "--"), is_bin_option)) {
    std::vector<std::string> with_command = with_lone_command(verb, words);
    if (with_command != words || std::none_of(words.begin(), words.end(), is_bin_option))
      return with_command;
  }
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

std::optional<programs::ClusterDefaults> bind_programs(const ProgramOptions& options,
                                                       Registry& registry, const Warn& warn,
                                                       const SavedRuns& saved) {
  if (!options.cluster.empty() || options.names_command()) {
    const WholeProgram& whole = whole_program();
    const SavedProgram earlier = read_saved_program(saved);
    programs::BoundCluster bound =
        options.names_command()
            ? whole.bind_command(options.arguments, options.environment, earlier, warn)
            : whole.bind_cluster(options.cluster, options.variables, earlier, warn);
    registry.replace(std::move(bound.protocol));
    return std::move(bound.defaults);
  }
  if (const Protocol* cluster = registry.find(kClusterProtocol)) {
    make_unusable(registry, *cluster, mismatch_of(*cluster, options));
  }
  if (options.bin.empty()) return std::nullopt;
  Protocol bound = whole_program().bind_program(options.bin, options.arguments, options.environment,
                                                read_saved_program(saved));
  if (!options.driver.empty()) {
    bound = whole_program().bind_driver(bound, options.driver);
  }
  registry.replace(std::move(bound));
  return std::nullopt;
}

void refuse_mismatches(const ProgramOptions& options, Registry& registry) {
  if (!options.environment.empty() && !options.names_programs()) {
    throw InputError("", Problem{"", "--env requires --bin, or a command after --", "", ""});
  }
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.runs_programs || options.names_programs())
      make_unusable(registry, protocol, mismatch_of(protocol, options));
  }
}

void make_unusable(Registry& registry, const Protocol& protocol, const Problem& problem) {
  Protocol refusing = protocol;
  refusing.prepare = [problem](const ClusterPlan&) -> std::vector<Problem> {
    throw InputError("", problem);
  };
  // The loader would otherwise report each node's name as unknown.
  if (protocol.name == kClusterProtocol) {
    refusing.check_config = refusing.prepare;
    refusing.complete_story = [](const Value& /*story*/) {
      throw InputError(
          "", Problem{"", "a story never names its cluster file", "", "add --cluster FILE"});
    };
  }
  registry.replace(std::move(refusing));
}

std::vector<std::pair<std::string, std::string>> ProgramOptions::typed() const {
  std::vector<std::pair<std::string, std::string>> out;
  if (!cluster.empty()) out.emplace_back("--cluster", as_path(cluster));
  if (!bin.empty()) out.emplace_back("--bin", as_path(bin));
  if (!driver.empty()) out.emplace_back("--driver", as_path(driver));
  for (const std::string& each : variables) out.emplace_back("--var", each);
  for (const std::string& each : arguments) out.emplace_back("--arg", each);
  for (const std::string& each : environment) out.emplace_back("--env", each);
  return out;
}

}  // namespace ordain::cli
