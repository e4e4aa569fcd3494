#include "protocols/ping/properties.h"

#include "sim/check/by_node.h"

namespace ordain::ping {

void AnswersArePrompted::on(const Sent& sent, const FactEvent& at, Report&) {
  asked.insert({at.node, sent.to, sent.round});
}

void AnswersArePrompted::on(const Heard& heard, const FactEvent& at, Report& report) {
  if (asked.count({at.node, heard.from, heard.round}) > 0) return;
  report.violated(name(),
                  name_of(at.node) + " received a pong from " + name_of(heard.from) +
                      " for round " + std::to_string(heard.round) +
                      ", but sent it no ping in that round",
                  at);
}

void SomeoneRetried::on(const Sent& sent, const FactEvent&, Report& report) {
  if (sent.round > 1) report.probe(name());
}

EveryoneIsHeard::EveryoneIsHeard(uint32_t count) : servers(count) {
  for (uint32_t i = 0; i < servers; ++i) required.push_back(NodeId(i));
}

void EveryoneIsHeard::on(const Heard& heard, const FactEvent& at, Report&) {
  heard_by[at.node].insert(heard.from);
}

void EveryoneIsHeard::on_lifecycle(NodeId node, Lifecycle change, const FactEvent&, Report&) {
  if (change == Lifecycle::crashed) heard_by.erase(node);
}

void EveryoneIsHeard::on_heal(const std::vector<NodeId>& core) {
  required.clear();
  for (NodeId node : core) {
    if (node.value < servers) required.push_back(node);
  }
}

std::string EveryoneIsHeard::pending() const {
  for (NodeId node : required) {
    const auto found = heard_by.find(node);
    for (NodeId other : required) {
      if (other == node || (found != heard_by.end() && found->second.count(other) > 0)) continue;
      return name_of(node) + " has received no pong from " + name_of(other);
    }
  }
  return "";
}

}  // namespace ordain::ping
