#include "protocols/cluster/server_links.h"

#include <algorithm>

namespace ordain::cluster {

void ServerLinks::add(const std::string& server, const SocketUse& sockets) {
  Ports& ports = servers_[server];
  for (const SocketUse::Port& port : sockets.listening) ports.listening.insert(port.number);
  for (const auto& [port, has_accepted] : sockets.destinations) {
    ports.destinations.insert(port.number);
    destinations_.insert(port.number);
  }
}

bool ServerLinks::is_peer(const std::string& other, const std::string& server) const {
  if (!servers_.contains(other) || !servers_.contains(server)) return false;
  const Ports& peer = servers_.at(other);
  const std::set<uint16_t>& ports = servers_.at(server).listening;
  return !peer.listening.empty() && std::any_of(ports.begin(), ports.end(), [&](uint16_t port) {
    return peer.listening.contains(port) || peer.destinations.contains(port);
  });
}

bool ServerLinks::has_port_for_clients(const std::string& server) const {
  if (!servers_.contains(server)) return false;
  const std::set<uint16_t>& ports = servers_.at(server).listening;
  return !std::includes(destinations_.begin(), destinations_.end(), ports.begin(), ports.end());
}

}  // namespace ordain::cluster
