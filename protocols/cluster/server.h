// A node that runs a real server. It keeps the program's files on its disk, tells the set-up host
// when the program is ready, and answers as the kernel while the program is killed.
#pragma once

#include <variant>

#include "protocols/cluster/host.h"
#include "protocols/cluster/jobs/interference.h"
#include "protocols/cluster/jobs/job.h"
#include "protocols/cluster/jobs/lone_command.h"
#include "protocols/cluster/log_facts.h"
#include "sim/core/node_table.h"

namespace ordain::cluster {

class Server {
 public:
  using Config = HostConfig;
  using Ctx = Context<Server>;
  using Messages =
      std::variant<Frame, CheckReady, Overdue, StopProgram, GetEvidence, StartClient, GetOutputs,
                   NodeOutputs, GuestOrder, AllowMoreFreeWork, ChangeDelays>;
  using Timer = HostTimer;
  using Pick = HostPick;
  using Area = HostArea;

  Server(const Config& config, NodeId self);
  static Server recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Frame& frame, NodeId from, Ctx& ctx);
  void on(const CheckReady& check, NodeId from, Ctx& ctx);
  void on(const GetEvidence& request, NodeId from, Ctx& ctx);
  void on(const Overdue& overdue, NodeId from, Ctx& ctx);
  void on(const StopProgram& stop, NodeId from, Ctx& ctx);
  void on(const StartClient& start, NodeId from, Ctx& ctx);
  void on(const GetOutputs& request, NodeId from, Ctx& ctx);
  void on(const NodeOutputs& outputs, NodeId from, Ctx& ctx);
  void on(const GuestOrder& order, NodeId from, Ctx& ctx);
  void on(const AllowMoreFreeWork& allow, NodeId from, Ctx& ctx);
  void on(const ChangeDelays& change, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t key, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_kill(Ctx& ctx);

  void encode(Encoder& out) const { host_.encode(out); }
  std::shared_ptr<const SocketUse> sockets_used() const { return host_.sockets_used(); }
  void write_json(JsonWriter& out) const { host_.write_json(out, ready_ || host_.has_restarted()); }
  std::shared_ptr<const FileImage> program_folder() const { return host_.folder(); }
  const Interference& interference() const { return interference_; }
  // Returns why a run cannot pass that ends with the server in this state, or "".
  std::string missing_check() const;
  std::string lack_of_tests() const { return command_output_.lack_of_tests(); }
  bool has_usual_delays() const { return delays_ == ThreadDelays::usual; }

 private:
  void start(Ctx& ctx);
  void step(ProgramInput input, Ctx& ctx);
  void carry_out(const ProgramOutput& output, Ctx& ctx);
  void read_log(const ProgramOutput& output, Ctx& ctx);
  void note_missing_ready_log(const Ctx& ctx);
  void handle_exit(const ProgramOutput& output, Ctx& ctx);
  bool survives_known_crash(const ProgramOutput& output, Ctx& ctx);
  bool restarts_after_early_start(const ProgramOutput& output, Ctx& ctx);
  void probe_port(Ctx& ctx);

  // server_job.cc
  static bool is_job(const Ctx& ctx);
  void start_job(Ctx& ctx);
  void pass_to_guests(const ProgramOutput& output, Ctx& ctx);
  void note_busy_time(const ProgramOutput& output, Ctx& ctx);
  void handle_deadline_of_job(Ctx& ctx);
  void handle_exit_with_job(const ProgramOutput& output, Ctx& ctx);
  bool has_finished_work(const ProgramOutput& output, Ctx& ctx);

  Host host_;
  LogReader log_;
  JobWatch job_;
  CommandOutput command_output_;  // only of a lone command
  Interference interference_;     // likewise
  bool asks_for_leak_check_ = false;
  ThreadDelays delays_ = ThreadDelays::usual;
  bool has_more_free_work_ = false;
  bool awaits_job_start_ = false;
  bool has_served_ = false;  // it has received data since it was ready
  UnfinishedText last_line_;
  bool has_new_text_ = false;  // since `last_line_` was updated
  bool awaits_boot_ = false;
  bool is_stopping_ = false;
  bool ready_ = false;
  LocalTime started_at_{}, ready_at_{};
  bool has_logged_ = false;             // the text that shows readiness
  std::string why_not_ready_;           // after a restart; it holds until `has_logged_`
  std::optional<Packet> probe_answer_;  // the port has accepted the probe's connection
};

}  // namespace ordain::cluster
