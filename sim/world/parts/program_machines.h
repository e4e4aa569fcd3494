// The machines of programs: what their hosts read (sim/core/program_machine.h), and what they
// report about their files.
#pragma once

#include <span>

#include "sim/disk/power_loss.h"
#include "sim/fault/targets.h"
#include "sim/world/parts/environment.h"

namespace ordain::detail {

class ProgramMachines {
 public:
  struct Losses {
    std::map<std::string, uint64_t> damage_counts;
    std::vector<PowerLoss> power_losses;
    std::optional<Time> latest;
  };

  ProgramMachines(std::vector<bool> groups, uint32_t nodes)
      : groups_(std::move(groups)), machines_(groups_.empty() ? 0 : nodes) {}

  bool are_in(uint16_t group) const { return group < groups_.size() && groups_[group]; }
  const ProgramMachine* for_hosts() const { return machines_.data(); }  // by node
  // Returns false if the payload is no report about a machine or its files.
  bool take_report(Environment& env, NodeId node, const Payload& report);
  void note_data_loss(Time now) { losses_.latest = now; }
  const Losses& losses() const { return losses_; }

  // A program gets the errors that would stop any other node. Returns the remaining settings.
  DiskConfig take_disk_errors(const Environment& env, NodeId node, DiskConfig config);
  void note_stuck_write(Environment& env, NodeId node);
  // The host applies the damage at the program's next start.
  void damage_file(NodeId node, const FileDamage& damage) { at(node).damage.push_back(damage); }
  void note_start(NodeId node) { at(node).damage.clear(); }
  void set_cut_call(NodeId node, std::optional<CrashPoint> call) {
    at(node).cut_call = std::move(call);
  }
  void note_exit(NodeId node, const ProgramExit& exit);

  void request_stall(NodeId node, StrikeId id, StallRequest request, Time now);
  // Returns the injection that has requested the stall.
  StrikeId note_stall(NodeId node, const ThreadStall& stall);
  void begin_switches(NodeId node) { at(node).stalls.switches_threads = true; }
  void end_stalls();  // and switches

  // Returns the indices of the maintenance faults that keep the node from restarting.
  std::span<const uint32_t> maintenance(NodeId node) const;
  void begin_maintenance(NodeId node, uint32_t fault) { at(node).stopped_by.push_back(fault); }
  void end_maintenance(NodeId node, uint32_t fault) { std::erase(at(node).stopped_by, fault); }
  void install(NodeId node, const std::string& version);

 private:
  ProgramMachine& at(NodeId node) { return machines_.at(node.value); }

  std::vector<bool> groups_;
  std::vector<ProgramMachine> machines_;
  Losses losses_;
};

}  // namespace ordain::detail
