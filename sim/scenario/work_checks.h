// Generic checks that work ends, space is freed and requests are answered. Each function adds a
// property to a protocol. All but the last are about an idle cluster (sim/check/idle_invariant.h).
#pragma once

#include "sim/check/node_states.h"
#include "sim/scenario/protocol.h"

namespace ordain {

// With `on_request`, only scenarios that name the property check it (PropertyEntry::on_request).
enum class CheckedWhen : uint8_t { by_default, on_request };

template <class... M>
bool is_message_of(const Payload& message) {
  return (message.is<M>() || ...);
}

// Adds `becomes_idle`: every message in flight from one node to another is periodic.
void add_idle_check(Protocol& protocol, bool (*is_periodic)(const Payload&),
                    CheckedWhen when = CheckedWhen::by_default);

namespace detail {
using IdleCheck = std::function<std::string(const NodeStates&, const ClusterPlan&)>;
void add_log_entry(Protocol& protocol, IdleCheck check, CheckedWhen when);
std::string log_excess(const NodeStates& nodes, NodeId node, uint8_t area, uint64_t most);
}  // namespace detail

// Adds `log_bounded`: the log in `area` of each N's disk has at most `most_records(node, plan)`
// records. The function returns UINT64_MAX if the configuration does not compact the log.
template <class N, class Bound>
void add_log_bound(Protocol& protocol, typename N::Area area, Bound most_records,
                   CheckedWhen when = CheckedWhen::by_default) {
  const auto check = [area, most_records](const NodeStates& nodes, const ClusterPlan& plan) {
    for (const auto& node : nodes.running<N>()) {
      std::string excess = detail::log_excess(nodes, node.id, detail::enumerator_byte(area),
                                              most_records(node.state, plan));
      if (!excess.empty()) return excess;
    }
    return std::string();
  };
  detail::add_log_entry(protocol, check, when);
}

// Adds `admin_completes`: `unfinished`, which names a scheduled change that has not completed,
// returns "". Healing keeps the operator.
void add_admin_check(Protocol& protocol, detail::IdleCheck unfinished,
                     CheckedWhen when = CheckedWhen::by_default);

// Adds `requests_answered`. It depends on the clients' timeouts, so it is checked on request.
void add_response_check(Protocol& protocol);

}  // namespace ordain
