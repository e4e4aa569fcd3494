#include "tools/programs/runner/sanitizers.h"

#include <sys/syscall.h>

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/code/sanitizer_runtime.h"
#include "tools/programs/runner/code/sites.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/streams/transfer.h"

namespace ordain::runner {
namespace {

bool is_in_runtime(const Process& process, const Tracee& tracee) {
  const std::vector<MappedSanitizer>& files = process.sanitizers;
  return std::any_of(files.begin(), files.end(), [&](const MappedSanitizer& file) {
    const uint64_t address = tracee.registers().instruction_pointer() - 1;
    return file.begin <= address && address < file.end &&
           file.runtime->has_call_at(address - file.begin + file.file_offset);
  });
}

// A sanitizer turns a crash into a fatal report.
void add_sanitizer_report(Machine& machine, const Process& process, SanitizerReport report) {
  const int first =
      process.guest.empty() ? machine.first_id : machine.guests.at(process.guest).first_id;
  if (report.is_fatal && machine.allows_child_crashes && process.id != first) return;
  report.guest = process.guest;
  machine.sanitizer_reports.push_back(std::move(report));
}

// The checker stops the other threads with ptrace, which a traced process cannot use.
std::string variable_against_leak_check(const Process& process) {
  const bool has_checker =
      std::any_of(process.sanitizers.begin(), process.sanitizers.end(),
                  [](const MappedSanitizer& file) { return file.runtime->has_leak_checker(); });
  if (!has_checker) return "";
  return process.sanitizer_output.variable_against_leak_check();
}

}  // namespace

// The variables are read now, because a server may overwrite them with its title.
void find_sanitizer(Machine& machine, const Thread& thread, const std::string& link,
                    const MemoryRegion& region) {
  if (machine.has(quirk::sanitizers_ignored)) return;
  auto runtime = sanitizer_runtime(proc_entry(thread.tracee.id(), link));
  if (!runtime) return;
  Process& process = machine.process_of(thread);
  if (process.sanitizers.empty())
    process.sanitizer_output = SanitizerOutput(contents_of(proc_entry(process.real, "environ")));
  process.sanitizers.push_back({region.begin, region.end, region.file_offset, std::move(runtime)});
  if (variable_against_leak_check(process).empty()) return;
  machine.skips_leak_check = true;
  if (process.sanitizer_output.leak_check().has_value()) machine.asks_for_leak_check = true;
}

std::string sanitizer_variables(const Process& process) {
  if (process.sanitizers.empty()) return "";
  return process.sanitizer_output.variable_for_stacks() + variable_against_leak_check(process);
}

bool is_call_of_sanitizer(const Process& process, const Tracee& tracee) {
  return process.serves_sanitizer || is_in_runtime(process, tracee);
}

void read_sanitizer_output(Call& call) {
  if (call.process.sanitizers.empty() || call.waited) return;
  if (!call.machine.network) trace_writes(call);  // those of a server are always traced
  if (call.number != SYS_write || !is_in_runtime(call.process, call.tracee)) return;
  for (SanitizerReport& report :
       call.process.sanitizer_output.take(call.integer(0), bytes_to_write(call))) {
    add_sanitizer_report(call.machine, call.process, std::move(report));
  }
}

void end_sanitizer_output(Machine& machine, Process& process) {
  if (process.sanitizer_output.is_in_report())
    add_sanitizer_report(machine, process, process.sanitizer_output.finish_report());
}

}  // namespace ordain::runner
