#include "tools/cli/options/ignored_options.h"

#include <algorithm>
#include <vector>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/scenario/systems.h"

namespace ordain::cli {
namespace {

struct IdleOptions {
  std::string_view subcommand;  // empty: all
  const char* options;
  bool with;  // they are ignored with any of `others`, or else without all of them
  const char* others;
};

constexpr IdleOptions kIdleOptions[] = {
    {"", "--trace-format --trace-clocks --trace-nodes --trace-types --trace-window", false,
     "--trace"},
    {"", "--html", true, "--trace"},
    {"", "--shrink-time --shrink-replays", true, "--no-shrink"},
    {"", "--verify --why --verbose --timeline", true, "--state"},
    {"", "--timeline", true, "--quiet"},
    {"run", "--outage", false, "--sweep --compare --format=csv"},
    {"run", "--jobs --until-failure", false,
     "--runs --seeds --time --sweep --compare --format=csv"},
    {"run", "--time --until-failure", true, "--sweep --compare --format=csv"},
    {"run", "--verify --junit --sweep", true, "--compare"},
    {"replay", "--strict --expect-pass --timeline", true, "--debug"},
    {"test", "--until-failure", false, "--runs --seeds --time --test-count"},
    {"test", "--store", true, "--no-store"},
    {"serve", "--port --listen --allow-host", true, "--write"},
};

// A program may take an empty word, the main man page has no subcommand, and the rest are
// Maelstrom's.
constexpr const char* kMayBeEmpty = "--arg --of --nemesis --username --password --ssh-private-key";

void refuse_seed_setting(const Command& command) {
  if (command.line.subcommand != "fuzz" || !command.has("--set")) return;
  for (const std::string& text : command.given.at("--set")) {
    if (!text.starts_with("seed=") && !text.starts_with("/seed=")) continue;
    throw InputError("--set " + text,
                     Problem{"", "a campaign does not start from the scenario's seed", "",
                             "write --seed " + text.substr(text.find('=') + 1)});
  }
}

}  // namespace

void refuse_options(const Command& command, const std::string& options, const std::string& reason,
                    const std::string& advice) {
  for (const std::string& name : listed_words(options.c_str())) {
    if (command.has(name))
      throw InputError(name, Problem{"", "this option has no effect " + reason, "", advice});
  }
}

void refuse_idle_options(const Command& command) {
  for (const auto& [name, values] : command.given) {
    if (name.starts_with("--") && is_listed("", values) &&
        !is_listed(name, listed_words(kMayBeEmpty)))
      throw InputError(name,
                       Problem{"", "the value is empty", "", "give one, or remove the option"});
  }
  refuse_seed_setting(command);
  const auto is_given = [&](const std::string& word) {
    return command.has(word) || word == "--format=" + command.output.format;
  };
  for (const IdleOptions& row : kIdleOptions) {
    if (!row.subcommand.empty() && row.subcommand != command.line.subcommand) continue;
    const std::vector<std::string> others = listed_words(row.others);
    const auto found = std::ranges::find_if(others, is_given);
    if (row.with && found != others.end()) {
      refuse_options(command, row.options, "with " + *found, "remove one of them");
    } else if (!row.with && found == others.end()) {
      refuse_options(command, row.options, "without " + others.front());
    }
  }
}

}  // namespace ordain::cli
