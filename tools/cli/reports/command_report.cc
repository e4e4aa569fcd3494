#include "tools/cli/reports/command_report.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/result_line.h"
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

std::string command_end_text(uint64_t seed, const std::string& reason, const Palette& palette) {
  return wrapped(palette, "With seed " + std::to_string(seed) + ", " + reason);
}

std::string command_debug_row(const CommandLine& replay, const Palette& palette) {
  return labelled_command(palette, "debug", command_last(replay.with("--debug", "job")));
}

std::string replayed_command_text(const api::RunOutcome& run, const std::string& stack_rows,
                                  const CommandLine& replay, const Palette& palette) {
  const std::string& reason = run.violation() ? run.violation()->reason : run.result.undecided;
  if (reason.empty()) return "";
  return "\n" + command_end_text(run.result.seed, reason, palette) + "\n" + stack_rows +
         command_debug_row(replay, palette);
}

}  // namespace ordain::cli
