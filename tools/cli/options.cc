#include "tools/cli/options.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "tools/api/requests.h"
#include "tools/api/with_seed.h"
#include "tools/cli/options/command.h"
#include "tools/cli/options/shared_options.h"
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
  if (what == "REPRO") {
    verb.add_flag("--unshrunk", options.request.unshrunk,
                  "take the run as it was found, which a shrunk repro holds");
  }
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

ArgumentList ScenarioOptions::arguments() const { return api::request_arguments(request, inputs); }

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

uint64_t GivenSeed::value_or(uint64_t otherwise) const {
  return text.empty() ? otherwise : api::read_plain_seed(text);
}

CLI::Option* add_seed_option(CLI::App& verb, Command& command, const std::string& otherwise) {
  const bool takes_token = verb.get_name() != "fuzz" && verb.get_name() != "live";
  const auto read = [&verb](const char* name, const std::string& text) {
    if (is_seed_token(text)) return GivenSeed{without_token_blanks(text)};
    if (text.find("..") != text.npos && verb.get_option_no_throw("--seeds") != nullptr)
      throw InputError(name, Problem{"", "it takes one seed", "", "write --seeds " + text});
    if (text != "random") api::read_plain_seed(text);
    return GivenSeed{text, text == "random"};
  };
  return add_typed(verb, "--seed", command.seed, read,
                   std::string("the seed, or `random` for a new one; decimal or 0x hexadecimal") +
                       (takes_token ? ", or a failure's seed token" : "") +
                       "; default: " + otherwise)
      ->option_text("N");
}

api::Seeds read_span(const std::string& option, const std::string& text) {
  const size_t dots = text.find("..");
  const std::optional<uint64_t> first = parse_count(std::string_view(text).substr(0, dots));
  const std::optional<uint64_t> last =
      dots == text.npos ? std::nullopt : parse_count(std::string_view(text).substr(dots + 2));
  if (!first || !last || *first > *last) {
    throw InputError(
        option,
        Problem{"", "\"" + text + "\" is not a range", "FIRST..LAST, such as 1..1000",
                option == "--trace-window" ? "use event numbers from the first column of --verbose"
                                           : ""});
  }
  return {*first, *last};
}

std::vector<std::string> split_at_commas(const std::string& text) {
  std::vector<std::string> out(1);
  int depth = 0;
  bool quoted = false, escaped = false;
  for (const char c : text) {
    if (c == '"' && !escaped) quoted = !quoted;
    escaped = quoted && !escaped && c == '\\';
    if (!quoted && (c == '{' || c == '[')) ++depth;
    if (!quoted && (c == '}' || c == ']')) --depth;
    if (c == ',' && depth == 0 && !quoted) {
      out.emplace_back();
    } else if (c != ' ' || !out.back().empty()) {
      out.back() += c;
    }
  }
  for (std::string& part : out) part.erase(part.find_last_not_of(' ') + 1);
  return out;
}

Duration read_duration(const std::string& option, const std::string& text) {
  const std::optional<Duration> read = parse_duration(text);
  if (!read || read->ns <= 0) {
    throw InputError(option, Problem{"", "\"" + text + "\" is not a duration",
                                     "use a form such as 90s or 10m", ""});
  }
  return *read;
}

}  // namespace ordain::cli
