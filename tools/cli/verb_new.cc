// `ordain new NAME`: writes a story, a scenario, or a project with a working protocol or server.
#include <CLI/CLI.hpp>
#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "sim/scenario/value.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/cli/options.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/typed_command.h"
#include "tools/library/new/project.h"

namespace ordain::cli {
namespace {

struct NewCommand : Command {
  std::string folder;
  std::string protocol = "raft";
  bool cluster = false;
  bool story = false;
};

std::string added_files_text(const NewProject& project, const std::string& folder) {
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
  return text + test + "\n" + test + " --faults auto --runs 20\n";
}

std::string new_project_text(const NewProject& project, const NewCommand& options) {
  if (project.is_addition) return added_files_text(project, options.folder);
  if (options.cluster) {
    const std::string test = "\n  " + command_of("test") + "--cluster . ";
    return "Created a server and its test in " + options.folder + ". To run it:\n\n  cd " +
           shell_word(options.folder) + test + "--runs 5" + test +
           "--var sync=never --runs 20 --until-failure\n\n"
           "The second test finds a lost write. README.md says how to use your own server.\n";
  }
  const std::string program = "  build/" + project.name;
  return "Created the protocol " + project.name + " in " + options.folder +
         ". To build and test it:\n\n  cd " + shell_word(options.folder) +
         "\n  cmake -B build && cmake --build build -j 2\n"
         "  ctest --test-dir build\n" +
         program + " run scenarios/swarm.json --seed 7\n" + program +
         " fuzz scenarios/mutant.json --runs 100\n\n"
         "The protocol is in src/server.cc. README.md describes the other files.\n";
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

std::string new_scenario_text(const Protocol& protocol, const NewCommand& options) {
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

std::string new_story_text(const std::string& path, const Protocol& protocol) {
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
  return out + "  " + command_of("list") + "faults\n";
}

Report write_new_scenario(const Job& job, const NewCommand& options) {
  const Protocol& protocol = starter_protocol(options.protocol);
  if (options.folder.empty() || options.folder.ends_with('/')) {
    throw InputError("NAME", Problem{"", "a scenario needs a file name", "", "try my.json"});
  }
  const std::string path = options.folder + (options.folder.ends_with(".json") ? "" : ".json");
  write_new_file({path, new_scenario_text(protocol, options)});
  const auto text = [&] {
    if (options.story) return new_story_text(path, protocol);
    return "Created " + path + ", a scenario for " + protocol.name + ". To run it:\n\n  " +
           command_of("run") + shell_word(path) + " --seed 7\n  " + command_of("fuzz") +
           shell_word(path) +
           " --runs 100\n\n"
           "Each seed samples its faults. To choose them yourself, use `new --story`.\n";
  };
  const Value json = Value::object()
                         .with("protocol", Value::string(protocol.name))
                         .with("files", Value::strings({path}));
  return make_report(job.output, 0, job.output.quiet ? "" : text(), members_of(json));
}

Report create(const Job& job, const NewCommand& options) {
  if (options.story || options.has("--protocol")) return write_new_scenario(job, options);
  const std::string& folder = options.folder;
  const NewProject project = options.cluster ? write_cluster_project(folder)
                                             : write_project(folder, builtin_registry().names());
  const Value json = Value::object()
                         .with("folder", Value::string(folder))
                         .with("name", Value::string(project.name))
                         .with("files", Value::strings(project.files));
  Report out = make_report(
      job.output, 0, job.output.quiet ? "" : new_project_text(project, options), members_of(json));
  // Any name makes a project, even one that suggests a file.
  if (!options.cluster && !job.output.quiet &&
      (folder.ends_with(".json") || is_listed(folder, {"story", "scenario"}))) {
    out.add({{folder + " is a C++ project; for a story, remove that folder and run `" +
              command_of("new") + shell_word(folder) + " --story --protocol raft`"}});
  }
  return out;
}

}  // namespace

void add_new_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<PlainJob<create, NewCommand>>("new", "Create a story, a scenario or a project");
  verb.add_option("NAME", command.folder, "a new JSON file, or a project's new or empty folder")
      ->required();
  verb.add_flag("--cluster", command.cluster,
                "write a test of a server instead, or add one to a project")
      ->option_text(" ");
  verb.add_flag("--story", command.story,
                "write a story: requests and faults in order, with their expected results")
      ->excludes("--cluster")
      ->option_text(" ");
  verb.add_option("--protocol", command.protocol,
                  "the story's system, such as 2pc; default: raft. Without --story, write a "
                  "scenario with random faults")
      ->option_text("NAME")
      ->excludes("--cluster");
  add_output_options(verb, command.output);
  verb.get_option("--quiet")->description("print nothing");
  verb.footer(
      "The project has a replicated key-value protocol with an invariant and a\n"
      "mutant, scenarios, tests, a CMake build and a CI workflow.\n\n"
      "Exit status: 0 if the files were written, 2 otherwise.");
}

}  // namespace ordain::cli
