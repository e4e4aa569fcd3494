#include "tools/cli/options/ignored_options.h"

#include <sstream>
#include <vector>

#include "tools/files/changed_command.h"
#include "tools/files/warnings.h"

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

std::vector<std::string> given_options(const CLI::App& verb, const char* options) {
  std::vector<std::string> out;
  std::istringstream names(options);
  for (std::string name; names >> name;) {
    const CLI::Option* option = verb.get_option_no_throw(name);
    if (option != nullptr && option->count() > 0) out.push_back(name);
  }
  return out;
}

// A campaign never starts from the scenario's seed.
void warn_of_idle_seed_setting(const CLI::App& verb) {
  if (given_options(verb, "--set").empty()) return;
  if (verb.get_name() != "fuzz" && given_options(verb, "--seed --seeds").empty()) return;
  for (const std::string& text : verb.get_option("--set")->results()) {
    if (!text.starts_with("seed=") && !text.starts_with("/seed=")) continue;
    report_warning("--set " + text + " is ignored, because the command chooses the seed" +
                   changed_command("for that seed", {{{"--set", text}, {"--seed"}, {"--seeds"}},
                                                     {"--seed", text.substr(text.find('=') + 1)}}));
  }
}

}  // namespace

void warn_if_given(const CLI::App& verb, const char* options, const std::string& reason) {
  for (const std::string& name : given_options(verb, options))
    report_warning(name + " is ignored " + reason);
}

void warn_of_idle_options(const CLI::App& verb) {
  warn_of_idle_seed_setting(verb);
  // A CSV table is a sweep over no key.
  const bool is_csv = !given_options(verb, "--format").empty() &&
                      verb.get_option("--format")->results().back() == "csv";
  for (const IdleOptions& row : kIdleOptions) {
    if (!row.subcommand.empty() && (row.subcommand != verb.get_name() || is_csv)) continue;
    if (given_options(verb, row.others).empty() == row.with) continue;
    const std::string others = row.others;
    warn_if_given(
        verb, row.options,
        (row.with ? "with " : "without ") + others.substr(0, others.find(' ')) + row.remark);
  }
}

}  // namespace ordain::cli
