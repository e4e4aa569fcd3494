#include "protocols/mapreduce/prepare.h"

#include <algorithm>
#include <tuple>

#include "protocols/mapreduce/job/remembered.h"

namespace ordain::mapreduce {
namespace {

bool is_shipped(const JobEntry& entry) {
  return std::any_of(shipped_jobs().begin(), shipped_jobs().end(),
                     [&](const JobEntry& shipped) { return shipped.make == entry.make; });
}

// No shipped job reads a field as a number.
bool may_read_numbers(const JobEntry& entry) { return !is_shipped(entry); }

bool ignores_argument(const JobEntry& entry) {
  return entry.make == word_count || entry.make == inverted_index || entry.make == sort ||
         entry.make == static_cast<decltype(entry.make)>(join) || entry.make == mean_length;
}

void read_into_plan(const Config& config, std::vector<InputFile> files, EngineRules rules,
                    Plan& plan) {
  const JobEntry& entry = *find_job(config);
  // With generated text, a swarm samples the job and its argument independently.
  if (!config.argument.empty() && ignores_argument(entry) &&
      !rules.has(quirk::doubtful_inputs_read)) {
    throw InputError("job", {"/argument", "the job \"" + entry.name + "\" takes no argument",
                             "remove \"argument\"", ""});
  }
  std::vector<JobInput> named;
  for (const InputFile& file : files) {
    if (file.source.input >= named.size()) named.resize(file.source.input + 1);
    named[file.source.input] = {file.input_name, entry.by_fields, may_read_numbers(entry)};
  }
  JobFiles read = read_tables(std::move(files), named, config.table, config.tables, rules);
  plan.files = std::move(read.files);
  plan.tables = read.tables;
  plan.warnings = std::move(read.warnings);
  if (entry.name == "join" && entry.by_fields && !join_matches(plan.files)) {
    plan.warnings.push_back({"/job",
                             "the join matches nothing: its inputs have no first field in common",
                             R"(check "separator", or choose the key with "columns")", ""});
  }
}

}  // namespace

const JobEntry* find_job(const Config& config) {
  for (const JobEntry& entry : *config.jobs) {
    if (entry.name == config.job) return &entry;
  }
  return nullptr;
}

void prepare(const Config& config, std::vector<InputFile> files, EngineRules rules) {
  const JobEntry& entry = *find_job(config);
  auto plan = std::make_shared<Plan>();
  plan->program = entry.make(config.argument);
  if (!config.fails_at.empty()) plan->program = failing_at(config.fails_at, plan->program);
  const bool is_generated = files.empty();
  if (is_generated) {
    plan->files = make_up(config.text);
  } else {
    read_into_plan(config, std::move(files), rules, *plan);
  }
  plan->blocks = cut(plan->files, config.block, false);
  plan->reduces = config.reduces;
  if (entry.ordered)
    plan->bounds = sampled_bounds(*plan->program.front(), plan->files, config.reduces);
  config.plan = plan;
  if (!config.compare) return;
  const auto evaluate = [&] { return run_sequentially(*plan); };
  // A user's job may depend on more than its argument.
  if (is_generated && config.text.is_short() && is_shipped(entry)) {
    config.expected = remembered(std::tuple(entry.make, entry.ordered, config.argument,
                                            config.fails_at, config.text, config.reduces),
                                 evaluate);
  } else {
    config.expected = std::make_shared<const Reference>(evaluate());
  }
}

std::shared_ptr<const Plan> with_mutants(const Config& config) {
  if (!config.broken(Mutant::split_boundary) && !config.broken(Mutant::combiner_nonassoc))
    return config.plan;
  auto plan = std::make_shared<Plan>(*config.plan);
  if (config.broken(Mutant::split_boundary)) plan->blocks = cut(plan->files, config.block, true);
  if (config.broken(Mutant::combiner_nonassoc)) {
    plan->program = mean_of_means();
    if (!config.fails_at.empty() && !config.rules().has(quirk::combiner_mutant_never_fails))
      plan->program = failing_at(config.fails_at, plan->program);
  }
  return plan;
}

}  // namespace ordain::mapreduce
