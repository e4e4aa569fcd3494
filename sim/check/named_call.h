// The body of an operation (Function::call) that brings its own :f and :value, as those of Jepsen's
// workloads do. Histories and timelines show it under that name.
#pragma once

#include <string>
#include <vector>

#include "sim/check/value.h"
#include "sim/core/operation.h"

namespace ordain::check {

struct NamedCall {
  std::string f;          // "broadcast"
  Value key{};            // nil: it has none; otherwise histories show the pair [key value]
  Value value{};          // the argument, or the result once the operation is ok
  Value error{};          // nil: the operation met none
  bool is_final = false;  // it was made after the system had time to converge
  bool exact = false;     // its nil result is an observation
  std::string text{};     // for timelines: "read k3 = 4"
  uint64_t thread = 0;    // of the client; no program order holds between two threads
  // Of a completion: the servers that answered, with the sender of the last response at the end.
  // Without `is_answered`, those that the client tried to reach. Neither member is digested.
  std::vector<std::string> servers{};
  bool is_answered = false;
  // Nor are the following.
  bool is_port_closed = false;  // the last server has refused the connection
  bool is_probe = false;        // it went to a server that need not serve it
  bool is_poll = false;         // it waits for a state of one server, so no other one could help
  std::string response{};       // the status and the first bytes, if the client has recorded them
  std::string model{};          // that the client declares; see declared_model.h
  bool tests_recovery = false;  // a workload adds it after healing, so it is no lab's progress

  Value history_value() const { return key.is_nil() ? value : Value::vector({key, value}); }

  std::string_view message_name() const { return f; }
  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;
};

// Returns "write x 3" or "read x = 3", and the error if there is one.
std::string call_text(const NamedCall& call, bool has_result);

// Returns null if the operation has another body.
inline const NamedCall* named_call(const OpEvent& op) {
  return op.body.is<NamedCall>() ? &op.body.as<NamedCall>() : nullptr;
}

}  // namespace ordain::check
