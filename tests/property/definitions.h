// Compares a safety property with its reference definition. A property trusts the facts that nodes
// report. A definition reads their states and disks instead, like an invariant in TLA+.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/check/node_states.h"
#include "sim/scenario/scenario.h"
#include "tests/property/recorded_steps.h"

namespace ordain::test {

// A run between two steps.
struct RunState {
  const Scenario& scenario;  // with the settings that the swarm drew
  const World& world;
  std::vector<InspectedNode> inspected;  // by the world's ids
  bool has_ended = false;
  std::vector<RecordedStep> steps{};  // the handlers called since the previous state
  std::vector<NodeId> core{};         // the healthy nodes, once the run has healed

  template <class Config>
  const Config& config() const {
    return scenario.groups.back().plan.config_as<Config>();
  }
  NodeStates nodes(uint16_t group = 0) const;
};

// Returns what is wrong, or "". It is called at the start and after each step. Each run gets its
// own copy, which may remember past states.
using Definition = std::function<std::string(const RunState&)>;

struct DefinitionCase {
  std::string file;                     // "raft/swarm"
  std::vector<std::string> settings{};  // as for --set
  uint64_t seeds = 1;                   // from the scenario's own
};

struct DefinedProperty {
  std::string protocol;
  std::string property;
  Definition definition;
  std::vector<DefinitionCase> further_cases{};
  bool runs_liveness_phase = false;  // otherwise a run ends when it heals
  uint64_t thorough_seeds = 20;      // for each swarm, and for each mutant under swarms
  // The same definition, if it also counts steps whose writes are pending. A crash can lose their
  // facts, so the property may report these violations, but need not.
  Definition before_sync{};
  bool reads_replica_groups = true;  // otherwise scenarios with several groups are left out
};

// Runs the protocol's swarms, and each mutant in its own scenario and under the swarms, with no
// other safety property on. Fails the test if
//   - the property is violated, and the definition has held up to that step;
//   - the definition is violated, and the property holds to the end, as facts may wait for a disk;
//   - no run violates the definition, or all do.
void expect_agreement(const DefinedProperty& defined);

}  // namespace ordain::test
