#include "tools/cli/options/command_trial.h"

#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/request/setting_names.h"
#include "tools/api/run_steps.h"
#include "tools/cli/options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain::cli {
namespace {

// Reading a pipe might block, and would use up the user's data.
void drop_streams(ScenarioOptions& given) {
  std::erase_if(given.inputs, [](const std::string& input) {
    return is_stream(input) || is_stream(input.substr(input.find('=') + 1));
  });
  std::erase_if(given.request.settings, [](const TreeSetting& setting) {
    return setting.value && setting.value->starts_with('@') && is_stream(setting.value->substr(1));
  });
}

// `test` makes its scenario from the program, so the smallest one of a workload stands in.
void check_test(Command test) {
  for (const std::string& list : test.given["--faults"]) {
    const FaultSelection checked(
        split_at_commas(list), test.has("--cluster") ? TestSubject::cluster : TestSubject::workload,
        {}, FaultOption::faults);
  }
  const Value tree =
      Value::object().with("protocol", Value::string("maelstrom")).with("nodes", Value::number(5));
  const SettingList settings = parse_settings(test.given["--set"]);
  resolve_request(tree, "", builtin_registry(),
                  {resolve_setting_names(settings, tree, builtin_registry())});
}

void try_loading(const Command& command) {
  if (command.line.subcommand == "test") check_test(command);
  if (command.malformed) throw InputError(*command.malformed);
  ScenarioOptions given = command.scenario;
  const bool names_node = command.has("--state") && !command.program.names_programs();
  const bool is_changed = !given.arguments().empty() || names_node;
  drop_streams(given);
  std::vector<std::string> paths = command.paths;
  if (!given.path.empty()) paths.insert(paths.begin(), given.path);
  for (const std::string& path : paths) {
    std::error_code error;
    const std::string file = shipped_file(path);
    if (is_stream(path)) continue;
    // A file's own errors are not the command's, and a folder or a lesson is no scenario.
    if (std::filesystem::exists(file, error) && (!is_changed || command_for_scenario(file).empty()))
      continue;
    const Scenario loaded = load_scenario_file(path, given.request, given.inputs);
    if (names_node) api::parse_node("--state", command.given.at("--state").back(), loaded.nodes);
  }
}

}  // namespace

bool names_program(const CLI::App& verb) {
  const auto is_given = [&](const char* name) {
    return verb.get_option_no_throw(name) != nullptr && verb.count(name) > 0;
  };
  return is_given("--bin") || is_given("--cluster") || is_given("--arg");
}

std::optional<Problem> try_command(const std::vector<std::string>& arguments) {
  if (arguments.empty()) return Problem{"", "no subcommand given", "", ""};
  Parser parser;
  try {
    try_loading(parser.parse(parser.expand(arguments)));
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() != 0) return Problem{"", error.what(), "", ""};
  } catch (const InputError& error) {
    Problem problem = error.problems().front();
    if (problem.option.empty() && !error.source().empty())
      problem.place = error.source() + (problem.place.empty() ? "" : ": " + problem.place);
    return problem;
  }
  return std::nullopt;
}

}  // namespace ordain::cli
