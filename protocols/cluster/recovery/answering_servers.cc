#include "protocols/cluster/recovery/answering_servers.h"

#include <utility>

namespace ordain::cluster {

void AnsweringServers::sent(const std::string& server, const Packet& packet) {
  if (!carries_data(packet) && packet.kind != PacketKind::syn) return;
  Traffic& latest = traffic_[server];
  latest.request = ++clock_;
  latest.request_port = packet.from_port;
  if (packet.kind == PacketKind::syn) latest.connecting_port = packet.from_port;
}

void AnsweringServers::received(const std::string& server, const Packet& packet) {
  Traffic& latest = traffic_[server];
  if (carries_data(packet)) latest.response = ++clock_;
  if (carries_data(packet) && packet.to_port == latest.request_port) latest.own_response = clock_;
  if (packet.to_port != latest.connecting_port) return;
  if (packet.kind == PacketKind::reset) latest.refusal = ++clock_;
  latest.connecting_port = 0;
}

void AnsweringServers::invoke(uint64_t operation) { invocations_[operation] = ++clock_; }

void AnsweringServers::complete(uint64_t operation, OpPhase phase, check::NamedCall& call) {
  const uint64_t invoked = invocations_.extract(operation).mapped();
  const uint64_t previous = std::exchange(last_completion_, ++clock_);
  std::map<uint64_t, std::string> tried, answered, pushed;  // by moment
  for (const auto& [server, latest] : traffic_) {
    const bool is_tried = latest.request > invoked;
    if (is_tried) tried[latest.request] = server;
    if (latest.response > invoked) (is_tried ? answered : pushed)[latest.response] = server;
  }
  if (tried.empty()) answered = std::move(pushed);  // a subscriber sends no request

  // A late response to an earlier probe would make a timeout look like a refusal.
  const auto response = call.is_probe ? &Traffic::own_response : &Traffic::response;
  const bool is_concurrent = !invocations_.empty() || previous > invoked;
  if (is_concurrent && tried.size() != 1) {
    // A success follows its response, and earlier responses belong to earlier completions.
    answered.erase(answered.begin(), answered.lower_bound(previous));
    if (phase != OpPhase::ok || answered.size() != 1) return;
  } else if (phase != OpPhase::ok && !tried.empty() &&
             traffic_[tried.rbegin()->second].*response < invoked) {
    call.servers = {tried.rbegin()->second};  // any other server has only redirected the client
    call.is_port_closed = traffic_[call.servers.back()].refusal > tried.rbegin()->first;
    return;
  }
  call.is_answered = !answered.empty();
  for (auto& [moment, server] : call.is_answered ? answered : tried) {
    call.servers.push_back(std::move(server));
  }
}

}  // namespace ordain::cluster
