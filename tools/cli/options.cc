#include "tools/cli/options.h"

#include <ordain/load.h>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/api/requests.h"
#include "tools/api/system_scenarios.h"
#include "tools/api/with_seed.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/scenario_files.h"
#include "tools/files/input_origins.h"
#include "tools/files/portable_scenario.h"

namespace ordain::cli {

Palette OutputOptions::palette() const {
  const ColourMode mode = colour == "always"  ? ColourMode::always
                          : colour == "never" ? ColourMode::never
                                              : ColourMode::automatic;
  return Palette(mode, people());
}

void add_output_options(CLI::App& verb, OutputOptions& options) {
  verb.add_option("--format", options.format, "json prints one object, and nothing else, on stdout")
      ->check(CLI::IsMember({"text", "json"}))
      ->option_text("text|json");
  verb.add_option("--color", options.colour, "auto, always or never (NO_COLOR also means never)")
      ->check(CLI::IsMember({"auto", "always", "never"}))
      ->option_text("WHEN");
  verb.add_flag("--quiet,-q", options.quiet, "print only the result");
}

void add_scenario_options(CLI::App& verb, ScenarioOptions& options, const std::string& what,
                          const std::string& about) {
  verb.add_option(what, options.path, about)->required()->option_text("FILE");
  add_setting_options(verb, options.request);
  add_input_option(verb, options.inputs);
}

void add_input_option(CLI::App& verb, std::vector<std::string>& inputs) {
  verb.add_option("--input", inputs,
                  "read the scenario's input NAME (default: its only one, or text) from this file "
                  "or folder; repeatable")
      ->allow_extra_args(false)
      ->option_text("[NAME=]PATH");
}

Scenario ScenarioOptions::load(const std::string& seed) const {
  Scenario out = api::load_for_seed(bound_registry(), path, request, inputs, seed);
  warn(out, api::warnings(out));
  return out;
}

std::string ScenarioOptions::words() const { return api::request_words(request) + input_words(); }

std::string ScenarioOptions::input_words() const { return input_option_words(inputs); }

ScenarioOptions ScenarioOptions::repeatable(const Scenario& loaded) const {
  const auto value = [](const std::string& option) { return option.substr(option.find('=') + 1); };
  bool piped = is_transient_path(path);
  for (const std::string& input : inputs) piped |= is_transient_path(value(input));
  for (const TreeSetting& setting : request.settings) {
    const std::string text = setting.value.value_or("");
    piped |= text.starts_with('@') && is_transient_path(text.substr(1));
  }
  return piped ? ScenarioOptions{keep_piped_scenario(loaded), {}, {}} : *this;
}

std::string ScenarioOptions::command(const std::string& verb, const Scenario& loaded,
                                     const std::string& more) const {
  ScenarioOptions again = *this;
  try {
    again = repeatable(loaded);
  } catch (const InputError& error) {  // the run's result still counts
    write_lines(stderr, "warning",
                std::string(error.what()) + "; the printed command needs the same pipe again");
  }
  return command_of(verb) + shell_word(again.path) + more + again.words();
}

CLI::Option* add_seed_option(CLI::App& verb, std::string& seed, const std::string& otherwise) {
  const bool takes_token = verb.get_name() != "fuzz" && verb.get_name() != "live";
  return verb
      .add_option("--seed", seed,
                  std::string("the seed, or `random` for a new one; decimal or 0x hexadecimal") +
                      (takes_token ? ", or a failure's seed token" : "") +
                      "; default: " + otherwise)
      ->transform([may_resume = verb.get_name() == "fuzz"](const std::string& text) {
        if (text == kRandomSeed && !may_resume) return std::to_string(random_seed());
        return is_seed_token(text) ? without_token_blanks(text) : text;
      })
      // An empty word, of an unset variable in a script, must not mean the default.
      ->check([](const std::string& text) {
        return text.empty() ? std::string("the seed is empty; leave --seed out for the default")
                            : std::string();
      })
      ->option_text("N");
}

uint64_t parse_seed(const std::string& text) { return api::read_plain_seed(text); }

Duration read_duration(const std::string& option, const std::string& text) {
  const std::optional<Duration> read = parse_duration(text);
  if (!read || read->ns <= 0) {
    throw InputError(option, Problem{"", "\"" + text + "\" is not a duration",
                                     "use a form such as 90s or 10m", ""});
  }
  return *read;
}

}  // namespace ordain::cli
