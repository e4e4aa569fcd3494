// Passes the requests for stalls to the machines of programs, and records the stalls that begin.
#include <algorithm>

#include "sim/world/world.h"

namespace ordain {
namespace {

void withdraw_stall(ProgramMachine& machine, ptrdiff_t index) {
  machine.stalls.requests.erase(machine.stalls.requests.begin() + index);
  machine.stall_strikes.erase(machine.stall_strikes.begin() + index);
}

StrikeId unpacked_strike(uint64_t packed) {
  return {static_cast<uint32_t>((packed >> 32) - 1), static_cast<uint32_t>(packed)};
}

}  // namespace

// A request's id comes from its time, so removing one stall leaves the other requests unchanged.
void World::request_stalls(StrikeId id, const faults::Stall& stall) {
  StallRequest request{0, stall.site, stall.nth, faults_.rule(id).for_low,
                       faults_.rule(id).for_high};
  if (stall.site.empty()) {
    request.seed = choose_between(FaultAspect::amount, 1, UINT32_MAX, id, choices_);
    // An operation passes through several servers, and must still complete.
    request.nth = 1 + static_cast<uint32_t>(stall.target.nodes.size() / 2);
  } else {
    request.shortest = request.longest = faults_.lasts(id, choices_);
  }
  for (const NodeId node : stall.target.nodes) {
    if (!hosts_program(node) || !groups_->is_server(node)) continue;
    ProgramMachine& machine = program_machines_[node.value];
    // A recurring rule has one request at a time.
    const auto is_same_rule = [&](uint64_t other) {
      return unpacked_strike(other).rule == id.rule;
    };
    if (std::any_of(machine.stall_strikes.begin(), machine.stall_strikes.end(), is_same_rule))
      continue;
    request.id = machine.last_stall_request =
        std::max<uint64_t>(machine.last_stall_request + 1, now_.ns);
    machine.stalls.requests.push_back(request);
    machine.stall_strikes.push_back(id.packed());
  }
}

void World::record_stall(NodeId node, const ThreadStall& stall) {
  ProgramMachine& machine = program_machines_[node.value];
  const std::vector<StallRequest>& requests = machine.stalls.requests;
  const auto request = std::find_if(requests.begin(), requests.end(), [&](const StallRequest& one) {
    return one.id == stall.request;
  });
  SIM_ASSERT(request != requests.end());
  const ptrdiff_t index = request - requests.begin();
  const StrikeId id = unpacked_strike(machine.stall_strikes[index]);
  if (!request->site.empty()) withdraw_stall(machine, index);
  const Action action = faults::Stall{{TargetKind::nodes, {node}}, stall.site, stall.nth};
  struck_.push_back({now_, id, {node}, stall.length, faults_.rule(id).name, action, {}});
  note(std::string(action.text().name));
  trace_.plain(now_, EventKind::stall, 0, node, stall.length.ns, stall.thread);
  if (!trace_.recording()) return;
  FaultNote cause;
  cause.strike = id.packed();
  cause.name = struck_.back().name;
  cause.call = stall.place;
  trace_.annotate(trace_.count() - 1, std::make_shared<const FaultNote>(std::move(cause)));
}

}  // namespace ordain
