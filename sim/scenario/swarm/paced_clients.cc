#include "sim/scenario/swarm/paced_clients.h"

#include <array>

#include "sim/base/quirks/campaigns.h"
#include "sim/base/text.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/swarm/timing_probe.h"

namespace ordain::default_swarm {
namespace {

// Percentages of the added time. They vary, so that some pauses outlast a setting and some do not.
constexpr std::array<int64_t, 10> kPauseShares{8, 3, 15, 1, 12, 5, 22, 2, 14, 18};

// The target "clients" would choose only one of several groups.
Value every_client(const Scenario& scenario) {
  if (scenario.groups.size() == 1) return Value::string("clients");
  Value out = Value::array();
  for (const NodeId client : scenario.nodes.clients())
    out.items.push_back(Value::string(scenario.nodes.name(client)));
  return out;
}

// A restart would end the client's pause, so one crashed client stays down until healing.
void keep_crashed_client_down(Value& rule) {
  const FaultRow* row = fault_row_in(rule);
  if (row == nullptr || !row->crashes_node() || rule.find(row->text.name)->text != "any_client")
    return;
  rule.erase("for");
  rule.set("times", Value::number(1));
}

}  // namespace

void pace_clients(const Scenario& usual, const Scenario& slow, const Registry& registry,
                  Value& rules, Value& settings) {
  if (usual.story || usual.rules().has(quirk::unpaced_clients)) return;
  if (slow.duration <= usual.duration * 2 || !operations_grow(usual, slow, registry)) return;
  const Value* own = usual.tree.find("faults");
  Value faults = own != nullptr ? *own : Value::array();
  Duration at;
  for (const int64_t share : kPauseShares) {
    const Duration pause = (slow.duration - usual.duration) * share / 100;
    at += usual.duration / std::ssize(kPauseShares);
    faults.items.push_back(Value::object()
                               .with("at", Value::string(format_duration(at)))
                               .with("pause", every_client(usual))
                               .with("for", Value::string(format_duration(pause))));
    at += pause;
  }
  settings.set("/faults", std::move(faults));
  if (const Value* named = usual.tree.at_pointer("/clients/count");
      named != nullptr && usual.groups.size() > 1) {
    settings.set("/clients/count", *named);  // instead of a drawn number
  }
  for (Value& rule : rules.items) keep_crashed_client_down(rule);
}

}  // namespace ordain::default_swarm
