#include "protocols/mapreduce/mutants.h"

#include "protocols/mapreduce/config.h"

namespace ordain::mapreduce {
namespace {

std::string_view needs_two_workers(const Config&, const MutantSetting& setting) {
  return setting.servers < 3 ? "it needs a master and two workers" : "";
}
std::string_view needs_backups(const Config& config, const MutantSetting& setting) {
  if (!config.backups) return "there are no backup tasks: set \"backups\" to true";
  return needs_two_workers(config, setting);
}
std::string_view needs_mean(const Config& config, const MutantSetting&) {
  return config.job == "mean_length"
             ? ""
             : "it needs a non-associative combiner: set \"job\" to mean_length";
}
std::string_view needs_deadline(const Config& config, const MutantSetting& setting) {
  if (config.within.ns == 0) return "the job has no deadline: set \"within\"";
  return needs_backups(config, setting);
}

std::string_view needs_clones(const Config& config, const MutantSetting& setting) {
  if (config.clones == 0) return "re-replication is disabled: set \"clones\"";
  if (config.within.ns == 0) return "the job has no deadline: set \"within\"";
  return needs_two_workers(config, setting);
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::double_commit, "mr.double_commit",
       "the master commits a second attempt at a task that is already committed",
       "one_commit_a_task", "Dean and Ghemawat, 2004, 3.3: atomic renames",
       "a slow worker and backup tasks", &needs_backups},
      {Mutant::map_output_lost, "mr.map_output_lost",
       "completed map tasks are not re-executed when their worker fails", "job_ends",
       "Dean and Ghemawat, 2004, 3.3", "a worker that crashes after a map task", nullptr},
      {Mutant::backup_counts, "mr.backup_counts",
       "a re-executed map task is added to the counters twice", "counters_exact",
       "Dean and Ghemawat, 2004, 4.9", "a worker that crashes after a map task", nullptr},
      {Mutant::partitioner_nondet, "mr.partitioner_nondet",
       "each worker's partitioning function uses a different hash seed", "partition_agreement",
       "SPARK-23207", "more than one worker", &needs_two_workers},
      {Mutant::zombie_commits, "mr.zombie_commits",
       "the master accepts output from a worker that it marked as failed, after reassigning the "
       "task",
       "one_commit_a_task", "SPARK-4879: the output commit coordinator",
       "a worker that is temporarily partitioned", &needs_two_workers},
      {Mutant::combiner_nonassoc, "mr.combiner_nonassoc",
       "the combiner is not associative: it averages averages", "output_equals_reference",
       "Dean and Ghemawat, 2004, 4.3: the function must be associative",
       "the job mean_length, and words of different lengths", &needs_mean},
      {Mutant::success_early, "mr.success_early",
       "the master ends a round when all reduce tasks are assigned, not completed",
       "output_equals_reference", "SPARK-33019, MAPREDUCE-7282", "more than one worker",
       &needs_two_workers},
      {Mutant::am_reruns, "mr.am_reruns",
       "a restarted master re-executes tasks whose output is already committed",
       "one_commit_a_task", "MAPREDUCE-4819", "a master that crashes after a reduce task", nullptr},
      {Mutant::split_boundary, "mr.split_boundary",
       "input splits end at block boundaries, in the middle of a record", "output_equals_reference",
       "Dean and Ghemawat, 2004, 4.4: splits at record boundaries", "more than one block", nullptr},
      {Mutant::master_stale_checkpoint, "mr.master_stale_checkpoint",
       "a restarted master assumes that workers still have the map output in its checkpoint",
       "job_ends", "Dean and Ghemawat, 2004, 3.3: master failure",
       "a master and a worker that crash", nullptr},
      {Mutant::no_backup, "mr.no_backup", "the master starts no backup tasks for stragglers",
       "ends_in_time", "Dean and Ghemawat, 2004, 5.4: 44 % longer", "a slow worker, and `within`",
       &needs_deadline},
      {Mutant::mixed_attempts, "mr.mixed_attempts",
       "the map function is nondeterministic: each attempt drops different records",
       "records_conserved", "Dean and Ghemawat, 2004, 3.3: functions must be deterministic",
       "a worker that crashes between two reduce tasks", nullptr},
      {Mutant::commit_v2, "mr.commit_v2",
       "a task's output is committed block by block instead of atomically",
       "output_equals_reference", "MAPREDUCE-6336, SPARK-33019: the committer's algorithm 2",
       "a master that crashes while it writes", nullptr},
      {Mutant::clone_storm, "mr.clone_storm",
       "all under-replicated blocks are re-replicated at once", "ends_in_time",
       "Ghemawat, Gobioff and Leung, The Google File System, 2003, 4.3",
       "clones, `within`, low bandwidth, and partitioned workers", &needs_clones},
  };
  return table;
}

}  // namespace ordain::mapreduce
