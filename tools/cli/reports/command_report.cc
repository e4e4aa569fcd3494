#include "tools/cli/reports/command_report.h"

#include "protocols/cluster/jobs/lone_command.h"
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

std::string busy_rerun_row(const std::map<std::string, uint64_t>& probes, const Palette& palette) {
  const auto found = probes.find(cluster::kPassedInRerun);
  if (found == probes.end() || found->second == 0) return "";
  return labelled(palette, "rerun",
                  count(found->second, "run") +
                      " failed after Ordain had charged time for busy work, and passed with " +
                      std::to_string(cluster::kFreeWorkFactorOfRerun) +
                      " times as much free work. Logs show the first attempt, and a rare failure "
                      "may hide there. To need no rerun, write `job: COMMAND` in a Procfile, and "
                      "run `ordain test --cluster .` with this cluster.json:") +
         labelled_command(palette, "", std::string(cluster::kFileWithMoreFreeWork));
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
