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
  const char* remark = "";
};

constexpr IdleOptions kIdleOptions[] = {
    {"", "--trace-format --trace-clocks", false, "--trace"},
    {"", "--trace-nodes --trace-types", false, "--trace",
     "; it limits only that file, so add --trace run.ndjson"},
    {"", "--trace-window", false, "--trace",
     "; it takes event numbers from the first column of --verbose, such as 100..200"},
    {"", "--shrink-time --shrink-replays", true, "--no-shrink"},
    {"", "--verify --why --verbose --timeline --lenient", true, "--state"},
    {"", "--timeline", true, "--quiet"},
    {"run", "--outage", false, "--sweep --compare"},
    {"run", "--jobs --until-failure", false, "--runs --seeds --time --sweep --compare"},
    {"replay", "--lenient --strict --expect-pass --timeline", true, "--debug"},
    {"test", "--until-failure", false, "--runs --seeds --time --test-count"},
    {"test", "--nemesis-interval", false, "--faults --nemesis --cluster"},
    {"test", "--store", true, "--no-store"},
    {"serve", "--port --listen --allow-host", true, "--write"},
};

// These ask for a check or change what is checked, so a command must not pass without them.
constexpr const char* kCheckingOptions =
    "--verify --strict --expect-pass --set --nodes --loss --delay --duration --mutant";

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

Warnings ignored_options(const Command& command, const char* options, const std::string& reason) {
  Warnings out;
  for (const std::string& name : listed_words(options)) {
    if (!command.has(name)) continue;
    if (is_listed(name, listed_words(kCheckingOptions)))
      throw InputError(name,
                       Problem{"", "this option cannot take effect " + reason, "", "remove it"});
    out.push_back({(name + " is ignored ").append(reason)});
  }
  return out;
}

Warnings idle_options(const Command& command) {
  refuse_seed_setting(command);
  Warnings out;
  const auto is_given = [&](const std::string& name) { return command.has(name); };
  const bool is_csv = command.output.format == "csv";  // a CSV table is a sweep over no key
  for (const IdleOptions& row : kIdleOptions) {
    if (!row.subcommand.empty() && (row.subcommand != command.line.subcommand || is_csv)) continue;
    if (std::ranges::any_of(listed_words(row.others), is_given) != row.with) continue;
    const std::string reason =
        (row.with ? "with " : "without ") + listed_words(row.others).front() + row.remark;
    std::ranges::move(ignored_options(command, row.options, reason), std::back_inserter(out));
  }
  return out;
}

}  // namespace ordain::cli
