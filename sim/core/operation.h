// A client's operations as it sees them: invoked, then completed or not. They are the history that
// the consistency checkers judge; the checkers know nothing else of the system.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/time.h"
#include "sim/core/payload.h"
#include "sim/core/transaction.h"

namespace ordain {

// Those of the checkers' models, which fit into words; and `call`, for any operation of one's own:
// it carries a described struct, and needs no line here.
BOOST_DEFINE_FIXED_ENUM_CLASS(Function, uint8_t, none, read, write, cas, get, put, append, erase,
                              add, acquire, release, enqueue, dequeue, push, pop, txn, open_session,
                              keep_alive, call)

// `ok` happened with this result; `failed` definitely did not happen; `indeterminate` may have
// happened, or may yet (Jepsen's :info).
BOOST_DEFINE_FIXED_ENUM_CLASS(OpPhase, uint8_t, invoke, ok, failed, indeterminate)

// What reports say about an operation beyond its history. No checker or digest depends on it.
struct OpDisplay {
  bool is_proposal = false;         // of a cas: it proposes `new_value` for a single decision
  std::vector<int64_t> siblings{};  // of a read that returned several values
  void encode(Encoder& /*out*/) const {}
};
BOOST_DESCRIBE_STRUCT(OpDisplay, (), (is_proposal, siblings))

struct OpEvent {
  OpPhase phase = OpPhase::invoke;
  Function function = Function::none;
  uint64_t number = 0;  // of the operation, counted by its client from 1
  uint64_t key = 0;
  int64_t value = 0;       // written, expected (cas), read, or an acquired or released lock's token
  int64_t new_value = 0;   // cas: what to write; write: the token of the lock that guards it, or 0
  bool has_value = false;  // a read's result: false is nil
  Payload body{};     // txn: a Transaction, with what it read once ok; call: argument, then result
  bool asked = true;  // false: it failed before anybody was asked, and has observed nothing
  // Of an invocation: the liveness check waits for this operation. Of a completion: the response
  // satisfies the check.
  bool fresh = false;
  NodeId server{};  // of a fresh invocation: the server that must answer it, if any
  OpDisplay display{};
};
BOOST_DESCRIBE_STRUCT(OpEvent, (),
                      (phase, function, number, key, value, new_value, has_value, body, asked,
                       fresh, server, display))

// Returns what reports call the operation's function.
inline std::string_view shown_function(const OpEvent& op) {
  return op.display.is_proposal ? "propose" : enum_name(op.function);
}

// ctx.operation(own_operation(OpPhase::invoke, 1, Add{7})); later OpPhase::ok with its result.
template <class Body>
OpEvent own_operation(OpPhase phase, uint64_t number, Body body) {
  return {.phase = phase,
          .function = Function::call,
          .number = number,
          .body = Payload::make(std::move(body))};
}

struct OpRecord {
  OpEvent op;
  NodeId client;  // in its group
  Time time;
  uint64_t event = 0;  // the trace event's number
  uint16_t group = 0;
  bool is_between_faults = false;      // no fault is in force; set only for programs
  bool is_lost_without_fault = false;  // indeterminate, before any fault and before healing
};

}  // namespace ordain
