#include "tools/cli/reports/command_report.h"

#include "sim/base/text.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/result_line.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {

std::string command_end_text(uint64_t seed, const std::string& reason, const Palette& palette) {
  return wrapped(palette, "With seed " + std::to_string(seed) + ", " + reason);
}

std::string command_debug_row(const std::string& replay, const Palette& palette) {
  return labelled_command(palette, "debug", with_command_last(replay + " --debug job"));
}

std::string replayed_command_text(const api::RunOutcome& run, const std::string& stack_rows,
                                  const std::string& replay, const Palette& palette) {
  const std::string& reason = run.violation() ? run.violation()->reason : run.result.undecided;
  if (reason.empty()) return "";
  return "\n" + command_end_text(run.result.seed, reason, palette) + "\n" + stack_rows +
         command_debug_row(replay, palette);
}

std::string command_search_row(const Scenario& scenario, const Palette& palette) {
  std::string out = command_of("test") + "--runs 1000 --until-failure";
  if (!scenario.faults.empty()) out += " --faults stall";
  const Value* limit = scenario.tree.at_pointer("/config/recovery");
  if (limit != nullptr && parse_duration(limit->text) != programs::kTimeLimitOfCommand)
    out += " --time-limit " + shell_quoted(limit->text);
  return labelled_command(palette, "search", with_command_last(out));
}

}  // namespace ordain::cli
