#include "protocols/raft/properties/applying.h"

#include <utility>

#include "protocols/raft/server.h"
#include "sim/base/text.h"
#include "sim/check/final_state.h"

namespace ordain::raft {
namespace {

std::string applied_entry_text(const Log& log, uint64_t index) {
  const std::string term = " of term " + std::to_string(log.term_at(index));
  if (log.holds_configuration(index)) return "a configuration" + term;
  const kv::Command& command = log.entry(index).command;
  const std::string summary = display_summary(command);
  return (summary.empty() ? std::string(enum_name(command.function)) : summary) + term;
}

std::string machine_state_text(const kv::StateMachine& machine) {
  constexpr size_t kLongest = 60;
  std::string values;
  for (const auto& [key, value] : machine.values)
    values += "k" + std::to_string(key) + "=" + std::to_string(value) + " ";
  const size_t sessions = machine.sessions.size();
  return (values.empty() ? "no keys " : shortened(values, kLongest)) + "and " +
         std::to_string(sessions) + (sessions == 1 ? " session" : " sessions");
}

}  // namespace

// A server may have moved on since its fact, so any server with the same hash stands for it.
std::string StateMachineSafety::diagnose_violation(const FinalState& state) const {
  const uint64_t index = disputed_index;
  const bool same_entry = ledger.first[index].entry == disputed.entry;
  std::vector<std::string> parts;
  std::string previous;
  for (const kv::SameStates::State& side : {ledger.first[index], disputed}) {
    std::string text;
    for (const auto& [id, server] : state.nodes.running<Server>()) {
      const Log& log = server.log;
      if (same_entry && server.machine.hash == side.state_hash) {
        text = " had " + machine_state_text(server.machine);
      } else if (!same_entry && index > log.base_index() && index <= log.last_index() &&
                 log.prefix_hash(index) == side.entry) {
        text = " applied " + applied_entry_text(log, index);
      }
    }
    if (text.empty()) continue;
    if (std::exchange(previous, text) == text) return "";  // the texts hide the difference
    parts.push_back(name_of(side.node) + text);
  }
  return join(parts, ", and ");
}

void StateMachineSafety::compare(uint64_t index, const kv::SameStates::State& now,
                                 const FactEvent& at, Report& report) {
  const auto* known = ledger.applied(index, now);
  if (known == nullptr) return;
  if (!disputed.node.valid()) {
    disputed_index = index;
    disputed = now;
  }
  const bool same_entry = known->entry == now.entry;
  report.violated(name(),
                  name_of(known->node) + " and " + name_of(now.node) +
                      (same_entry ? " have different states after index "
                                  : " applied different entries at index ") +
                      std::to_string(index),
                  at, same_entry ? "state" : "entry");
}

void ExactlyOnce::on(const Applied& applied, const FactEvent& at, Report& report) {
  const auto first = ledger.applied(applied.index, applied.client, applied.sequence);
  if (!first) return;
  report.violated(name(),
                  kv::command_name(applied.client, applied.sequence, servers) +
                      " took effect at index " + std::to_string(*first) + " and at index " +
                      std::to_string(applied.index),
                  at);
}

}  // namespace ordain::raft
