#include "sim/fault/live_support.h"

#include "sim/fault/fault_table.h"

namespace ordain {

// Only the nodes see their messages. Sampled crashes, as in the default swarm, are accepted,
// because killing a real process can interrupt a broadcast by itself.
std::optional<Problem> live_problem(const FaultRule& rule, const std::string& place) {
  const auto* crash = rule.action.as<faults::Crash>();
  const bool is_sampled = crash != nullptr && crash->unsent_to &&
                          crash->unsent_to->kind == TargetKind::any &&
                          (!rule.trigger.message || rule.trigger.message->sampled);
  if (!rule.trigger.step.empty() || (involves_messages(rule) && !is_sampled)) {
    const std::string or_fact = rule.trigger.kind == TriggerKind::fact ? " or a fact" : "";
    return Problem{place, "live mode cannot select single messages", "",
                   R"(use a "link" fault)" + or_fact + ", or simulate it with `run`"};
  }
  if (row_of(rule.action).support.live) return std::nullopt;
  return Problem{place, "live mode cannot inject this fault", "", "simulate it with `run`"};
}

void require_live_support(const Action& fault) {
  FaultRule rule;
  rule.action = fault;
  if (auto* crash = rule.action.as<faults::Crash>()) crash->unsent_to.reset();  // it is ignored
  if (const std::optional<Problem> problem = live_problem(rule, ""))
    throw InputError(std::string(fault.text().name), *problem);
}

}  // namespace ordain
