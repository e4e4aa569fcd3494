// An unmodified program as a deterministic function from inputs to outputs.
//
// tools/programs/runner implements Program for Linux processes, and tools/programs starts them.
// Protocols see only these interfaces, so they make no system call. All times are in nanoseconds.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/rule_versions.h"
#include "sim/core/crash_point.h"
#include "sim/core/file_changes.h"
#include "sim/core/guest.h"
#include "sim/core/packet.h"
#include "sim/core/program_limits.h"
#include "sim/core/program_machine.h"

namespace ordain {

struct SocketUse;  // sim/core/socket_use.h

// The contents of a node's folder, by relative path. A path that ends with "/" is a directory.
using ProgramFiles = std::map<std::string, std::string>;

// The part of a machine, beside its files, that outlives a kill.
struct KernelState {
  std::map<uint64_t, int64_t> modified{};  // on the wall clock, by inode
  std::vector<LingeringPort> lingering{};
};
BOOST_DESCRIBE_STRUCT(KernelState, (), (modified, lingering))

inline constexpr int64_t kDefaultDate = 1'750'000'000'000'000'000;  // 2025-06-15T15:06:40Z

struct ProgramInput {
  int64_t now = 0;          // on the monotonic clock, since the program started; never decreases
  int64_t wall_offset = 0;  // the wall clock shows kDefaultDate plus `now` plus this
  std::string text{};       // for standard input
  uint64_t schedule = 0;    // seeds the order and preemptions of threads; 0: they take turns
  std::vector<Packet> packets{};
  // Kills all its processes. The output has what the kernel then does: its last packets and writes.
  bool kill = false;
  uint64_t syncs_done = 0;          // how many of the syncs in its output are complete
  bool passes_crash_point = false;  // no fault was injected at the last one, so another may follow
  DiskErrors disk_errors{};
  int signal = 0;  // for its first process; 0: none
  StallInput stalls{};
  StalePages stale_pages{};                    // of the syncs that have failed since the last step
  std::vector<LoopbackPort> loopback_ports{};  // that any machine has bound since the last step
  std::optional<GuestOrder> guest_order{};
};

// Why a program has stopped. The last four are limits of the runner, and prove no bug.
enum class ProgramEnd : uint8_t {
  running,
  exited,
  killed,  // by a signal
  busy_loop,
  too_much_memory,
  too_much_output,   // to its standard streams in one step, or to files
  too_many_threads,  // or processes
};

// An error that a sanitizer has found in one of a program's processes.
struct SanitizerReport {
  std::string summary{};    // "ThreadSanitizer: data race in serve (store.c:21)"
  std::string stacks{};     // their first frames; each line follows a line break
  std::string signature{};  // the same for this error in every run
  bool is_fatal = false;    // it is a crash or a memory error
  bool halts = true;        // the user has not set halt_on_error=0
  std::string guest{};      // to which the process belongs, if any
};

struct ProgramOutput {
  static constexpr int64_t kNever = std::numeric_limits<int64_t>::max();

  struct Piece {
    std::string text;                      // from standard output
    std::optional<ProgramFiles> synced{};  // never set; `changes` has the syncs
    size_t log_end = 0;                    // how much of `log` the program had written by then
    std::vector<Packet> packets{};         // sent along with the text
    std::vector<FileChange> changes{};     // made after both; a sync ends the piece
    friend bool operator==(const Piece&, const Piece&) = default;
  };
  std::vector<Piece> pieces{};
  std::string log{};         // from standard error
  int64_t wake_at = kNever;  // the earliest deadline of a thread or timer; later than `now`
  ProgramEnd end = ProgramEnd::running;
  std::string why_ended{};  // a predicate: "exited with status 1", "was killed by SIGSEGV"
  // What the runner refused for the first time in this step: "socket(AF_INET): there is no
  // network".
  std::vector<std::string> refused{};
  uint64_t calls = 0;  // a hash of the system calls that the runner has handled so far
  std::optional<int> exit_status{};  // if its first process has exited
  int signal = 0;                    // that has killed its first process
  std::optional<CrashPoint> crash_point{};
  bool is_busy = false;                         // a thread waits for a sync or behind a crash point
  std::shared_ptr<const KernelState> kernel{};  // after a kill or an exit
  // The refused calls and hidden paths that may have caused its end, which then proves no bug.
  // While a cluster's program runs: those that the runner has newly refused without a report.
  std::vector<std::string> gaps{};
  std::vector<LoopbackPort> loopback_ports{};  // that it has bound for the first time in this step
  // The files, loaded in this step, whose code can get random numbers from the processor.
  std::vector<std::string> real_randomness{};
  // The calls that a disk fault has made fail or cut short: "a sync of wal fails with EIO".
  std::vector<std::string> failed_calls{};
  std::string assertions{};  // the text that it has written to the file of the Antithesis SDKs
  std::vector<ThreadStall> stalls{};
  std::shared_ptr<const SocketUse> sockets{};  // since its start; null without a network
  std::vector<GuestReport> guests{};
  std::vector<SanitizerReport> sanitizer_reports{};
  int64_t busy_time = 0;   // that this step has charged a lone command for its work
  int64_t delay_time = 0;  // that the random delays of this step add; those that overlap count once
  bool skips_leak_check = false;     // the runner has turned off the leak checker of some process
  RecentSwitches switches{};         // of this step
  bool has_own_threads = false;      // some process has started a thread that is worth switching
  bool asks_for_leak_check = false;  // skips_leak_check has overruled a variable
};

class Program {
 public:
  virtual ~Program() = default;
  // Runs the program until all its threads wait. Requires that it has not ended.
  virtual ProgramOutput step(const ProgramInput& input) = 0;
  // Returns another program in the same state, or null if the state cannot be copied.
  virtual std::unique_ptr<Program> copy() = 0;
};

// The length of the scheduler's random delays. Only the reruns of a failed command change it.
enum class ThreadDelays : uint8_t { usual, doubled, shortened };

struct ProgramStart {
  uint64_t seed = 0;        // of all random bytes and process ids
  int64_t wall_offset = 0;  // as in ProgramInput
  ProgramFiles files{};
  bool cold = false;  // start a new process, even if a started one could be copied
  std::shared_ptr<const ProgramNetwork> network{};  // null: sockets with addresses are refused
  // The folder starts as this image, if there is one, plus `files`.
  std::shared_ptr<const FileImage> disk{};
  std::string node{};  // its name, by which a cluster's launcher chooses the command
  std::vector<std::string> environment{};  // "NAME=VALUE", which a cluster's launcher adds
  EngineRules rules{};
  bool sync_blocks = false;   // a sync parks its thread until ProgramInput::syncs_done includes it
  bool crash_points = false;  // a step has at most one file change, sync or send
  int64_t uptime = 0;         // the time for which the machine has run earlier programs
  std::shared_ptr<const KernelState> kernel{};  // null unless the last program was killed
  DiskErrors disk_errors{};                     // until the first step
  bool has_unwritten_pages = false;  // a failed sync has left data only in the page cache
  std::string variant{};             // which of the node's commands; empty: the usual one
  bool stalls = false;  // threads can stall, and the machine reports several processors
  StalePages stale_pages{};
  ProgramLimits limits{};  // a cluster's launcher uses those of the node's role instead
  ThreadDelays delays = ThreadDelays::usual;
  bool sorts_folders = false;    // otherwise the seed orders their entries
  bool is_unprivileged = false;  // it starts as a user other than root
};

// What selects the programs of a run. It holds no value that may be a secret.
struct ProgramSelection {
  std::map<std::string, std::string> versions{};   // by package
  std::map<std::string, std::string> variables{};  // of a cluster file
  std::vector<std::string> package_folders{};      // on this host
  std::string project{};  // the folder on this host to which saved paths are relative
  std::string folder{};   // in which a lone command sees its project, below the node's own
  // The settings' hashes as engines up to 0.14 saved them. They cover secrets, so they are only
  // compared.
  std::map<std::string, std::string> unkeyed_hashes{};
};

// Starts the program that the user has named. A scenario never names one.
class ProgramLauncher {
 public:
  // A program has run for this long when its node starts, so that runs can share its start-up.
  static constexpr int64_t kHeadStart = 20'000'000;

  struct Started {
    std::unique_ptr<Program> program;
    ProgramOutput output;  // everything up to kHeadStart
  };

  virtual ~ProgramLauncher() = default;
  virtual Started start(const ProgramStart& how) = 0;
  // Returns the likely reason why the same inputs gave two outputs, as a clause.
  virtual std::string likely_nondeterminism() = 0;
  // Returns a hash of the executable and of each file that this process's programs have read
  // outside their folders, by the path that a saved run has for it.
  virtual std::map<std::string, std::string> files_read() = 0;
  virtual ProgramSelection selection() { return {}; }
  // Makes these files and folders of the host look absent to later programs, in place of those of
  // the last call. Requires that the launcher is a lone command's, and that no run is in progress.
  virtual void hide_files(const std::vector<std::string>& /*paths*/) {}

  // The options with which a command line has named the program. Suggested commands repeat them.
  std::vector<std::pair<std::string, std::string>> named_by;
};

}  // namespace ordain
