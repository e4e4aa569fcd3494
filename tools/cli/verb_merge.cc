#include "tools/cli/verb_merge.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "sim/explore/campaign/shard_report.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/options/program_options.h"
#include "tools/files/path_claims.h"
#include "tools/files/report_folder.h"
#include "tools/process/interrupt.h"
#include "tools/process/lies_in.h"

namespace ordain::cli {
namespace {

constexpr const char* kMergeNotes =
    R"(The result is that of the same `ordain fuzz` without --shard. Shards only search
for failures; merge saves and shrinks the first run of each distinct failure.

Exit status: 0 passed, 1 failed, 2 bad input or a missing shard,
3 nondeterministic, 4 undecided, 130 interrupted.)";

struct MergeVerb {
  std::vector<std::string> paths;
  std::vector<std::string> inputs;
  unsigned jobs = 1;
  ProgramOptions program;
  EndOptions end;

  int execute();
};

int MergeVerb::execute() {
  SavedRuns saved;
  if (!program.cluster.empty()) saved.campaigns = find_shard_reports(paths);
  const BoundProgram bound(program, saved);
  for (const std::string& path : paths) {  // the reports are read only after --junit is opened
    for (const std::string& output : {end.junit, end.page}) {
      const bool is_inside = lies_in(resolved_path(path), resolved_path(output));
      if (is_inside && begins_like_shard_report(output)) note_input(output);
    }
  }
  end.tests_programs = program.names_programs();
  CampaignEnd ending(end, {});
  catch_interrupts();
  return ending.tell(
      api::merge(bound_registry(), paths, {inputs, jobs, end.repros, {interrupted}}));
}

}  // namespace

void add_merge_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("merge", "Combine the shard reports of a fuzz campaign");
  verb->footer(kMergeNotes);
  auto options = std::make_shared<MergeVerb>();
  verb->add_option("FILE", options->paths,
                   "files from `fuzz --report`, or folders that contain them")
      ->required()
      ->option_text("FILE...");
  verb->add_option("--jobs,-j", options->jobs,
                   "processes for shrinking; does not change the result")
      ->check(CLI::Range(1U, 256U))
      ->option_text("N");
  add_input_option(*verb, options->inputs);
  add_program_options(*verb, options->program);
  verb->add_option("--report", options->end.page, "write the result as an HTML page")
      ->option_text("FILE");
  add_end_options(*verb, options->end);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
