#include "tools/cli/reports/command_report.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

std::string faults_of_command(const Scenario& scenario) {
  std::vector<std::string> out;
  for (const FaultRule& rule : scenario.faults) {
    const std::string word(rule.action.text().name);
    if (is_listed(word, programs::kFaultsOfCommand) && !is_listed(word, out)) out.push_back(word);
  }
  return join(out, ",");
}

Blocks command_end_text(uint64_t seed, const std::string& reason) {
  return set_apart(Paragraph{fmt::format("With seed {}, {}", seed, reason)});
}

Blocks command_debug_row(const CommandLine& replay) {
  return command_row("debug", command_last(replay.with("--debug", "job")));
}

Blocks replayed_command_text(const api::RunOutcome& run, const Blocks& stack_rows,
                             const CommandLine& replay) {
  const std::string& reason = run.violation() ? run.violation()->reason : run.result.undecided;
  if (reason.empty()) return {};
  return command_end_text(run.result.seed, reason) + stack_rows + command_debug_row(replay);
}

}  // namespace ordain::cli
