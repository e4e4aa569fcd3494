// Finds the servers that answered each operation of a client, from the order of its packets and
// its printed lines. It reads no protocol, so it needs no help from the client.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/check/named_call.h"
#include "sim/core/packet.h"

namespace ordain::cluster {

class AnsweringServers {
 public:
  void sent(const std::string& server, const Packet& packet);
  void received(const std::string& server, const Packet& packet);
  void invoke(uint64_t operation);
  // Sets the call's servers. It names none if the packets may be those of a concurrent operation.
  void complete(uint64_t operation, OpPhase phase, check::NamedCall& call);

 private:
  // All moments are values of `clock_`, which counts the packets and lines.
  struct Traffic {
    uint64_t request = 0, response = 0;  // the latest ones
    uint16_t connecting_port = 0;        // the client's, until the server accepts the connection
    uint64_t refusal = 0;                // of a connection
    uint16_t request_port = 0;
    uint64_t own_response = 0;  // to the port of the request that was then the latest
  };

  std::map<std::string, Traffic> traffic_;    // by server
  std::map<uint64_t, uint64_t> invocations_;  // by open operation
  uint64_t clock_ = 0, last_completion_ = 0;
};

}  // namespace ordain::cluster
