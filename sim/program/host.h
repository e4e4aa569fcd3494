// The machine that runs one program on a node. It steps the program, keeps its log and its files,
// and reports its crash points. The node only carries the program's lines or packets.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/quirks/program_host.h"
#include "sim/program/assertions.h"
#include "sim/program/host_resources.h"
#include "sim/program/node_files.h"
#include "sim/program/restart_policy.h"
#include "sim/program/stderr_tail.h"
#include "sim/program/stepped_program.h"

namespace ordain::hosting {

// The record that a kill leaves for the next start.
struct KilledProgram {
  KernelState kernel{};
  int64_t uptime = 0;  // ProgramStart's
  int64_t ran_for = 0;
  int64_t at = 0;  // on the node's monotonic clock
};
BOOST_DESCRIBE_STRUCT(KilledProgram, (), (kernel, uptime, ran_for, at))

// The record that an exit leaves instead.
struct ExitedProgram {
  KilledProgram last{};
};
BOOST_DESCRIBE_STRUCT(ExitedProgram, (), (last))

struct HostOptions {
  std::string name;
  std::shared_ptr<ProgramLauncher> launcher;
  uint64_t start_seeds = 1;
  bool shuffle_threads = true;
  bool verify = false;  // see SteppedProgram::start()
  // A run keeps its programs' inputs and outputs. This is the host's budget for them.
  uint64_t megabytes = 0, bytes_per_step = 0;
  const char* log_name = "log";
  SteppedProgram::RestartSeeds restart_seeds = SteppedProgram::RestartSeeds::by_number;
  ProgramFiles given_files{};  // for NodeFiles::start()
  Duration date_offset{};      // from kDefaultDate to the date at which the run begins
};

class Host {
 public:
  // Gives the host a disk, before prepare(). `contents` is null at the node's first start. Without
  // a disk, a program's syncs return at once, and it has no crash points.
  // A new or wiped disk has the files `initial`, if there are any.
  void mount(const HostSettings& settings, const Durable* contents,
             const FileImage* initial = nullptr);
  // Sets the rules of a host without a disk. No quirk that ended with 0.8 applies to such a host.
  void set_diskless_rules(EngineRules rules) {
    if (!has_disk_) settings_.rules = rules.without(quirk::sync_returns_at_once);
  }
  // Returns how a program starts here by default. Call it once, before start().
  ProgramStart prepare(HostOptions options, Ctx& ctx);
  void join_boot(const Ctx& ctx) { program_.join_boot(ctx); }

  // These four throw OverBudget if the run would keep too much. The node must pass each piece of
  // the output to store(), after it has sent the piece's messages. kill() does that itself.
  ProgramOutput start(ProgramStart how, Ctx& ctx);
  ProgramOutput step(ProgramInput input, Ctx& ctx);
  ProgramOutput on_timer(uint64_t key, Ctx& ctx);  // for either HostTimer
  ProgramOutput kill(Ctx& ctx);

  // Applies the policy to a program that has ended by itself, and returns nothing for a crash.
  // Otherwise the world kills the node at this instant, and steps do nothing until then.
  // Throws NodeError beyond the policy's limit.
  std::optional<ProgramExit> allow_exit(const ProgramOutput& output, const RestartPolicy& policy,
                                        Ctx& ctx);
  // Does the same for an end that is allowed anyway.
  void report_exit(const ProgramExit& exit, Ctx& ctx);
  // Leaves the node up without its ended program, which healing therefore does not restart.
  void stay_idle() { has_exited_ = true; }

  void store(const ProgramOutput::Piece& piece, Ctx& ctx);
  template <class M>
  void send(NodeId to, M message, Ctx& ctx) const {
    settings_.rules.has(quirk::sync_returns_at_once) ? ctx.send(to, std::move(message))
                                                     : ctx.send_urgent(to, std::move(message));
  }

  // Checks the program's sanitizers and its own assertions (AssertionReader::take). Call it after
  // logging the output. Logs the SDK's other events, and reports the probes.
  AssertionReader::Records check_assertions(const ProgramOutput& output, Ctx& ctx,
                                            const AssertionReader::Excuse& excuse = {});
  const std::string& unfinished_record() const { return assertions_.unfinished_record(); }
  void only_log_assertions() { assertions_.only_logs_failures = true; }
  void ignore_sanitizers() { checks_sanitizers_ = false; }
  bool is_announcement(std::string_view line) { return assertions_.is_announcement(line); }

  // Call it when the faults end. Stalled threads then continue at once.
  void end_stalls(Ctx& ctx) const;

  const std::string& name() const { return options_.name; }
  bool is_running() const { return running_; }
  bool has_restarted() const { return restarted_; }
  bool has_disk_fault() const { return saw_disk_fail_ || files_.is_damaged(); }
  bool was_killed() const { return killed_; }
  const NodeFiles& files() const { return files_; }
  // Returns the files as the program sees them, or null without a disk.
  std::shared_ptr<const FileImage> folder() const;
  const SteppedProgram& program() const { return program_; }
  StderrTail& tail() { return tail_; }
  const StderrTail& tail() const { return tail_; }

  // Returns the end of the log and the refused system calls, each after a line break.
  std::string evidence() const;
  // Returns the violation for a program that has ended. `when` follows the sentence's predicate.
  // Throws NodeUndecided instead if a gap in the runner may be the cause.
  NodeError crash(const ProgramOutput& output, const std::string& when = "") const;
  // Does the same before the program is ready, and explains its environment, which `option` sets.
  NodeError early_crash(const ProgramOutput& output, const std::string& when,
                        const std::string& option) const;

  void encode(Encoder& out) const { out.word(program_.input_hash()); }

 private:
  void inherit_kernel(ProgramStart& how, const Ctx& ctx);
  ProgramOutput finish_step(ProgramOutput output, Ctx& ctx);
  DiskErrors disk_errors(const Ctx& ctx) const;
  void note_failed_calls(const ProgramOutput& output, Ctx& ctx);
  void check_sanitizers(const ProgramOutput& output, Ctx& ctx,
                        const AssertionReader::Excuse& excuse) const;
  void count_bytes(const ProgramOutput& output);
  std::string refusals() const;

  HostOptions options_;
  HostSettings settings_;
  SteppedProgram program_;
  NodeFiles files_;
  StderrTail tail_;
  AssertionReader assertions_;
  bool checks_sanitizers_ = true;
  std::vector<std::string> refused_;  // the last few
  Payload predecessor_;               // a KilledProgram, or empty
  int64_t uptime_ = 0, wall_offset_ = 0;
  std::optional<int64_t> last_crash_point_;     // on the node's monotonic clock
  bool was_idle_ = true;                        // since then
  int64_t last_step_ = -1, stalled_until_ = 0;  // on the same clock
  bool has_disk_ = false, restarted_ = false, running_ = false, killed_ = false;
  uint64_t kept_bytes_ = 0;  // about as many as Replayed keeps
  std::string last_failed_call_;
  LocalTime last_failure_at_;
  uint64_t earlier_stuck_writes_ = 0;
  std::optional<size_t> known_ports_;  // of ProgramMachine::loopback_ports, if they are shared
  bool saw_disk_fail_ = false;         // a call of this program has failed or hung
  bool has_exited_ = false;            // as its policy allows
  std::shared_ptr<const KernelState> kernel_;  // once the program has ended
  std::vector<FileChange> unstored_;           // of a step that may fail before it calls store()
};

}  // namespace ordain::hosting
