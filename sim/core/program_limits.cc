#include "sim/core/program_limits.h"

namespace ordain {

std::span<const ProgramLimitKey> program_limit_keys() {
  using L = ProgramLimits;
  static constexpr ProgramLimitKey kLimitKeys[] = {
      {"memory_mib", &L::memory, L::kMebibyte, "the memory of all of a node's processes"},
      {"disk_mib", &L::disk_bytes, L::kMebibyte, "the size of a node's files, without holes"},
      {"files", &L::folder_entries, 1, "a node's files and folders"},
      {"processes", &L::processes, 1, "a node's processes at once"},
      {"threads", &L::threads, 1, "a node's threads at once"},
      {"input_mib", &L::unread_input, L::kMebibyte, "unread standard input"},
      {"compute_seconds", &L::cpu_between_calls, L::kSecond, "CPU time between two system calls"},
      {"busy_seconds", &L::cpu_debt, L::kSecond,
       "CPU time without progress, beyond the virtual time that passes"},
      {"step_calls", &L::calls_per_step, 1, "intercepted system calls until all threads wait"},
      {"step_output_mib", &L::output_per_step, L::kMebibyte,
       "standard output and error until all threads wait"},
      {"step_writes_mib", &L::disk_bytes_per_step, L::kMebibyte,
       "writes to files until all threads wait"}};
  return kLimitKeys;
}

}  // namespace ordain
