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

std::string command_search_row(const Registry& registry, const Scenario& scenario,
                               const Palette& palette) {
  CommandLine out =
      suggested_command(registry, "test").with("--runs", "1000").with("--until-failure");
  if (const std::string faults = faults_of_command(scenario); !faults.empty())
    out = out.with("--faults", faults);
  const Value* limit = scenario.tree.at_pointer("/config/recovery");
  if (limit != nullptr && parse_duration(limit->text) != programs::kTimeLimitOfCommand)
    out = out.with("--time-limit", limit->text);
  if (const Value* date = scenario.tree.at_pointer("/config/date"))
    out = out.with("--date", date->text);
  return labelled_command(palette, "search", command_last(out));
}

}  // namespace ordain::cli
