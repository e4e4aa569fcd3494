// The settings: those of a scenario's "config".
//
// Node 0 is the master, the others are workers; behind them comes the user's program, which waits
// for the output.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

#include "protocols/mapreduce/job/made_up.h"
#include "protocols/mapreduce/job/sequential.h"
#include "protocols/mapreduce/job/table.h"
#include "protocols/mapreduce/jobs/all.h"
#include "protocols/mapreduce/mutants.h"
#include "sim/base/id.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/throughput.h"
#include "sim/core/durable.h"

namespace ordain::mapreduce {

constexpr NodeId kMaster{0};

struct Config : Planted<Mutant> {
  std::shared_ptr<const std::vector<JobEntry>> jobs;  // that a scenario may name
  std::string job = "word_count";
  std::string argument;  // what the job takes beside its input
  MadeUp text;
  TableFormat table;                // of all inputs
  std::vector<TableFormat> tables;  // of single ones

  uint32_t reduces = 3;     // R: reduce tasks, and so output files
  uint64_t block = 65'536;  // bytes of a block of a file: a map task's input
  uint32_t replicas = 2;    // on how many workers each block lies
  uint32_t clones = 0;      // lost copies that are replaced at a time; 0: none ever is
  uint32_t slots = 1;       // map tasks, and likewise reduce tasks, that a worker has at a time
  uint64_t map_speed = 1'000'000;  // bytes a second that a processor takes in
  uint64_t reduce_speed = 1'000'000;
  bool backups = true;
  std::string fails_at;  // the user's code fails at records with this text in them
  bool compare = true;   // with what one machine makes of the input

  Duration ping = milliseconds(100);
  Duration lost_after = milliseconds(500);  // a silence after which a worker counts as failed
  Duration checkpoint = seconds(1);
  Duration within{};  // how long the job may take; 0: as long as it likes

  // Made once for all runs, from what stands above (prepare.h).
  mutable std::shared_ptr<const Plan> plan;
  mutable std::shared_ptr<const Reference> expected;  // what comes of it; null: nobody compares

  // Filled in by the registration.
  uint32_t workers = 0;

  bool identity = false;           // a node that restarts with an empty disk halts
  mutable bool prepared = false;   // `plan` and `expected` are final
  EngineRules stored_rules{};      // ClusterPlan's
  bool awaits_submission = false;  // a story submits the job
  EngineRules rules() const { return stored_rules; }

  bool expects_identity(const Durable& disk) const {
    return identity && (rules().has(quirk::unused_disk_counts_as_lost) || !disk.unused());
  }

  uint32_t copies() const { return std::min(replicas, workers); }
  // The i-th of the workers that have an input block from the beginning.
  NodeId holder(uint64_t block_number, uint32_t i) const {
    return NodeId(static_cast<uint32_t>((block_number + i) % workers) + 1);
  }
};

}  // namespace ordain::mapreduce
