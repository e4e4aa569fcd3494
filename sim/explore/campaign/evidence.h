// How much a campaign's runs exercised: without it, a pass may only mean that nothing happened.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/base/time.h"
#include "sim/explore/campaign/wire.h"

namespace ordain {

struct RunResult;
struct Scenario;

// Of one run, or the sum over several.
struct Evidence {
  uint64_t runs = 0;  // that it covers: files of engines before 0.8 and lost runs have none
  uint64_t invoked = 0;
  uint64_t ok = 0;
  uint64_t runs_without_ok = 0;  // of those that have clients
  uint64_t runs_ok_only_after_healing = 0;
  uint64_t recovered_runs = 0;  // in which every liveness property held
  uint64_t late_runs = 0;       // those of them that needed the grace period
  Duration longest_recovery{};
  // The runs in which each fault of the scenario took effect: "/faults/0 (crash)", "loss".
  std::map<std::string, uint64_t> faults{};
  // The following come from activity.h.
  uint64_t watched_runs = 0;
  uint64_t runs_with_input = 0;  // in which a property received a fact or an operation
  // The runs in which each invoked kind of operation succeeded.
  std::map<std::string, uint64_t> operations{};

  void add(const Evidence& more);
  std::vector<std::string> faults_without_effect() const;
  std::vector<std::string> operations_without_success() const;
  bool properties_had_no_input() const { return watched_runs > 0 && runs_with_input == 0; }
};

// `aimed`: a strategy may have replaced fault rules, so those without effect are not listed.
Evidence evidence_of(const Scenario& scenario, const RunResult& result, bool aimed);

void write_evidence(WireWriter& out, const Evidence& evidence);
// Returns empty evidence at the end of a record of an older engine.
Evidence read_evidence(WireReader& in);
// The counts of activity stand at the end of a record, where older records have nothing.
void write_activity(WireWriter& out, const Evidence& evidence);
void read_activity(WireReader& in, Evidence& evidence);

}  // namespace ordain
