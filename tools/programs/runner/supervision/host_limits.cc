#include "tools/programs/runner/supervision/host_limits.h"

#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "sim/core/node_error.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {
namespace {

rlimit resource_limit(int resource, pid_t process = 0) {
  rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
  syscall(SYS_prlimit64, process, resource, nullptr, &limit);
  return limit;
}

bool has_inherited_limit(const Process& process, int resource) {
  const rlim_t of_host = resource_limit(resource).rlim_cur;
  return of_host != RLIM_INFINITY && resource_limit(resource, process.real).rlim_cur >= of_host;
}

[[noreturn]] void abort_for_limit(const std::string& limit) {
  throw RunAborted("a program has reached the host's limit of " + limit +
                   ", so the run has no verdict; raise that limit");
}

void abort_for_error(int error) {
  errno = error;
  checked(-1, "store a node's files");
}

constexpr char kOpenFilesLimit[] = "open files (`ulimit -n`)";

void check_file_size_limit(const Machine& machine, const Process& process) {
  if (resource_limit(RLIMIT_FSIZE).rlim_max < machine.limits.disk_file_size &&
      has_inherited_limit(process, RLIMIT_FSIZE)) {
    abort_for_limit("file size (`ulimit -f`)");
  }
}

// Returns whether the write has a further byte, and the program's memory holds that byte.
bool has_unwritten_byte(const Call& call, uint64_t written) {
  const bool is_plain = call.number == SYS_write || call.number == SYS_pwrite64;
  std::vector<iovec> parts{{reinterpret_cast<void*>(call.arguments[1]), call.arguments[2]}};
  if (!is_plain) {
    parts.resize(call.integer(2));
    call.tracee.read(call.arguments[1], parts.data(), parts.size() * sizeof(iovec));
  }
  for (const iovec& part : parts) {
    char byte = 0;
    const uint64_t last = reinterpret_cast<uint64_t>(part.iov_base) + part.iov_len - 1;
    if (written < part.iov_len) return call.tracee.read(last, &byte, 1);
    written -= part.iov_len;
  }
  return false;
}

}  // namespace

bool host_limits_memory() {
  static const bool limits = resource_limit(RLIMIT_AS).rlim_cur != RLIM_INFINITY ||
                             resource_limit(RLIMIT_DATA).rlim_cur != RLIM_INFINITY;
  return limits;
}

void check_failed_allocation(Machine& machine, const Process& process, uint64_t size,
                             Allocation kind) {
  constexpr uint64_t kImpossibleSize = uint64_t{1} << 46;
  const bool of_space = has_inherited_limit(process, RLIMIT_AS);
  const bool of_data = has_inherited_limit(process, RLIMIT_DATA);
  if (size >= kImpossibleSize || (!of_space && !of_data)) return;
  machine.reached_host_limit = !of_data   ? "address space (`ulimit -v`)"
                               : of_space ? "memory (`ulimit -d` or `ulimit -v`)"
                                          : "memory (`ulimit -d`)";
  if (kind == Allocation::memory) abort_for_limit(machine.reached_host_limit);
}

void check_host_result(const Call& call, long result) {
  if (result == -EFBIG) check_file_size_limit(call.machine, call.process);
  if (result == -EMFILE && descriptor_limit() < kMostDescriptors) abort_for_limit(kOpenFilesLimit);
  if (result != -ENOSPC && result != -EDQUOT && result != -EIO && result != -ENFILE) return;
  struct stat status {};
  fstat(call.process.file(call.integer(0)).get(), &status);
  if (!S_ISCHR(status.st_mode)) abort_for_error(static_cast<int>(-result));  // not /dev/full
}

bool allows_file_size(const Process& process, uint64_t size) {
  return size <= resource_limit(RLIMIT_FSIZE).rlim_cur &&
         size <= resource_limit(RLIMIT_FSIZE, process.real).rlim_cur;
}

void check_complete_write(const Call& call, uint64_t offset, uint64_t size) {
  if (size > call.machine.limits.disk_bytes || !has_unwritten_byte(call, size)) return;
  if (offset + size < resource_limit(RLIMIT_FSIZE, call.process.real).rlim_cur) {
    abort_for_error(ENOSPC);
  }
  check_file_size_limit(call.machine, call.process);
}

void check_host_signal(Machine& machine, const Thread& thread, const siginfo_t& info) {
  const Process& process = machine.process_of(thread);
  if (process.origins.contains(info.si_signo)) return;  // the program has sent it
  if (info.si_signo == SIGXFSZ) {
    check_file_size_limit(machine, process);
    const size_t most = machine.limits.disk_file_size;
    if (resource_limit(RLIMIT_FSIZE, process.real).rlim_cur < most) return;
    machine.finish(ProgramEnd::too_much_output, "made a file of more than " + in_mebibytes(most));
  } else if (info.si_signo == SIGXCPU && has_inherited_limit(process, RLIMIT_CPU)) {
    abort_for_limit("CPU time (`ulimit -t`)");
  } else if (info.si_signo == SIGBUS && machine.folder.exists()) {  // a store to a mapped file
    struct statvfs disk {};
    const bool is_known = statvfs(machine.folder.real_path("").c_str(), &disk) == 0;
    if (is_known && disk.f_bavail * disk.f_frsize < kMebibyte) abort_for_error(ENOSPC);
  } else if (info.si_signo == SIGSEGV && resource_limit(RLIMIT_STACK).rlim_max < kStackSize) {
    const uint64_t above =
        reinterpret_cast<uint64_t>(info.si_addr) - thread.tracee.registers().stack_pointer();
    if (above + kMebibyte < kStackSize) abort_for_limit("stack size (`ulimit -s`)");
  } else if (info.si_code == SI_USER && info.si_pid != process.real) {
    throw RunAborted("a program got a signal from outside Ordain, so the run has no verdict");
  }
}

// The kernel opens most files without the runner, which then does not see EMFILE.
void check_failed_program(const Machine& machine, std::string_view log) {
  if (machine.reached_host_limit != nullptr) abort_for_limit(machine.reached_host_limit);
  if (descriptor_limit() < kMostDescriptors && log.find("many open files") != log.npos) {
    abort_for_limit(kOpenFilesLimit);
  }
}

}  // namespace ordain::runner
