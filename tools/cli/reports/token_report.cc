#include "tools/cli/reports/token_report.h"

#include "sim/explore/campaign/seed_token.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/run_report.h"
#include "tools/cli/summary_files.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/typed_command.h"
#include "tools/files/write_repro.h"

namespace ordain::cli {

std::string variable_command(const api::RunOutcome& run, const std::string& seed,
                             const std::string& command) {
  if (!run.cause || !is_seed_token(seed)) return command;
  return command_of("run") + shell_word(keep_piped_scenario(run.scenario));
}

int report_lost_run(const api::RunOutcome& run, const Scenario& repro,
                    const ToldRunOptions& options, const std::string& junit,
                    const std::string& command) {
  const Palette palette = options.output.palette();
  std::string text = result_line(run.conclusion, palette);
  if (!options.output.quiet) {
    text +=
        labelled(palette, "violated", run.violation()->property + ": " + run.violation()->reason) +
        labelled_command(palette, "reproduce", command) +
        labelled(palette, "hint",
                 "The run was in a worker process. To debug it, save it with --save-repro, and "
                 "`run` that file in a debugger or with --verbose.");
  }
  if (options.output.json()) {
    text = report_line([&](JsonWriter& out) { write_members(out, report_of(run, command, "")); });
  }
  write_to(stdout, text);
  RunOutputOptions others = options.files;
  others.repro.clear();
  if (others.any()) {
    write_lines(stderr, "warning",
                "this run hangs or crashes, so only --save-repro and --junit write files");
  }
  if (!options.files.repro.empty()) {
    OutputFile file("--save-repro", options.files.repro);
    save_repro_as_found(file, repro.tree, repro.source, bound_registry());
  }
  SummaryFiles("", junit).write_junit(run, command);
  return static_cast<int>(run.status);
}

}  // namespace ordain::cli
