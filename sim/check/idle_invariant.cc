#include "sim/check/idle_invariant.h"

namespace ordain {
namespace {

StateInvariant::Check with_all_servers(StateInvariant::Check check, uint32_t servers) {
  return [inner = std::move(check), servers](const NodeStates& nodes) -> std::string {
    for (NodeId server(0); server.value < servers; ++server.value) {
      const InspectedNode* node = nodes.inspect(server);  // null for a replica group
      if (node != nullptr && (!node->up || node->damaged)) return "";
    }
    return inner(nodes);
  };
}

}  // namespace

IdleInvariant::IdleInvariant(std::string name, StateInvariant::Check check, uint32_t servers,
                             bool keeps_operator)
    : PropertyOf(StateInvariant(std::move(name), with_all_servers(std::move(check), servers), true),
                 Duration{}),
      servers_(servers),
      keeps_operator_(keeps_operator) {}

void IdleInvariant::on_operation(const OpRecord& record, Report& /*report*/) {
  if (!has_healed()) return;
  if (!first_operation_) first_operation_ = record.time;
  last_operation_ = record.time;
}

// The clients have finished if they were inactive for the second half of the wait.
std::string IdleInvariant::progress(Time now) const {
  if (!first_operation_ || now - last_operation_ > last_operation_ - *first_operation_) return "";
  return "the clients have not finished";
}

}  // namespace ordain
