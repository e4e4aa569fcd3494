#include "tools/runner/runner.h"

#include "sim/core/node_error.h"

// On other systems, the build compiles only this file.
#if defined(__linux__) && defined(__x86_64__)

#include <cstdlib>

#include "tools/runner/paths.h"
#include "tools/runner/probe.h"
#include "tools/runner/traced_program.h"

namespace ordain::runner {

std::unique_ptr<Program> launch(const Command& command, const ProgramStart& start) {
  if (const std::string reason = why_unavailable(); !reason.empty()) throw RunAborted(reason);
  if (command.arguments.empty()) throw RunAborted("the runner has no command to start");
  allow_many_descriptors();
  return std::make_unique<TracedProgram>(command, start);
}

std::string why_unavailable() {
  static const std::string reason = probe_kernel();
  return reason;
}

bool traps_cpuid() {
  static const bool supported = probe_cpuid_faulting();
  return supported && std::getenv("ORDAIN_REAL_CPUID") == nullptr;
}

const std::set<std::string>& files_opened() { return opened_outside(); }

}  // namespace ordain::runner

#else

namespace ordain::runner {

std::unique_ptr<Program> launch(const Command&, const ProgramStart&) {
  throw RunAborted(why_unavailable());
}

std::string why_unavailable() {
  return "programs can be tested only on Linux with an x86-64 processor. Use such a computer or "
         "virtual machine";
}

bool traps_cpuid() { return false; }

const std::set<std::string>& files_opened() {
  static const std::set<std::string> none;
  return none;
}

}  // namespace ordain::runner

#endif
