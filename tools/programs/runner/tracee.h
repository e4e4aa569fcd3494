// One real thread under ptrace: its registers, its memory, and system calls made on its behalf.
//
// While the runner is not running it, a tracee always rests at the entry of a traced system call.
// If `registers().call()` is kNoCall, that call is skipped, and the thread continues with exactly
// these registers.
#pragma once

#include <fcntl.h>
#include <sys/ptrace.h>
#include <sys/types.h>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/programs/runner/os.h"
#include "tools/programs/runner/time/vdso.h"

namespace ordain::runner {

using processor::Registers;

using SignalSet = uint64_t;
constexpr SignalSet signal_bit(int signal) { return SignalSet{1} << (signal - 1); }

// A system call that the filter lets pass, with room for a structure that it points to.
struct BatchedCall {
  int64_t number = -1;
  std::array<uint64_t, 4> arguments{};
  std::array<uint64_t, 3> data{};  // or the fifth and sixth arguments

  // Returns the address at which the program sees `data` of the batch's entry `index`.
  static uint64_t data_address(size_t index) { return vdso::kScratch + 64 * index + 40; }
};
static_assert(sizeof(BatchedCall) == 64);

inline constexpr auto kWorkingDirectory = static_cast<uint64_t>(AT_FDCWD);  // as an argument

bool closes_descriptors(long number);  // of a system call

// Throws RunAborted for a program that something other than the runner has killed.
[[noreturn]] void abort_for_lost_thread();

// Calls ptrace, and throws RunAborted if that fails.
void control_thread(__ptrace_request request, pid_t id, uint64_t address, const void* data);

// Returns how often the programs of the calling thread have stopped at a system call.
uint64_t stops_at_calls();

class Tracee {
 public:
  using Arguments = processor::Arguments;
  static constexpr long kExecuted = -5000;  // the result of a successful execve

  explicit Tracee(pid_t id = 0) : id_(id) {}
  pid_t id() const { return id_; }

  bool read(uint64_t address, void* to, size_t size) const;
  bool write(uint64_t address, std::string_view bytes) const;
  // Also writes to read-only memory, and updates the processor's instruction cache.
  void write_code(uint64_t address, std::string_view bytes) const;
  std::optional<std::string> read_path(uint64_t address) const;
  uint64_t stage(const std::string& path) const;  // copies it to the scratch area
  template <class T>
  T get(uint64_t address) const {
    T value{};
    read(address, &value, sizeof value);
    return value;
  }
  template <class T>
  bool put(uint64_t address, const T& value) const {
    return address != 0 && write(address, {reinterpret_cast<const char*>(&value), sizeof value});
  }

  const Registers& registers() const { return registers_; }
  Registers& edit_registers();  // takes effect when the thread resumes
  void load_registers();        // after a stop
  void skip_call(long result);
  bool is_in_call() const { return registers_.call() != processor::kNoCall; }
  uint64_t lowest_stack_address() const { return registers_.stack_pointer() - processor::kRedZone; }
  SignalSet blocked_signals() const;
  void block_signals(SignalSet mask) const;
  void copy_processor_state(const Tracee& from);  // all registers, and the signal mask
  void copy_register_set(const Tracee& from, uint64_t set) const;

  void resume(int signal = 0);
  // Returns false if a signal has arrived instead. The next resume() and wait report that stop.
  bool single_step();
  // Returns the next stop's wait status, or nothing if a signal has interrupted the wait.
  std::optional<int> try_wait();
  int wait();
  void reap() const;   // waits until the thread is gone
  char state() const;  // as in /proc: 'R', 'S', 'Z' and so on
  void move_to_cpu(int cpu);

  // Makes a system call, and leaves the thread as it was. Returns the kernel's result.
  long call(long number, const Arguments& arguments = {}, uint64_t stub = vdso::kCallStub);
  long call(AbsentCall, const Arguments& = {}) = delete;
  // Makes the calls with a single stop. Returns whether all have succeeded.
  bool call_all(std::vector<BatchedCall> calls);
  // Brings a thread that has stopped between two instructions to rest.
  void come_to_rest(uint64_t stub = vdso::kCallStub);
  // Brings the thread to rest, whether it runs or has stopped. It leaves its call unfinished.
  void halt();
  // Stops tracing a thread that rests. Its call is skipped.
  void detach();
  // Creates a thread or process, which rests with the registers of this one, but with its own stack
  // and thread-local storage. A process becomes Ordain's child, so that Ordain can reap it.
  std::optional<Tracee> clone(uint64_t flags, uint64_t stack = 0, uint64_t storage = 0);
  // Returns and forgets the signals that were held back during the runner's calls.
  SignalSet take_held_signals();

  // The copies that lending.h has fetched, by descriptor. Each is dropped when a thread with this
  // descriptor table closes the original.
  using LentFiles = std::map<int, Descriptor>;
  LentFiles& lent_files() { return *lent_; }

 private:
  void drop_closed_file(long number, const Arguments& arguments);
  long run_stub(const Registers& start);
  long finish_stub(Registers& end);

  pid_t id_;
  Registers registers_{};
  bool edited_ = false;
  std::optional<int> unreported_stop_;
  SignalSet held_ = 0;
  int cpu_ = -1;
  std::shared_ptr<LentFiles> lent_ = std::make_shared<LentFiles>();
};

}  // namespace ordain::runner
