#include "tools/cli/options/command_trial.h"

#include <filesystem>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/scenario_text.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/cli/compare.h"
#include "tools/cli/options.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/numeric_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/run_outputs.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain::cli {
namespace command_trial {
namespace {

// Subcommands read these values themselves, so the parser accepts any text.
void check_form(const CLI::Option& option, const std::string& value) {
  const std::string name = option.get_name();
  const std::string& form = option.get_option_text();
  if (form == "TIME" || form == "DURATION") read_duration(name, value);
  if (form == "A..B" || form == "FIRST..LAST") parse_span(name, value);
  if (name == "--seed" && value != "random" && !is_seed_token(value)) parse_seed(value);
  if (name != "--strategy") return;
  CampaignOptions campaign;
  campaign.strategy = value;
  api::require_valid(campaign);
}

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
void check_test(const CLI::App& verb) {
  const bool is_cluster = verb.count("--cluster") > 0;
  for (const std::string& list : verb.get_option("--faults")->results()) {
    const FaultSelection checked(split_at_commas(list),
                                 is_cluster ? TestSubject::cluster : TestSubject::workload, {},
                                 FaultOption::faults);
  }
  const Value tree =
      Value::object().with("protocol", Value::string("maelstrom")).with("nodes", Value::number(5));
  const SettingList settings = parse_settings(verb.get_option("--set")->results());
  resolve_request(tree, "", bound_registry(),
                  {resolve_setting_names(settings, tree, bound_registry())});
}

void check_values(const CLI::App& verb) {
  if (verb.get_name() == "test") check_test(verb);
  ScenarioOptions given;
  CLI::App changes;  // the options that change a scenario
  const bool takes_scenario = verb.get_option_no_throw("--mutant") != nullptr;
  if (takes_scenario) {
    add_setting_options(changes, given.request);
    add_input_option(changes, given.inputs);
    if (verb.get_option_no_throw("--nemesis") != nullptr) add_fault_options(changes, given.request);
  }
  std::vector<std::string> paths, reversed;
  for (const CLI::Option* option : verb.get_options()) {
    const std::string key = replace_all(option->get_single_name(), "-", "_");
    for (const std::string& value : option->results()) {
      if (!option->nonpositional()) {
        if (takes_scenario) paths.push_back(value);
      } else if (changes.get_option_no_throw(option->get_name()) != nullptr) {
        reversed.insert(reversed.begin(), {value, option->get_name()});
      } else if (verb.get_name() == "explore" &&
                 scenario_text::explore_table()->find(key) != nullptr) {
        given.request.settings.push_back({"/explore/" + key, value});
      } else {
        check_form(*option, value);
      }
    }
  }
  const CLI::Option* state = verb.get_option_no_throw("--state");
  const bool names_node = state != nullptr && state->count() > 0 && !names_program(verb);
  const bool is_changed = !reversed.empty() || !given.request.settings.empty() || names_node;
  changes.parse(reversed);
  drop_streams(given);
  for (const std::string& path : paths) {
    std::error_code error;
    const std::string file = shipped_file(path);
    if (is_stream(path)) continue;
    // A file's own errors are not the command's, and a folder or a lesson is no scenario.
    if (std::filesystem::exists(file, error) && (!is_changed || command_for_scenario(file).empty()))
      continue;
    const Scenario loaded = load_scenario_file(path, given.request, given.inputs);
    if (names_node) api::parse_node("--state", state->results().back(), loaded.nodes);
  }
}

}  // namespace
}  // namespace command_trial

bool names_program(const CLI::App& verb) {
  const auto is_given = [&](const char* name) {
    return verb.get_option_no_throw(name) != nullptr && verb.count(name) > 0;
  };
  return is_given("--bin") || is_given("--cluster") || is_given("--arg");
}

std::optional<Problem> try_command(const std::vector<std::string>& arguments) {
  CLI::App app;
  int status = 0;
  app.require_subcommand(1);
  app.set_version_flag("--version", "");
  add_inert_subcommands(app, status,
                        [&] { command_trial::check_values(*app.get_subcommands().front()); });
  use_decimal_numbers(app);
  try {
    const auto words = with_shipped_paths(app, with_program_arguments(app, arguments));
    app.parse(std::vector<std::string>(words.rbegin(), words.rend()));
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
