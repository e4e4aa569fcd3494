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

  void add(const Evidence& more);
  std::vector<std::string> faults_without_effect() const;
};

// `aimed`: a strategy may have replaced fault rules, so those without effect are not listed.
Evidence evidence_of(const Scenario& scenario, const RunResult& result, bool aimed);

void write_evidence(WireWriter& out, const Evidence& evidence);
// Returns empty evidence at the end of a record of an older engine.
Evidence read_evidence(WireReader& in);

}  // namespace ordain
