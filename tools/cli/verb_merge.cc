#include "tools/cli/verb_merge.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "protocols/builtin.h"
#include "tools/cli/campaign_end.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

constexpr const char* kMergeExamples = R"(Examples:
  ordain fuzz scenarios/raft/swarm.json --runs 8000 --shard 0/2 --report reports/
  ordain fuzz scenarios/raft/swarm.json --runs 8000 --shard 1/2 --report reports/
  ordain merge reports                what `ordain fuzz` without --shard would have reported

Shards only find; the first failure of each kind is saved and shrunk here.
Exit status: as of ordain fuzz; 2 also where a shard is missing.)";

struct MergeVerb {
  std::vector<std::string> paths;
  std::vector<std::string> inputs;
  unsigned jobs = 1;
  EndOptions end;

  int execute();
};

int MergeVerb::execute() {
  CampaignEnd ending(end, {});
  catch_interrupts();
  return ending.tell(
      api::merge(builtin_registry(), paths, {inputs, jobs, end.repros, {interrupted}}));
}

}  // namespace

void add_merge_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("merge", "A campaign's shards: the report of them all");
  verb->footer(kMergeExamples);
  auto options = std::make_shared<MergeVerb>();
  options->end.shrink_time = "1h";  // the budget is in replays
  verb->add_option("FILE", options->paths,
                   "reports of fuzz --report, or folders to search for them")
      ->required()
      ->option_text("FILE...");
  verb->add_option("--jobs,-j", options->jobs, "processes that shrink; the outcome is the same")
      ->check(CLI::Range(1U, 256U))
      ->option_text("N");
  add_input_option(*verb, options->inputs);
  add_end_options(*verb, options->end);
  verb->callback([options, &status] { status = options->execute(); });
}

}  // namespace ordain::cli
