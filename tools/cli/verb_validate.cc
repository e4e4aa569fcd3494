#include "tools/cli/verb_validate.h"

#include <ordain/load.h>
#include <ordain/run.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/story/continuation.h"
#include "tools/cli/options.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/explorer/lesson/lesson_file.h"
#include "tools/files/given_inputs.h"
#include "tools/files/procfile_name.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_names.h"

namespace ordain::cli {
namespace {

struct ValidateOptions {
  std::vector<std::string> files;
  ScenarioRequest request;
  std::vector<std::string> inputs;
  OutputOptions output;
  ProgramOptions program;
  bool print = false;
};

Value to_value(const Problem& problem) {
  return Value::object()
      .with("place", Value::string(problem.place))
      .with("message", Value::string(problem.message))
      .with("allowed", Value::string(problem.allowed))
      .with("suggestion", Value::string(problem.suggestion));
}

enum class ValidatedKind : uint8_t { scenario, lab, cluster };

// A file with mistakes may lack a required key, so either of two keys identifies it.
ValidatedKind validated_kind(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::exists(path + "/lab.json", ignored)) return ValidatedKind::lab;
  if (std::filesystem::exists(path + "/cluster.json", ignored)) return ValidatedKind::cluster;
  if (std::filesystem::exists(path + "/Procfile", ignored)) return ValidatedKind::cluster;
  if (is_procfile(path)) return ValidatedKind::cluster;
  Value tree;
  try {
    tree = read_json(read_text_file(path, kMaxFileBytes), path);
  } catch (const InputError&) {  // the scenario's loader reports it
    return ValidatedKind::scenario;
  }
  const auto has = [&](const char* pointer) { return tree.at_pointer(pointer) != nullptr; };
  if (has("/protocol") || has("/groups")) return ValidatedKind::scenario;
  if (has("/lab") || has("/tests")) return ValidatedKind::lab;
  const bool has_roles = has("/servers") && tree.find("servers")->is(Value::Kind::object);
  return has_roles || has("/clients/command") || has("/procfile") ? ValidatedKind::cluster
                                                                  : ValidatedKind::scenario;
}

// Returns the scenario as loaded, or "" for another file. Throws InputError with every error.
std::string validate_file(const std::string& file, const ValidateOptions& options,
                          const Registry& registry, GivenInputs& inputs) {
  if (const ValidatedKind kind = validated_kind(file); kind != ValidatedKind::scenario) {
    kind == ValidatedKind::lab ? whole_program().validate_lab(file)
                               : whole_program().validate_cluster(file, options.program.variables);
    return "";
  }
  if (!may_be_scenario_name(file) && explorer::is_lesson(file)) {
    const std::vector<Problem> problems =
        explorer::check_lesson_file(builtin_registry(), read_text_file(file, kMaxFileBytes), file);
    if (!problems.empty()) throw InputError(file, problems);
    return "";
  }
  const Scenario scenario = inputs.load_file(file, options.request);
  // A continuation is read only for a sampled cluster.
  if (has_continuation(scenario.tree)) api::prepare(registry, scenario);
  warn(scenario, api::warnings(scenario));
  return write_scenario(scenario.tree);
}

int validate(const ValidateOptions& options) {
  const bool json = options.output.json();
  Value report = Value::array();
  Registry registry = builtin_registry();
  bind_programs(options.program, registry);
  GivenInputs inputs(registry, options.inputs);
  int status = 0;
  for (const std::string& file : options.files) {
    Value problems = Value::array();
    try {
      const std::string loaded = validate_file(file, options, registry, inputs);
      if (options.print && !loaded.empty()) {
        write_to(stdout, loaded);
      } else if (!options.output.quiet && !json) {
        write_to(stdout, file + ": ok\n");
      }
    } catch (const InputError& error) {
      status = 2;
      write_to(stderr, with_guide(message_lines(stderr, "", error.what()),
                                  options.output.quiet || json ? "" : guide_of(error)));
      for (const Problem& problem : error.problems()) problems.items.push_back(to_value(problem));
    }
    report.items.push_back(Value::object()
                               .with("file", Value::string(file))
                               .with("valid", Value::boolean(problems.items.empty()))
                               .with("problems", std::move(problems)));
  }
  if (status == 0) inputs.check_all_used();
  if (json) write_to(stdout, write_value(report));
  return status;
}

}  // namespace

void add_validate_verb(CLI::App& app, int& status) {
  auto options = std::make_shared<ValidateOptions>();
  CLI::App* verb =
      app.add_subcommand("validate", "Report every error in scenarios and other files");
  verb->add_option(
          "FILE", options->files,
          "stories, scenarios, repros, labs, cluster files or lessons (.md); lessons are also run")
      ->option_text("FILE...")
      ->required();
  add_setting_options(*verb, options->request);
  add_fault_options(*verb, options->request);
  add_input_option(*verb, options->inputs);
  add_cluster_options(*verb, options->program);
  verb->get_option("--var")->remove_needs(verb->get_option("--cluster"));
  add_output_options(*verb, options->output);
  verb->add_flag("--print", options->print, "print the scenario with --set and its swarm expanded")
      ->excludes("--format");
  verb->get_option("--quiet")->description("print only errors and warnings");
  verb->footer("Exit status: 0 if every file is valid, 2 otherwise.");
  verb->callback([options, &status] { status = validate(*options); });
}

}  // namespace ordain::cli
