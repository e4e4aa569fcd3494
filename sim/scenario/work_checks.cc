#include "sim/scenario/work_checks.h"

#include "sim/check/idle_invariant.h"
#include "sim/check/requests_answered.h"

namespace ordain {
namespace {

void add_work_entry(Protocol& protocol, PropertyEntry entry, CheckedWhen when) {
  protocol.registration.note_entry(entry.name);
  entry.on_request = when == CheckedWhen::on_request;
  protocol.properties.push_back(std::move(entry));
}

PropertyEntry idle_entry(const std::string& name, const std::string& about, detail::IdleCheck check,
                         bool keeps_operator = false) {
  const auto make = [name, test = std::move(check), keeps_operator](const ClusterPlan& plan) {
    const auto bound = [test, plan](const NodeStates& nodes) { return test(nodes, plan); };
    return std::make_unique<IdleInvariant>(name, bound, plan.servers, keeps_operator);
  };
  return {name, about, PropertyKind::eventually, make};
}

}  // namespace

void add_idle_check(Protocol& protocol, bool (*is_periodic)(const Payload&), CheckedWhen when) {
  const auto check = [is_periodic](const NodeStates& nodes, const ClusterPlan&) -> std::string {
    for (NodeId id = nodes.first(); nodes.inspect(id) != nullptr; ++id.value) {
      for (const Payload* message : nodes.inspect(id)->in_flight) {
        if (!is_periodic(*message))
          return name_of(id) + " keeps sending " + std::string(message->name());
      }
    }
    return "";
  };
  add_work_entry(
      protocol,
      idle_entry("becomes_idle", "a healed, idle cluster sends only periodic messages", check),
      when);
}

void detail::add_log_entry(Protocol& protocol, IdleCheck check, CheckedWhen when) {
  add_work_entry(protocol,
                 idle_entry("log_bounded", "a healed, idle cluster has compacted its logs on disk",
                            std::move(check)),
                 when);
}

std::string detail::log_excess(const NodeStates& nodes, NodeId node, uint8_t area, uint64_t most) {
  const uint64_t records = nodes.inspect(node)->disk->area(area).log.size();
  if (records <= most) return "";
  return name_of(node) + " keeps " + std::to_string(records) +
         " log records on disk, but the bound is " + std::to_string(most);
}

void add_admin_check(Protocol& protocol, detail::IdleCheck unfinished, CheckedWhen when) {
  add_work_entry(protocol,
                 idle_entry("admin_completes", "a healed cluster completes every scheduled change",
                            std::move(unfinished), true),
                 when);
}

void add_response_check(Protocol& protocol) {
  const PropertyText& text = RequestsAnswered::kText;
  const auto make = [](const ClusterPlan&) { return std::make_unique<RequestsAnswered>(); };
  add_work_entry(protocol, {std::string(text.name), std::string(text.about), text.kind, make},
                 CheckedWhen::on_request);
}

}  // namespace ordain
