// The ports on which a cluster's servers were seen to listen, and those to which they connected.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "sim/core/socket_use.h"

namespace ordain::cluster {

class ServerLinks {
 public:
  void add(const std::string& server, const SocketUse& sockets);

  // Returns whether `other` listens on a port of `server`, or listens and connects to that server.
  // Neither a worker nor the server's database does.
  bool is_peer(const std::string& other, const std::string& server) const;
  // Returns whether the server listens on a port to which no server connects.
  bool has_port_for_clients(const std::string& server) const;

 private:
  struct Ports {
    std::set<uint16_t> listening, destinations;
  };

  std::map<std::string, Ports> servers_;
  std::set<uint16_t> destinations_;  // of all servers
};

}  // namespace ordain::cluster
