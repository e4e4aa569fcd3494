// `ordain merge FILE...`: the reports of a campaign's shards into the one that a single machine
// gives.
#include <CLI/CLI.hpp>

#include "sim/explore/campaign/shard_report.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/subcommands.h"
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

struct MergeCommand : CampaignCommand {
  std::vector<std::string> reports;
  unsigned jobs = 1;
};

class MergeJob : public JobOf<MergeCommand> {
 public:
  MergeJob(MergeCommand& parsed, Printer& to) : JobOf(parsed, to) {
    SavedRuns saved;
    if (!program.cluster.empty() || program.names_command())
      saved.campaigns = find_shard_reports(command.reports);
    bind(saved);
    for (const std::string& path : command.reports) {  // they are read only after --junit is opened
      for (const std::string& file : {command.junit, command.page}) {
        const bool is_inside = lies_in(resolved_path(path), resolved_path(file));
        if (is_inside && begins_like_shard_report(file)) note_input(file);
      }
    }
    end_.emplace(*this, command);
    catch_interrupts();
  }

 private:
  Report execute() override {
    return end_->report_on(api::merge(
        registry, command.reports,
        {command.scenario.inputs, command.jobs, command.repros, {interrupted, {}, warn}}));
  }

  std::optional<CampaignEnd> end_;
};

}  // namespace

void add_merge_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<MergeJob>("merge", "Combine the shard reports of a fuzz campaign");
  verb.footer(kMergeNotes);
  command.calls_handlers = true;
  verb.add_option("FILE", command.reports,
                  "files from `fuzz --report`, or folders that contain them")
      ->required()
      ->option_text("FILE...");
  verb.add_option("--jobs,-j", command.jobs, "processes for shrinking; does not change the result")
      ->check(CLI::Range(1U, 256U))
      ->option_text("N");
  add_input_option(verb, command.scenario.inputs);
  add_program_options(verb, command.program);
  verb.add_option("--report", command.page, "write the result as an HTML page")
      ->option_text("FILE");
  add_end_options(verb, command);
}

}  // namespace ordain::cli
