#include "tools/programs/runner/tracee.h"

#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <csignal>
#include <cstring>
#include <utility>

#include "sim/core/node_error.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

thread_local uint64_t call_stops = 0;

}  // namespace

uint64_t stops_at_calls() { return call_stops; }

void control_thread(__ptrace_request request, pid_t id, uint64_t address, const void* data) {
  if (ptrace(request, id, address, data) >= 0) return;
  if (errno == ESRCH) abort_for_lost_thread();
  checked(-1, "control a program with ptrace");
}

bool closes_descriptors(long number) {
  return number == SYS_close || number == SYS_close_range || number == SYS_dup2 ||
         number == SYS_dup3;
}

void abort_for_lost_thread() {
  throw RunAborted(
      "a program was killed from outside Ordain, so the run has no verdict; check the host's "
      "memory, a container's memory limit and `ulimit -t`");
}

bool Tracee::read(uint64_t address, void* to, size_t size) const {
  const iovec local{to, size}, remote{reinterpret_cast<void*>(address), size};
  return process_vm_readv(id_, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(size);
}

bool Tracee::write(uint64_t address, std::string_view bytes) const {
  const iovec local{const_cast<char*>(bytes.data()), bytes.size()};
  const iovec remote{reinterpret_cast<void*>(address), bytes.size()};
  return process_vm_writev(id_, &local, 1, &remote, 1, 0) == static_cast<ssize_t>(bytes.size());
}

void Tracee::write_code(uint64_t address, std::string_view bytes) const {
  constexpr size_t kWord = sizeof(uint64_t);
  const uint64_t skipped = address % kWord, begin = address - skipped;
  std::vector<uint64_t> words((skipped + bytes.size() + kWord - 1) / kWord);
  read(begin, words.data(), words.size() * kWord);
  bytes.copy(reinterpret_cast<char*>(words.data()) + skipped, bytes.size());
  for (size_t i = 0; i < words.size(); ++i) {
    checked(ptrace(PTRACE_POKETEXT, id_, begin + i * kWord, words[i]), "patch a program");
  }
}

std::optional<std::string> Tracee::read_path(uint64_t address) const {
  std::string path;
  char block[512];
  while (path.size() < PATH_MAX) {
    const uint64_t at = address + path.size();
    const size_t size = sizeof block - at % sizeof block;  // never crosses into the next page
    if (!read(at, block, size)) break;
    const size_t length = strnlen(block, size);
    path.append(block, length);
    if (length < size) return path;
  }
  return std::nullopt;
}

uint64_t Tracee::stage(const std::string& path) const {
  write(vdso::kScratch, {path.c_str(), path.size() + 1});
  return vdso::kScratch;
}

Registers& Tracee::edit_registers() {
  edited_ = true;
  return registers_;
}

void Tracee::load_registers() {
  registers_.load(id_);
  edited_ = false;
}

void Tracee::skip_call(long result) { edit_registers().skip_call(result); }

SignalSet Tracee::blocked_signals() const {
  SignalSet mask = 0;
  control_thread(PTRACE_GETSIGMASK, id_, sizeof mask, &mask);
  return mask;
}

void Tracee::block_signals(SignalSet mask) const {
  control_thread(PTRACE_SETSIGMASK, id_, sizeof mask, &mask);
}

void Tracee::copy_processor_state(const Tracee& from) {
  edit_registers() = from.registers_;
  held_ = from.held_;
  block_signals(from.blocked_signals());
  processor::copy_other_registers(from, *this);
}

void Tracee::copy_register_set(const Tracee& from, uint64_t set) const {
  char extended[32768];
  iovec area{extended, sizeof extended};
  control_thread(PTRACE_GETREGSET, from.id_, set, &area);
  control_thread(PTRACE_SETREGSET, id_, set, &area);
}

void Tracee::resume(int signal) {
  if (unreported_stop_) return;
  drop_closed_file(registers_.call(), registers_.arguments());
  if (std::exchange(edited_, false)) registers_.store(id_);
  control_thread(PTRACE_CONT, id_, 0, reinterpret_cast<void*>(static_cast<intptr_t>(signal)));
}

bool Tracee::single_step() {
  if (std::exchange(edited_, false)) registers_.store(id_);
  int status = 0;
  do {
    control_thread(PTRACE_SINGLESTEP, id_, 0, nullptr);
    status = wait();
  } while (status >> 16 == PTRACE_EVENT_STOP);
  load_registers();
  if (WSTOPSIG(status) != SIGTRAP) unreported_stop_ = status;
  return !unreported_stop_;
}

std::optional<int> Tracee::try_wait() {
  if (unreported_stop_) return std::exchange(unreported_stop_, std::nullopt);
  int status = 0;
  if (waitpid(id_, &status, __WALL) >= 0) {
    if (status >> 16 == PTRACE_EVENT_SECCOMP) ++call_stops;
    return status;
  }
  if (errno != EINTR) checked(-1, "wait for a program");
  return std::nullopt;
}

int Tracee::wait() {
  for (;;) {
    const std::optional<int> status = try_wait();
    if (status && WIFSTOPPED(*status)) return *status;
    // The kernel does not report a first thread's death while other threads are unreaped.
    if (status || state() == 'Z') abort_for_lost_thread();
  }
}

void Tracee::reap() const {
  int status = 0;
  while (TEMP_FAILURE_RETRY(waitpid(id_, &status, __WALL)) > 0 && WIFSTOPPED(status)) {
    ptrace(PTRACE_CONT, id_, 0, 0);
  }
}

char Tracee::state() const {
  const std::string line = contents_of(proc_entry(id_, "task/" + std::to_string(id_) + "/stat"));
  const size_t name_end = line.rfind(") ");
  return name_end == line.npos ? 'Z' : line[name_end + 2];
}

void Tracee::move_to_cpu(int cpu) {
  if (cpu < 0 || std::exchange(cpu_, cpu) == cpu) return;
  cpu_set_t only{};
  CPU_SET(cpu, &only);
  sched_setaffinity(id_, sizeof only, &only);
}

long Tracee::call(long number, const Arguments& arguments, uint64_t stub) {
  drop_closed_file(number, arguments);
  return run_stub(registers_.for_call_stub(stub, number, arguments));
}

bool Tracee::call_all(std::vector<BatchedCall> calls) {
  lent_->clear();
  calls.emplace_back();
  const size_t size = calls.size() * sizeof(BatchedCall);
  if (vdso::kScratch + size > vdso::kBase + vdso::kSize) return false;
  write(vdso::kScratch, {reinterpret_cast<const char*>(calls.data()), size});
  return run_stub(registers_.for_batch_stub()) == 0;
}

void Tracee::come_to_rest(uint64_t stub) {
  registers_.set_call(processor::kNoCall);
  call(processor::kNoCall, {}, stub);
}

void Tracee::halt() {
  unreported_stop_.reset();
  if (state() != 't') {
    control_thread(PTRACE_INTERRUPT, id_, 0, nullptr);
    wait();
    load_registers();
  } else if (waitpid(id_, nullptr, __WALL | WNOHANG) > 0) {
    load_registers();
  }
  come_to_rest();
}

void Tracee::detach() {
  registers_.set_call(processor::kNoCall);
  registers_.store(id_);
  control_thread(PTRACE_DETACH, id_, 0, nullptr);
}

std::optional<Tracee> Tracee::clone(uint64_t flags, uint64_t stack, uint64_t storage) {
  flags |= CLONE_PTRACE | ((flags & CLONE_THREAD) != 0 ? 0 : CLONE_PARENT);
  const long id =
      call(SYS_clone, processor::reorder_clone_arguments({flags, stack, 0, 0, storage}));
  if (id == -EINVAL) return std::nullopt;
  if (id < 0) errno = static_cast<int>(-id);
  Tracee child(static_cast<pid_t>(checked(id, "create a thread or process")));
  Registers end{};
  child.finish_stub(end);
  child.edit_registers() = registers_;
  child.registers_.take_stack_and_storage(end);
  child.cpu_ = cpu_;
  if ((flags & CLONE_FILES) != 0) child.lent_ = lent_;
  return child;
}

SignalSet Tracee::take_held_signals() { return std::exchange(held_, 0); }

void Tracee::drop_closed_file(long number, const Arguments& arguments) {
  if (number == SYS_close) lent_->erase(static_cast<int>(arguments[0]));
  if (number == SYS_dup2 || number == SYS_dup3) lent_->erase(static_cast<int>(arguments[1]));
  if (number == SYS_close_range) lent_->clear();
  if (number == SYS_execve) lent_ = std::make_shared<LentFiles>();
}

long Tracee::run_stub(const Registers& start) {
  start.store(id_);
  control_thread(PTRACE_CONT, id_, 0, nullptr);
  edited_ = true;
  Registers end{};
  return finish_stub(end);
}

long Tracee::finish_stub(Registers& end) {
  for (;; control_thread(PTRACE_CONT, id_, 0, nullptr)) {
    const int status = wait(), event = status >> 16, signal = WSTOPSIG(status);
    if (event == PTRACE_EVENT_EXEC) return kExecuted;
    if (event == PTRACE_EVENT_SECCOMP) {
      end.load(id_);
      if (end.call() == processor::kStubDone) return end.stub_result();
    } else if (event == 0) {
      if (signal == SIGXCPU) abort_for_lost_thread();
      if ((held_ & signal_bit(signal)) != 0 && (signal == SIGSEGV || signal == SIGILL)) {
        throw RunAborted("a program has overwritten the runner's code at address 0x70000000");
      }
      held_ |= signal_bit(signal);
    }
  }
}

}  // namespace ordain::runner
