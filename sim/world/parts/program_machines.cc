#include "sim/world/parts/program_machines.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/core/file_report.h"
#include "sim/core/output.h"
#include "sim/core/trace_tap.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/maintenance.h"

namespace ordain::detail {
namespace {

StrikeId unpacked_strike(uint64_t packed) {
  return {static_cast<uint32_t>((packed >> 32) - 1), static_cast<uint32_t>(packed)};
}

void attach_file_report(TraceEvent* event, NodeId node, const FileReport& report) {
  if (event == nullptr) return;
  if (!event->files) event->files = std::make_shared<std::vector<FileReport>>();
  event->files->emplace_back(report).node = node;
}

}  // namespace

bool ProgramMachines::take_report(Environment& env, NodeId node, const Payload& report) {
  if (report.is<FileReport>()) {
    attach_file_report(env.trace.latest(), node, report.as<FileReport>());
    if (auto& tapped = TraceTap::events(env.trace); !tapped.empty())
      attach_file_report(&tapped.back(), node, report.as<FileReport>());
  } else if (report.is<LoopbackPort>()) {
    for (ProgramMachine& machine : machines_)
      machine.loopback_ports.push_back(report.as<LoopbackPort>());
  } else if (report.is<OperationSucceeded>()) {
    for (ProgramMachine& machine : machines_) machine.has_operation_succeeded = true;
  } else if (report.is<DiskEffect>()) {
    const auto& seen = report.as<DiskEffect>();
    ++(seen.is_damage ? losses_.damage_counts : env.fault_counts)[seen.name];
  } else if (report.is<PowerLoss>()) {
    const auto& loss = report.as<PowerLoss>();
    losses_.power_losses.push_back(
        {loss.file_system, loss.files, node, env.now(), env.trace.count()});
  } else {
    return false;
  }
  return true;
}

DiskConfig ProgramMachines::take_disk_errors(const Environment& env, NodeId node,
                                             DiskConfig config) {
  DiskErrors errors{std::exchange(config.write_error, {}), config.sync_error,
                    std::exchange(config.capacity, 0), config.free_bytes};
  errors.evicts = config.evicts;
  if (!env.rules.has(quirk::reads_never_fail))
    errors.read_error = std::exchange(config.read_error, {});
  if (env.groups->is_server(node)) at(node).errors = errors;
  return config;
}

void ProgramMachines::note_stuck_write(Environment& env, NodeId node) {
  ++at(node).stuck_writes;
  env.count_fault(kStuckWrite);
  const std::string text = std::string(LogLine::kRemarkPrefix) + "the disk is stuck, so syncs hang";
  env.trace.message(env.now(), EventKind::log, 0, env.groups->of(node), node, kNoNode, 0, 0,
                    Payload::make(LogLine{text, Remark::data_loss}));
}

void ProgramMachines::note_exit(NodeId node, const ProgramExit& exit) {
  if (!exit.is_counted) return;
  ++at(node).exits;
  at(node).last_uptime = exit.uptime;
}

// A recurring rule has one request at a time. A request's id comes from its time, so removing one
// stall leaves the other requests unchanged.
void ProgramMachines::request_stall(NodeId node, StrikeId id, StallRequest request, Time now) {
  ProgramMachine& machine = at(node);
  const auto is_same_rule = [&](uint64_t other) { return unpacked_strike(other).rule == id.rule; };
  if (std::any_of(machine.stall_strikes.begin(), machine.stall_strikes.end(), is_same_rule)) return;
  request.id = machine.last_stall_request =
      std::max<uint64_t>(machine.last_stall_request + 1, now.ns);
  machine.stalls.requests.push_back(std::move(request));
  machine.stall_strikes.push_back(id.packed());
}

StrikeId ProgramMachines::note_stall(NodeId node, const ThreadStall& stall) {
  std::vector<StallRequest>& requests = at(node).stalls.requests;
  const auto request = std::find_if(requests.begin(), requests.end(), [&](const StallRequest& one) {
    return one.id == stall.request;
  });
  SIM_ASSERT(request != requests.end());
  const auto strike = at(node).stall_strikes.begin() + (request - requests.begin());
  const StrikeId id = unpacked_strike(*strike);
  if (!request->site.empty()) {  // a request for sampled sites stays
    requests.erase(request);
    at(node).stall_strikes.erase(strike);
  }
  return id;
}

void ProgramMachines::end_stalls() {
  for (ProgramMachine& machine : machines_) {
    machine.stalls = {.has_healed = true};
    machine.stall_strikes.clear();
  }
}

std::span<const uint32_t> ProgramMachines::maintenance(NodeId node) const {
  if (machines_.empty()) return {};
  return machines_[node.value].stopped_by;
}

void ProgramMachines::install(NodeId node, const std::string& version) {
  at(node).version = version == kInitialVersion ? "" : version;
}

}  // namespace ordain::detail
