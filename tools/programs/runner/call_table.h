// The system calls that the runner knows: each one's name, filter action and handler.
//
// The filter allows calls that do not wait, reveal nothing about the host and change nothing
// outside the process. It fails optional calls that every runtime can do without. It traces all
// others, which stops the thread for a handler.
#pragma once

#include <linux/seccomp.h>

#include <span>
#include <string>
#include <vector>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

using FilterAction = uint32_t;
inline constexpr FilterAction kAllow = SECCOMP_RET_ALLOW, kTrace = SECCOMP_RET_TRACE;
inline constexpr FilterAction kTraceWrites = kTrace | 1;   // allows until write_filter() is added
inline constexpr FilterAction kTraceSockets = kTrace | 2;  // for a rule that requires a network
// A container's error outranks kTrace, but not this action. The handler must answer the call.
inline constexpr FilterAction kTrap = SECCOMP_RET_TRAP;
inline constexpr uint16_t kQuietly = 4;  // added to kTrace or kTrap; see quiet_calls.h
constexpr FilterAction fail_with(uint32_t error) { return SECCOMP_RET_ERRNO | error; }
inline constexpr FilterAction kIgnore = fail_with(0);  // the call succeeds and does nothing
// Like fail_with(), but the runner notes a gap (gaps.h). The schedule does not see the call.
inline constexpr int kErrorShift = 8;
constexpr FilterAction missing(uint32_t error) { return kTrap | kQuietly | error << kErrorShift; }

// Applies if the bits `mask` of an argument have one of the values.
struct ArgumentRule {
  size_t index = 0;
  std::vector<uint32_t> values{};
  FilterAction action = kTrace;
  uint32_t mask = ~0U;
};

struct SystemCall {
  using Handler = Outcome (*)(Call&);

  long number = 0;
  const char* name = "";
  FilterAction action = kTrace;  // unless a rule applies
  Handler handler = nullptr;     // null: the kernel executes the call
  // Runs first if the machine has a network, and returns `unknown` to leave the call to `handler`.
  // A call without rules is then always traced.
  Handler socket_handler = nullptr;
  std::span<const ArgumentRule> rules{};  // the first that applies decides
  bool may_have_effect = false;           // it may change a file, sync or send
};

std::span<const SystemCall> system_calls();
const SystemCall* find_system_call(long number);  // or null
// Returns "system call 123" for a call that the table does not have.
std::string call_name(long number);

}  // namespace ordain::runner
