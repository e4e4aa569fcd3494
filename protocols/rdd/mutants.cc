#include "protocols/rdd/mutants.h"

#include "protocols/rdd/config.h"

namespace ordain::rdd {
namespace {

std::string_view needs_two_executors(const Config&, const MutantSetting& setting) {
  return setting.servers < 3 ? "it needs a driver and two executors" : "";
}
std::string_view needs_speculation(const Config& config, const MutantSetting& setting) {
  if (!config.speculation) return "there are no speculative tasks: set \"speculation\" to true";
  return needs_two_executors(config, setting);
}

std::string_view needs_deadline(const Config& config, const MutantSetting& setting) {
  if (config.within.ns == 0) return "the program has no deadline: set \"within\"";
  return needs_speculation(config, setting);
}

template <Operation operation>
std::string_view needs(const Config& config, const MutantSetting& setting) {
  if (config.plan == nullptr) return "";
  for (const Dataset& dataset : config.plan->datasets) {
    if (dataset.operation == operation) return needs_two_executors(config, setting);
  }
  return operation == Operation::repartition ? "its program must have a \"repartition\""
                                             : "its program must have a \"sample\"";
}

template <ActionKind kind>
std::string_view needs_action(const Config& config, const MutantSetting& setting) {
  if (config.plan == nullptr) return "";
  for (const Action& action : config.plan->actions) {
    if (action.kind == kind) return needs_two_executors(config, setting);
  }
  return kind == ActionKind::save ? "its program must `save` something"
                                  : "its program must have a \"checkpoint\"";
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::lost_output_kept, "rd.lost_output_kept",
       "the driver keeps a lost executor's shuffle output registered", "shuffle_complete",
       "SPARK-32003, SPARK-19753", "an executor that crashes after a task", &needs_two_executors},
      {Mutant::indeterminate_partial, "rd.indeterminate_partial",
       "only the lost partition of a nondeterministic repartition is recomputed",
       "result_equals_serial", "SPARK-23207, SPARK-23243",
       "`repartition`, and an executor that crashes after its output was fetched",
       &needs<Operation::repartition>},
      {Mutant::acc_double, "rd.acc_double",
       "accumulator updates are applied on every attempt at a task", "accumulators_exact",
       "SPARK-732, SPARK-3628", "an executor that crashes after a task", &needs_two_executors},
      {Mutant::acc_under, "rd.acc_under",
       "a cached partition loses the accumulator updates from its computation",
       "accumulators_exact", "SPARK-41497",
       "an attempt that is abandoned after it cached a partition", &needs_two_executors},
      {Mutant::epoch_ignored, "rd.epoch_ignored",
       "the driver accepts output from an executor that it marked as lost",
       "one_commit_a_partition", "SPARK-19263", "an executor that is temporarily partitioned",
       &needs_two_executors},
      {Mutant::append_shuffle, "rd.append_shuffle",
       "a second attempt appends to the first attempt's shuffle file", "result_equals_serial",
       "SPARK-7308", "an executor that is temporarily partitioned", &needs_two_executors},
      {Mutant::attempt_no_reuse, "rd.attempt_no_reuse",
       "output files are named by attempt number, which restarts when a stage is retried",
       "one_commit_a_partition", "SPARK-24552",
       "`save`, a fetch failure, and then an abandoned attempt", &needs_action<ActionKind::save>},
      {Mutant::coord_ignores_stage, "rd.coord_ignores_stage",
       "an abandoned attempt commits if an attempt of the retried stage has the same number",
       "one_commit_a_partition", "SPARK-24589", "a fetch failure and a partitioned executor",
       &needs_two_executors},
      {Mutant::no_coordinator, "rd.no_coordinator",
       "every attempt commits its output, even if another attempt finished first",
       "one_commit_a_partition", "SPARK-4879", "a slow executor", &needs_speculation},
      {Mutant::lock_released, "rd.lock_released",
       "a delivered result partition is recomputed when its executor is lost",
       "one_commit_a_partition", "SPARK-39195", "an executor that crashes after its last task",
       &needs_two_executors},
      {Mutant::cache_diverges, "rd.cache_diverges", "each attempt takes a different random sample",
       "lineage_determinism", "Zaharia et al., 2012, 2.1: deterministic operations",
       "`sample`, and an executor that crashes", &needs<Operation::sample>},
      {Mutant::checkpoint_early, "rd.checkpoint_early",
       "the lineage is truncated when the first partition is checkpointed", "recoverable",
       "Zaharia et al., 2012, 5.4: checkpoints", "`checkpoint`",
       &needs_action<ActionKind::checkpoint>},
      {Mutant::all_again, "rd.all_again",
       "the whole stage is recomputed when one partition is lost", "only_lost_made_again",
       "Zaharia et al., 2012, 2.1: only the lost partitions",
       "an executor that crashes after a task", &needs_two_executors},
      {Mutant::no_speculation, "rd.no_speculation",
       "the driver starts no speculative tasks for stragglers", "ends_in_time",
       "Zaharia et al., 2012, 2.4: stragglers", "a slow executor, and `within`", &needs_deadline},
  };
  return table;
}

}  // namespace ordain::rdd
