// Turns the JSON lines that a client prints into operations (tools/docs/cluster-files.md).
#pragma once

#include <map>
#include <optional>
#include <string>

#include "protocols/cluster/messages.h"
#include "protocols/cluster/recovery/answering_servers.h"
#include "sim/check/named_call.h"
#include "sim/core/operation.h"

namespace ordain::cluster {

class OperationReader {
 public:
  bool has_model = true;  // without one, any operation may have any result, or none

  // Throws NodeError for `well_formed`, whose reason lacks the client's name.
  OpEvent read(const std::string& line);
  AnsweringServers& servers() { return servers_; }  // needs the packets between the lines
  bool has_own_workload() const { return has_own_workload_; }           // an invocation has said so
  const std::optional<TakesRounds>& rounds() const { return rounds_; }  // likewise
  // Parses a line that is no operation, such as "wait". Returns nothing if it has another type.
  static std::optional<check::Value> line_of_type(const std::string& line, std::string_view type);

 private:
  struct Open {
    uint64_t number = 0;
    check::NamedCall call;
  };
  OpEvent invoke(const check::Value& event);
  OpEvent complete(const check::Value& event, OpPhase phase);

  std::map<check::Value, Open> open_;                  // by "process"
  std::map<check::Value, uint64_t> threads_;           // likewise
  std::map<std::string, check::Value> first_objects_;  // of the keys with names such as "register"
  uint64_t invoked_ = 0;
  AnsweringServers servers_;
  std::optional<TakesRounds> rounds_;
  bool has_own_workload_ = false;
};

}  // namespace ordain::cluster
