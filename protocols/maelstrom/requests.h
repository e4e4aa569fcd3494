// The workloads' requests and replies, and the operations that they stand for.
#pragma once

#include <string>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/datum.h"
#include "sim/check/named_call.h"

namespace ordain::maelstrom {

inline constexpr int64_t kNotSupported = 10;
inline constexpr int64_t kMalformedRequest = 12;
inline constexpr int64_t kKeyDoesNotExist = 20;
inline constexpr int64_t kPreconditionFailed = 22;

struct ErrorCode {
  int64_t code = -1;
  std::string_view name = "unknown";
  bool definite = false;  // the operation has not taken effect, and never will
};

// Returns the meaning of a reply of the type "error".
ErrorCode error_code_of(const Value& body);

// Returns the body of the operation's request, without msg_id. That of a poll lacks the offsets.
Value request_body(Workload workload, const check::NamedCall& call);

// Checks a successful reply to a request of this type, and returns the field that carries its
// result, or nil if it has none. Throws NodeError if the reply does not match the workload's
// schema.
Datum checked_result(Workload workload, const std::string& request, const check::NamedCall& call,
                     const Message& reply);

// Throws NodeError if a successful reply has a msg_id that is no integer, or writes 3 as 3.0.
void check_integers(const std::string& request, const Message& reply);

// Returns the operation's :value once it has succeeded with this result.
Datum completed_value(const check::NamedCall& call, const Datum& result);

// Returns the operation as timelines show it: "cas k1 2 -> 3: precondition-failed".
std::string call_summary(const check::NamedCall& call, OpPhase phase);

}  // namespace ordain::maelstrom
