// `ordain validate FILE...`: every error of every scenario, lab, cluster file and lesson at once.
#include <ordain/load.h>
#include <ordain/run.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/story/continuation.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/api/loading/scenario_names.h"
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
#include "tools/files/procfile_name.h"
#include "tools/files/read_file.h"

namespace ordain::cli {
namespace {

struct ValidateCommand : Command {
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
std::string validate_file(const Job& job, const std::string& file, const ScenarioRequest& request,
                          GivenInputs& inputs) {
  if (const ValidatedKind kind = validated_kind(file); kind != ValidatedKind::scenario) {
    kind == ValidatedKind::lab
        ? whole_program().validate_lab(file, job.warn)
        : whole_program().validate_cluster(file, job.program.variables, job.warn);
    return "";
  }
  if (!may_be_scenario_name(file) && explorer::is_lesson(file)) {
    const std::vector<Problem> problems =
        explorer::check_lesson_file(builtin_registry(), read_text_file(file, kMaxFileBytes), file);
    if (!problems.empty()) throw InputError(file, problems);
    return "";
  }
  const Scenario scenario = inputs.load_file(file, request);
  // A continuation is read only for a sampled cluster.
  if (has_continuation(scenario.tree)) api::prepare(job.registry, scenario);
  refuse_mistakes(scenario);
  job.printer.warn(warnings_about(scenario, api::warnings(scenario)));
  return write_scenario(scenario.tree);
}

Report validate(Job& job, const ValidateCommand& command) {
  Value files = Value::array();
  bind_programs(command.program, job.registry, job.warn);
  GivenInputs inputs(job.registry, command.scenario.inputs, job.warn);
  int status = 0;
  for (const std::string& file : command.paths) {
    Value problems = Value::array();
    try {
      const std::string loaded = validate_file(job, file, command.scenario.request, inputs);
      if (command.print && !loaded.empty()) {
        job.printer.stream(loaded);
      } else if (job.output.is_full_text()) {
        job.printer.stream(file + ": ok\n");
      }
    } catch (const InputError& error) {
      status = 2;
      job.printer.note(with_guide(message_lines(stderr, "", error.what()),
                                  job.output.is_full_text() ? guide_of(error) : ""));
      for (const Problem& problem : error.problems()) problems.items.push_back(to_value(problem));
    }
    files.items.push_back(Value::object()
                              .with("file", Value::string(file))
                              .with("valid", Value::boolean(problems.items.empty()))
                              .with("problems", std::move(problems)));
  }
  if (status == 0) inputs.check_all_used();
  return {status, job.output.json() ? write_value(files) : ""};
}

}  // namespace

void add_validate_verb(Parser& parser) {
  auto [verb, command] = parser.add<PlainJob<validate, ValidateCommand>>(
      "validate", "Report every error in scenarios and other files");
  verb.add_option(
          "FILE", command.paths,
          "stories, scenarios, repros, labs, cluster files or lessons (.md); lessons are also run")
      ->option_text("FILE...")
      ->required();
  add_setting_options(verb, command.scenario.request);
  add_fault_options(verb, command.scenario.request);
  add_input_option(verb, command.scenario.inputs);
  add_cluster_options(verb, command.program);
  verb.get_option("--var")->remove_needs(verb.get_option("--cluster"));
  add_output_options(verb, command.output);
  verb.add_flag("--print", command.print, "print the scenario with --set and its swarm expanded")
      ->excludes("--format");
  verb.get_option("--quiet")->description("print only errors and warnings");
  verb.footer("Exit status: 0 if every file is valid, 2 otherwise.");
}

}  // namespace ordain::cli
