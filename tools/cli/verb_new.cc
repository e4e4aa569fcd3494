#include "tools/cli/verb_new.h"

#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "sim/scenario/value.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"
#include "tools/files/starter_scenario.h"
#include "tools/files/typed_command.h"
#include "tools/library/new/project.h"

namespace ordain::cli {
namespace {

struct NewOptions {
  std::string folder;
  std::string protocol = "raft";
  bool cluster = false;
  bool story = false;
  OutputOptions output;
};

void print_added_files(const NewProject& project, const std::string& folder) {
  const auto has = [&](const char* name) {
    return is_listed(name, project.files) || is_listed(name, project.kept);
  };
  const std::string start = has("Procfile") ? "Procfile" : "cluster.json";
  std::string text;
  if (!project.files.empty()) text += "Added " + join(project.files, ", ") + ".\n";
  if (!project.kept.empty()) text += "Kept the existing " + join(project.kept, ", ") + ".\n";
  text += has("Procfile") ? "\n1. Put the commands that start your servers into Procfile.\n"
                          : "\n1. Put the addresses of your servers into cluster.json.\n";
  text += "2. Put the requests that read and write a key into workload.py.\n3. Run it:\n\n";
  const std::string path = (std::filesystem::path(folder) / start).lexically_normal().string();
  const std::string test = "  " + command_of("test") + "--cluster " + shell_word(path);
  write_to(stdout, text + test + "\n" + test + " --faults auto --runs 20\n");
}

void print_new_project(const NewProject& project, const NewOptions& options) {
  if (options.output.json()) {
    write_to(stdout, write_value(Value::object()
                                     .with("folder", Value::string(options.folder))
                                     .with("name", Value::string(project.name))
                                     .with("files", Value::strings(project.files))));
  } else if (!options.output.quiet && project.is_addition) {
    print_added_files(project, options.folder);
  } else if (!options.output.quiet && options.cluster) {
    const std::string test = "\n  " + command_of("test") + "--cluster . ";
    write_to(
        stdout,
        "Created a server and its test in " + options.folder + ". To run it:\n\n  cd " +
            shell_word(options.folder) + test + "--runs 5" + test +
            "--var sync=never --runs 20 --until-failure\n\n"
            "The second test finds a lost write. README.md says how to use your own server.\n");
  } else if (!options.output.quiet) {
    const std::string program = "  build/" + project.name;
    write_to(stdout,
             "Created the protocol " + project.name + " in " + options.folder +
                 ". To build and test it:\n\n  cd " + shell_word(options.folder) +
                 "\n  cmake -B build && cmake --build build -j 2\n"
                 "  ctest --test-dir build\n" +
                 program + " run scenarios/swarm.json --seed 7\n" + program +
                 " fuzz scenarios/mutant.json --runs 100\n\n"
                 "The protocol is in src/server.cc. README.md describes the other files.\n");
  }
}

const Protocol& starter_protocol(const std::string& word) {
  const Registry& registry = builtin_registry();
  const Protocol* protocol = registry.find(protocol_called(registry, word));
  if (protocol != nullptr && !protocol->role_only && !protocol->runs_programs) return *protocol;
  throw InputError(
      "--protocol",
      Problem{"", "there is no starter scenario for " + describe(Value::string(word)),
              "systems: " + main_system_names(), did_you_mean(word, system_names(registry))});
}

std::string new_scenario_text(const Protocol& protocol, const NewOptions& options) {
  if (!options.story) {
    Value scenario = starter_scenario(protocol);
    scenario.erase("name");  // the file's name is the default, also in a copy
    return write_value(scenario);
  }
  std::string story = starter_story(protocol);
  if (!story.empty()) return story;
  throw InputError("--story", Problem{"", protocol.name + " offers no action for a story", "",
                                      "leave out --story for a scenario with random faults"});
}

void print_new_story(const std::string& path, const Protocol& protocol) {
  const auto step = [&](const std::string& purpose, const char* verb, const char* flags) {
    return "  " + purpose + command_of(verb) + shell_word(path) + flags + "\n";
  };
  std::string out = "Created " + path + ", a story for " + protocol.name + ".\n\n";
  out += step("Run it:                 ", "run", " --seed 1");
  out += step("Fuzz it:                ", "fuzz", " --faults auto --runs 100");
  out += step("Try every fault in it:  ", "explore", " --faults 1");
  out += step("Open it in a browser:   ", "serve", "");
  out += "\nThese list the entries that you can add:\n\n";
  out += "  " + command_of("list") + shell_word(protocol.name) + " actions\n";
  write_to(stdout, out + "  " + command_of("list") + "faults\n");
}

// Any name makes a project, even one that suggests a file.
void warn_of_unintended_project(const std::string& folder) {
  if (!folder.ends_with(".json") && !is_listed(folder, {"story", "scenario"})) return;
  write_lines(stderr, "warning",
              folder + " is a C++ project; for a story, remove that folder and run `" +
                  command_of("new") + shell_word(folder) + " --story --protocol raft`");
}

void write_new_scenario(const NewOptions& options) {
  const Protocol& protocol = starter_protocol(options.protocol);
  if (options.folder.empty() || options.folder.ends_with('/')) {
    throw InputError("NAME", Problem{"", "a scenario needs a file name", "", "try my.json"});
  }
  const std::string path = options.folder + (options.folder.ends_with(".json") ? "" : ".json");
  write_new_file({path, new_scenario_text(protocol, options)});
  if (options.output.json()) {
    write_to(stdout, write_value(Value::object()
                                     .with("protocol", Value::string(protocol.name))
                                     .with("files", Value::strings({path}))));
  } else if (!options.output.quiet && options.story) {
    print_new_story(path, protocol);
  } else if (!options.output.quiet) {
    write_to(stdout,
             "Created " + path + ", a scenario for " + protocol.name + ". To run it:\n\n  " +
                 command_of("run") + shell_word(path) + " --seed 7\n  " + command_of("fuzz") +
                 shell_word(path) +
                 " --runs 100\n\n"
                 "Each seed samples its faults. To choose them yourself, use `new --story`.\n");
  }
}

std::vector<std::string> taken_protocol_names() {
  std::vector<std::string> names;
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (!protocol.is_replaceable) names.push_back(protocol.name);
  }
  return names;
}

}  // namespace

void add_new_verb(CLI::App& app, int& status) {
  auto options = std::make_shared<NewOptions>();
  CLI::App* verb = app.add_subcommand("new", "Create a story, a scenario or a project");
  verb->add_option("NAME", options->folder, "a new JSON file, or a project's new or empty folder")
      ->required();
  verb->add_flag("--cluster", options->cluster,
                 "write a test of a server instead, or add one to a project")
      ->option_text(" ");
  verb->add_flag("--story", options->story,
                 "write a story: requests and faults in order, with their expected results")
      ->excludes("--cluster")
      ->option_text(" ");
  verb->add_option("--protocol", options->protocol,
                   "the story's system, such as 2pc; default: raft. Without --story, write a "
                   "scenario with random faults")
      ->option_text("NAME")
      ->excludes("--cluster");
  add_output_options(*verb, options->output);
  verb->get_option("--quiet")->description("print nothing");
  verb->footer(
      "The project has a replicated key-value protocol with an invariant and a\n"
      "mutant, scenarios, tests, a CMake build and a CI workflow.\n\n"
      "Exit status: 0 if the files were written, 2 otherwise.");
  verb->callback([options, verb, &status] {
    status = 0;
    if (options->story || verb->count("--protocol") > 0) return write_new_scenario(*options);
    print_new_project(options->cluster ? write_cluster_project(options->folder)
                                       : write_project(options->folder, taken_protocol_names()),
                      *options);
    if (!options->cluster && !options->output.quiet) warn_of_unintended_project(options->folder);
  });
}

}  // namespace ordain::cli
