// The state of one program: its processes and threads, clock, streams and folder.
//
// One thread runs at a time, and none waits in the kernel: a system call that would block is parked
// at its entry, and `Wait` records why. All ids are virtual unless they are called real.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/quirks/runner.h"
#include "sim/core/program.h"
#include "tools/programs/runner/code/mapped_code.h"
#include "tools/programs/runner/files/folder.h"
#include "tools/programs/runner/files/host_tmp.h"
#include "tools/programs/runner/files/project_view.h"
#include "tools/programs/runner/gaps.h"
#include "tools/programs/runner/limits.h"
#include "tools/programs/runner/network/network.h"
#include "tools/programs/runner/os.h"
#include "tools/programs/runner/runner.h"
#include "tools/programs/runner/sanitizer_output.h"
#include "tools/programs/runner/streams/streams.h"
#include "tools/programs/runner/supervision/lending.h"
#include "tools/programs/runner/tracee.h"

namespace ordain::runner {

inline constexpr int64_t kNever = ProgramOutput::kNever;

struct Deadline {
  int64_t at = kNever;   // since the program started
  bool on_wall = false;  // moves when the wall clock jumps
};

struct MachineClock {
  static constexpr int64_t kUptime = 1'000 * kSecond;
  static constexpr int64_t kDate = kDefaultDate;

  int64_t monotonic() const { return kUptime + uptime + now; }
  int64_t wall() const { return kDate + wall_offset + now; }
  Deadline after(int64_t duration) const;
  Deadline when(int64_t reading, bool on_wall) const;
  int64_t read_cycles();  // of the processor's counter, at 1 GHz

  int64_t now = 0, wall_offset = 0;
  int64_t cycles = 0;  // the last result of read_cycles()
  int64_t uptime = 0;  // ProgramStart's
  // The machine's latest reading lies in the vDSO of the process `holder`, or here if that is 0.
  int64_t last_reading = 0;
  int holder = 0;
};

struct WatchedFile {
  int number = 0;
  short events = 0;
  Descriptor file{};  // the runner's copy, fetched when needed
};

// See go_monitor.h.
struct MonitorNap {
  int64_t length = 0, end = 0, began = 0;
};

struct Wait {
  enum class For : uint8_t {
    turn,  // the call has not been handled, or is already answered
    time,
    futex,
    files,
    child,
    signal,
    fifo,
    async_io,
    vfork,
    ever
  };
  For what = For::turn;
  Deadline deadline{0};
  bool woken = false;
  uint64_t address = 0, ticket = 0;  // of a futex, and the position in its queue
  uint32_t bits = 0;
  std::vector<WatchedFile> files{};
  bool has_ready_file = false;      // when the scheduler last looked
  std::optional<SignalSet> mask{};  // replaces the thread's signal mask while it waits
  std::vector<WatchedSocket> sockets{};
  size_t transferred = 0;  // by a call on a socket, before it had to wait
  uint64_t sync = 0;       // the number of the sync for which an answered call waits
  bool is_behind_crash_point = false;
  std::optional<uint32_t> shared_value{};  // that a futex had, unless it is private
  int fifo_reader = -1;                    // the descriptor that a parked open() will return
  bool is_stalled = false;
  bool is_at_quiet_call = false;  // it is stalled at a call that needs no handler
  uint64_t breakpoint = 0;        // the address at which it is stalled or held, if any
  bool has_exhausted_clock = false;
  std::optional<MonitorNap> monitor_nap{};
  bool is_polling = false;      // the runner has made a nap of a very short sleep or an empty poll
  uint64_t monitor_rounds = 0;  // that have begun during this wait; see go_monitor.h
  std::optional<int64_t> gives_way_since{};  // see lock_convoys.h
  int64_t held_turns = 0;                    // see switches.h
  uint64_t yield_number = 0;                 // see spin_yields.h; 0: it has not yielded
  bool may_spin = false;                     // it has yielded because it repeated a site
};

// The queries that a thread has made since it last waited or had an effect; see query_loops.h.
struct QueryLoop {
  std::set<uint64_t> seen{};
  uint64_t effects = 0;  // the machine's count when the loop began
  size_t repeats = 0;
  int64_t napped = 0;
  bool is_nap_due = false, reads_cpu_time = false;
};

// A thread's latest reads from one socket, all of which have found the end of its stream.
struct EndOfStreamLoop {
  uint64_t socket = 0;
  int64_t reads = 0;
  bool is_nap_due = false;
};

// The time in which the runner holds threads back. Periods that overlap count once.
struct AddedTime {
  void add(int64_t now, int64_t length) {
    const int64_t begin = std::max(now, until);
    until = std::max(begin, now + length);
    unreported += until - begin;
  }

  int64_t until = 0, unreported = 0;
};

// These two are explained in busy_time.h.
struct BusyThread {
  int64_t count = 0;  // since it was last idle
  int64_t pending_cost = 0, ran_at = 0;
};

struct BusyMachine {
  int64_t count = 0;  // since all threads were last idle
  AddedTime charges{};
};

// The evidence of a lock convoy since all threads were last idle; see lock_convoys.h.
struct LockConvoy {
  uint64_t last_wake = 0;                 // the address of the last futex call, if that was a wake
  size_t repeated_wakes = 0, yields = 0;  // since a thread last exhausted its clock
  size_t contended_naps = 0;
};

struct Thread {
  Tracee tracee;
  int id = 0, process = 0;
  Wait wait{};
  bool gone = false;
  int idle_calls = 0;                       // yields and empty polls since the last real wait
  uint64_t clear_at_exit = 0;               // the address for CLONE_CHILD_CLEARTID
  SignalSet queued = 0;                     // signals that wait in the runner
  SignalSet raised = 0;                     // signals that wait in the kernel
  std::optional<int64_t> spinning_since{};  // it is parked in a loop without system calls
  std::optional<int64_t> first_spin{};      // since it last looked for input, or rested
  int64_t spin_nap_end = 0;
  // The address and value of a timeout into which the kernel is about to write real time.
  std::optional<std::pair<uint64_t, timespec>> kept_timeout{};
  QueryLoop loop{};
  EndOfStreamLoop end_of_stream{};
  BusyThread busy{};
  int64_t cpu_time = 0;  // virtual
  bool has_spun = false;
  uint64_t site_rank = 0;               // of its last arrival; see spin_yields.h
  long last_call = processor::kNoCall;  // at which it has stopped
  uint64_t futex_stack = 0;             // its stack pointer when it last waited for a futex
  std::optional<bool> runs_go{};
  bool only_reads_clock = false;  // it has made no other call since it last exhausted the clock
};

struct Timer {
  Deadline deadline{};
  int64_t interval = 0;
  bool wall_clock = false;
  int signal = 0, thread = 0;  // to notify; thread 0 is any
  uint64_t value = 0;          // for the signal's si_value
  Descriptor file{};           // the eventfd that stands in for a timerfd
};

// The part of a siginfo_t that is not the signal's number.
struct SignalOrigin {
  int code = 0, process = 0;
  uint64_t value = 0;
};

// A pipe that stands in for a signalfd.
struct SignalFile {
  SignalSet signals = 0;
  Pipe pipe{};
};

struct DirectoryEntry {
  std::string name;
  uint64_t inode = 0;
  uint8_t type = 0;
};

struct Process {
  // Returns the runner's copy of one of the process's descriptors; empty if it is not open.
  // Requires that its first thread rests.
  Descriptor file(int number) const;

  int id = 0, parent = 0, group = 0, session = 0;
  int parent_thread = 0;  // whose end sends the signal of PR_SET_PDEATHSIG
  Lender lender{};
  uint64_t last_mapping = 0;  // its address; 0 if the kernel chooses addresses
  Tracee* first_thread = nullptr;
  pid_t real = 0;
  Descriptor handle{};          // a pidfd
  std::optional<int> status{};  // for wait(), once it has ended
  int64_t cpu_seen = 0;         // its real CPU time at the last look
  int vfork_parent = 0;         // the thread that waits for its exec or exit
  int unreported_stop = 0;      // the status of a stop or a continuation, for wait()
  bool stopped = false, shares_memory = false, traces_writes = false;
  std::optional<std::pair<int64_t, int64_t>> published_clock{};
  std::string directory = kHome;
  mode_t umask = 022;
  std::map<int, Timer> timers{};            // by id
  std::multimap<int, Timer> timer_files{};  // by descriptor; only one of its holders lists each
  std::map<int, SignalOrigin> origins{};    // of pending signals
  SignalSet unclaimed = 0;            // pending in one thread, but for whichever accepts them first
  int64_t cpu_time = 0;               // virtual
  std::array<Timer, 2> cpu_timers{};  // ITIMER_VIRTUAL and ITIMER_PROF, with deadlines in CPU time
  bool compares_dates = false;        // it is make or the like; see date_for_make()
  bool traces_socket_names = false;
  bool traces_advice = false, traces_status_flags = false;
  // By descriptor: the entries that getdents is returning; and directories that also show the
  // entries of one in the real /tmp.
  std::map<int, std::vector<DirectoryEntry>> listings{};
  std::map<int, std::string> overlays{};
  std::map<int, SignalFile> signal_files{};  // by descriptor; a child does not inherit them
  uint32_t user = 0, user_group = 0;
  std::map<int, EmulatedId> emulated{};  // by descriptor
  std::vector<MappedCode> code{};        // these two are kept only if Machine::may_stall
  TrapSignal trap{};
  std::string guest{};  // to which it belongs; empty: the machine's own program
  // See sanitizers.h.
  std::vector<MappedSanitizer> sanitizers{};
  SanitizerOutput sanitizer_output{};
  bool serves_sanitizer = false;  // a runtime has started it, to name the frames of a stack
};

// See guests.h.
struct GuestProgram {
  Command command;
  int first_id = 0;         // 0: it is not running
  bool is_writing = false;  // its last change of a file was a write
  GuestReport report{};
  std::string recent_log{};  // an error message may precede the exit by several steps
};

// A request of kernel AIO that has been executed.
struct AsyncResult {
  std::array<uint64_t, 4> event{};  // an io_event
  uint64_t sync = 0;                // the number of the sync for which it waits; 0: it is complete
  Descriptor notified{};            // an eventfd
};

struct AsyncContext {
  size_t capacity = 0;
  std::vector<AsyncResult> results{};
};

// See process_handles.h.
struct ProcessHandle {
  bool is_closed() const { return writer.is_ready(0); }  // a pipe without readers has POLLERR

  int process = 0;
  Descriptor writer{};
  bool is_readable = false;
};

// A flock() on a file of the host, which only this node observes.
struct HostFileLock {
  Descriptor file;
  bool is_exclusive = false;
};

// The names of AF_UNIX sockets; see local_sockets.h.
struct LocalNames {
  std::vector<std::string> given{};       // the bytes of sun_path, by index
  std::map<std::string, size_t> bound{};  // indexes, by abstract name or by the file's inode
};

// The state of syncs and crash points; see pacing.h.
struct Pacing {
  bool sync_blocks = false, has_crash_points = false;
  uint64_t syncs_done = 0, sends = 0;
  bool is_at_crash_point = false;
  std::optional<CrashPoint> unreported{};
  LongWrite long_write{};  // of the call that is being handled
  int writer = 0;          // the thread whose write a kill at the crash point can cut
};

// See disk_errors.h.
struct FailingDisk {
  bool may_fail_writes() const { return size || !errors.write_error.zero(); }

  DiskErrors errors{};
  std::optional<uint64_t> size{};
  uint64_t room = 0;  // at least so many bytes are free
  uint64_t samples = 0;
  bool has_failed = false;  // some call of this program
  bool has_unwritten_pages = false;
  std::vector<std::string> failed_calls{};  // for ProgramOutput
};

struct Machine {
  Machine(const Command& command, const ProgramStart& start, const Limits& chosen);

  bool has_ended() const { return end != ProgramEnd::running; }
  bool has(Quirk quirk) const { return rules.has(quirk); }
  Process& process_of(const Thread& thread) { return processes.at(thread.process); }
  // Records why the program ends, unless it has already ended.
  void finish(ProgramEnd how, const std::string& why);
  // Does the same at a limit, and adds how to raise it.
  void exceed(ProgramLimit limit, ProgramEnd how, const std::string& why,
              const std::string& purpose = "to allow more");
  // Returns whether a run must not depend on the random bytes and clock readings that `env`, a
  // shell or an interpreter takes first. Students and graders start one node in different ways.
  bool hides_startup() const { return !network && !has(quirk::startup_is_visible); }
  // Returns whether restart_model.h may still need to know what the program observes.
  bool may_become_model() const { return !network && clock.now <= ProgramLauncher::kHeadStart; }
  // Makes later random bytes depend on the run. Runs share the seeds with which programs start.
  void vary_random_bytes(uint64_t schedule);
  // Reports a refused call, once.
  void refuse(const std::string& call, const std::string& why);
  // Ends the program if its folder has grown beyond a limit.
  void note_growth(Folder::Usage by);
  // Does the same for a write that has left the file at `file_size`.
  void note_written(Folder::Inode& inode, uint64_t offset, uint64_t size, uint64_t file_size);
  // Kills and reaps the real process. Its threads are marked as gone.
  void kill(Process& process, int status);
  void kill_all();

  Limits limits;
  std::string limits_place;  // see Command
  Isolation isolation;
  MachineClock clock;
  SplitMix random;
  SplitMix random_at_start{0};  // before the first process has drawn any bytes
  bool has_varied_random_bytes = false;
  Streams streams;
  Folder folder;
  std::set<std::string> early_lookups;  // inner paths, while may_become_model()
  bool has_listed_own_directory = false;
  bool has_shown_folder_order = false;
  std::optional<uint64_t> folder_order;  // the key of the hash that orders names; none: sorted
  std::vector<ino_t> known_streams;  // the pipes and sockets that stat() has shown, in that order
  std::optional<Network> network;
  std::map<int, Process> processes;
  std::map<int, Thread> threads;
  int first_id = 0, next_id = 0;
  int last_scheduled = 0, input_reader = 0;  // threads
  uint64_t futex_tickets = 0, call_hash = 0, steps = 0;
  size_t disk_bytes_in_step = 0;
  int64_t stores_reported_at = 0;              // to mapped files
  int64_t cpu_debt = 0, cpu_debt_paid_at = 0;  // see Limits
  bool has_new_result = false;                 // see note_progress()
  BusyMachine busy;
  LockConvoy convoy;
  ThreadDelays delays = ThreadDelays::usual;
  AddedTime delay_time;
  int64_t full_delays_repaid_at = 0;     // a leaky bucket, for ThreadDelays::shortened
  std::set<uint64_t> opened_host_files;  // the hashes of their paths
  std::map<ino_t, ino_t> socket_peers;
  LocalNames local_names;
  std::map<std::pair<int, uint64_t>, AsyncContext> async_contexts;  // by process and id
  std::vector<HostFileLock> host_locks;
  std::vector<ProcessHandle> process_handles;
  bool uses_inotify = false, uses_direct_io = false;
  std::map<uint32_t, uint32_t> rename_cookies;  // of inotify, by the kernel's
  HostTmp host_tmp;
  Mounts mounts;
  ProjectView project;
  std::map<int, uint64_t> segments;  // the sizes of System V segments that are not yet attached
  std::set<std::string> borrowed_directories;  // in the real /tmp, with a file that was opened
  std::set<std::string> host_directories;      // which path walks need not look up again
  std::set<std::string> refusals;
  std::vector<std::string> new_refusals;
  std::vector<std::string> real_randomness;        // for ProgramOutput
  std::vector<SanitizerReport> sanitizer_reports;  // likewise
  bool skips_leak_check = false;                   // likewise
  bool has_own_threads = false;                    // likewise
  bool asks_for_leak_check = false;                // likewise
  Gaps gaps;
  bool has_missed_path = false;  // the last call named a missing file outside the working folder
  const char* reached_host_limit = nullptr;  // its name
  bool allows_child_crashes = false;
  ProgramEnd end = ProgramEnd::running;
  std::string why_ended;
  std::optional<int> wait_status;  // of the process whose own end has ended the program
  int stop_signal = 0;             // the last ProgramInput::signal; dying of it is no crash
  bool may_stall = false, is_lone_command = false;
  int processors = 1;  // that it reports
  std::map<std::string, GuestProgram> guests;
  std::optional<int64_t> last_guest_change;  // of a file
  Pacing pacing;
  FailingDisk disk;
  EngineRules rules;
  std::string node;       // its name
  std::string user_name;  // of its first process; empty: root
  uint32_t first_user() const { return user_name.empty() ? 0 : 1000; }  // also its group
};

std::string in_mebibytes(size_t bytes);

}  // namespace ordain::runner
