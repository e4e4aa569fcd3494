#include "tools/cli/ask_why.h"

#include "tools/cli/options.h"
#include "tools/cli/progress.h"

namespace ordain::cli {

void add_why_option(CLI::App& verb, bool& why) {
  verb.add_flag("--why", why, "shrink a failure, and show the steps to check first");
}

ToldWhy ask_why(const RunSpec& spec, uint64_t seed, bool quiet) {
  PreparedRun failing{{}, spec};
  failing.scenario.seed = seed;
  ProgressDisplay display(quiet);
  return api::explain(failing, display.control());
}

std::string without_command(const ToldWhy& why, const std::string& command) {
  return why.in_counterexample ? command + " --set " + shell_word(why.setting) : "";
}

}  // namespace ordain::cli
