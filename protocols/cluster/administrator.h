// Carries out maintenance faults from the set-up host (tools/docs/cluster-files.md).
//
// It works on one server at a time, except for terminations. Healing cancels the jobs that have not
// begun, but not the current one: a half-replaced member would make a correct cluster fail.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "protocols/cluster/host.h"

namespace ordain::cluster {

class Administrator {
 public:
  explicit Administrator(const HostConfig& config);

  // Jobs wait for this call, after which the set-up runs no further command.
  void take_over(Ctx& ctx);
  void on(const MaintenanceRequest& request, Ctx& ctx);
  void on(const ProgramStopped& stopped, Ctx& ctx);
  void on(const Frame& frame, Ctx& ctx);
  void on_ready(NodeId server);
  void on_timer(HostTimer timer, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);

 private:
  // A procedure for one server. After the steps, a restarted server must become ready.
  struct Job {
    uint32_t strike = 0, procedure = 0;
    NodeId server{};
    size_t step = 0;
    uint32_t failures = 0;
    bool has_restarted = false, has_answered = false;  // the second is about CheckReady
  };

  const Procedure& procedure() const { return config_->layout->procedures[job_.procedure]; }
  bool awaits_readiness() const { return is_working_ && job_.step == procedure().steps.size(); }
  bool is_busy() const { return is_working_ || !waiting_.empty() || !terminating_.empty(); }

  void begin_next_job(Ctx& ctx);
  void advance(Ctx& ctx);
  void check_readiness(Ctx& ctx);
  void end_job(MaintenanceProblem problem, Ctx& ctx);
  void stop(uint32_t strike, NodeId server, const std::string& reason, Ctx& ctx) const;
  void order(MaintenanceStep step, Ctx& ctx, const std::string& context = "") const;
  void run_command(const std::string& id, Ctx& ctx);
  void carry_out(const ProgramOutput& output, Ctx& ctx, const std::string& why_killed = "");
  void delay_final_reads(Ctx& ctx);
  void report_status(Ctx& ctx) const;

  std::shared_ptr<const HostConfig> config_;
  Host host_;
  std::deque<Job> waiting_;
  std::map<uint32_t, Job> unproven_;  // the latest job of each admin task that has not succeeded
  Job job_;
  bool is_working_ = false;  // on job_
  bool may_begin_ = false;   // false during the set-up, and in the pause after a job
  bool has_given_up_ = false;
  std::set<std::pair<uint32_t, NodeId>> terminating_;  // with their strikes
  std::map<NodeId, std::string> versions_;             // missing: the initial one
  std::map<uint32_t, MaintenanceProblem> outcomes_;    // the best one, by requested procedure
  std::optional<int64_t> healed_at_;                   // on the monotonic clock
};

}  // namespace ordain::cluster
