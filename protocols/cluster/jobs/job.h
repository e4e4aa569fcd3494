// Follows a batch job on its node. After the job's exit, it collects the outputs of all servers,
// and compares them with those of the runs without faults (job_result.h).
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "protocols/cluster/host.h"
#include "protocols/cluster/jobs/job_result.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

struct GetOutputs {};
BOOST_DESCRIBE_STRUCT(GetOutputs, (), ())
struct NodeOutputs {
  void write_json(JsonWriter& out) const;  // without the contents

  std::map<std::string, std::string> files{};
  bool is_of_job = false;
  std::string end{};           // how the node's program has ended; empty: it is running
  bool has_failed = false;     // it is a worker that has ended with an error
  std::string early_worker{};  // a guest that has written a file and exited with 0 before the job
  std::vector<std::string> abandoned{};  // paths; see JobOutput::Copy
  Duration last_change{};                // when the node last changed a file before the job ended
};
BOOST_DESCRIBE_STRUCT(NodeOutputs, (),
                      (files, is_of_job, end, has_failed, early_worker, abandoned, last_change))

void add_node_outputs(JobOutputs& outputs, const NodeOutputs& node);

struct JobEnded {
  static constexpr FactMeaning kMeaning{.sentence = "ends"};
};
BOOST_DESCRIBE_STRUCT(JobEnded, (), ())
struct JobChecked {
  bool is_doubtful = false;
  uint32_t part = 0;  // of the JobReference
  JobChange change = JobChange::lines;
  static constexpr FactMeaning kMeaning{.sentence = "has its result checked"};
};
BOOST_DESCRIBE_STRUCT(JobChecked, (), (is_doubtful, part, change))

// A worker on the job's machine has changed a file, so it probably holds a task.
struct WorkerWrites {
  static constexpr uint32_t kSamples = 1'000'000;
  uint32_t sample = 0;      // random, so that a fault rule can select a share of these facts
  bool after_wait = false;  // no worker has done so for a while, as before a repeated task
  static constexpr FactMeaning kMeaning{.sentence = "changes a file"};
};
BOOST_DESCRIBE_STRUCT(WorkerWrites, (), (sample, after_wait))

// Adds the last line of the log to `why_ended`.
std::string describe_worker_end(const std::string& why_ended, const hosting::StderrTail& tail);
// Explains NodeOutputs::early_worker, with the next step.
std::string describe_early_worker(const std::string& name);
// In the runs without faults, throws NodeError for a shell's status for a command that cannot run.
void require_worker_command(std::optional<int> status, const std::string& end,
                            const Layout& layout);

// Every server of a job's cluster has one. Only the job's own node needs more than outputs().
class JobWatch {
 public:
  NodeOutputs outputs(const Host& host, const HostConfig& config, NodeId self) const;
  void note_restart_after_fault(const Host& host) { inherited_ = host.folder(); }
  void note_before_start(const GuestReport& report);
  void note_changes(const ProgramOutput& output, const Ctx& ctx);
  void take_output(const ProgramOutput& output);
  void note_end(const ProgramOutput& output, const Host& host);

  void on_exit(const ProgramOutput& output, const Host& host, Ctx& ctx);
  void on_deadline(const Host& host, const HostConfig& config, Ctx& ctx);
  void request_outputs(const HostConfig& config, Ctx& ctx) const;
  // Throws NodeError after the last node's outputs if the job has failed.
  void on(const NodeOutputs& node, NodeId from, const HostConfig& config, Ctx& ctx);

 private:
  void judge(const HostConfig& config, Ctx& ctx) const;
  // Throws NodeUndecided if Ordain's restart of an early line may have caused the failure.
  void rule_out_preparation(const std::string& failure) const;

  std::shared_ptr<const FileImage> inherited_;  // from a program that a fault has stopped
  std::string stdout_, end_;
  std::string failure_, signature_;  // empty unless the job has failed or hung
  std::set<NodeId> answered_;
  JobOutputs outputs_;
  std::string ended_servers_;
  std::set<std::string> early_writers_;
  std::string early_worker_;  // as in NodeOutputs
  Duration last_change_{};    // likewise
};

// Returns "" for a fact that does not concern the job.
std::string describe_job_fact(const Fact& fact, const JobReference* reference);

// These two replace the properties that judge the operations of clients.
std::vector<PropertyEntry> job_properties(const std::shared_ptr<const Layout>& layout);

}  // namespace ordain::cluster
