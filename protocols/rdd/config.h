// The settings: those of a scenario's "config". Node 0 is the driver, and the executors follow.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "protocols/mapreduce/job/made_up.h"
#include "protocols/mapreduce/job/table.h"
#include "protocols/rdd/functions/all.h"
#include "protocols/rdd/mutants.h"
#include "protocols/rdd/program/serial.h"
#include "sim/base/id.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/throughput.h"
#include "sim/core/durable.h"

namespace ordain::rdd {

constexpr NodeId kDriver{0};

// Which of several jobs gets the next executor that is free.
BOOST_DEFINE_FIXED_ENUM_CLASS(Sharing, uint8_t, first_come, fair)

struct Config : Planted<Mutant> {
  std::shared_ptr<const Functions> functions;  // that a program may name
  bool has_shipped_functions = false;          // and no others
  std::vector<std::string> program = {
      "text().flat_map(words).map(one).reduce_by_key(sum).save(counts)"};
  mapreduce::MadeUp text;
  mapreduce::TableFormat table;                // of all inputs
  std::vector<mapreduce::TableFormat> tables;  // of single ones

  uint32_t partitions = 3;           // behind each shuffle
  uint64_t block = 65'536;           // bytes of a block of a file: a partition of text()
  uint32_t replicas = 2;             // executors that have each block
  uint32_t slots = 1;                // tasks that an executor runs at a time
  uint64_t parse_speed = 1'000'000;  // bytes of text a second that a processor makes elements of
  uint64_t speed = 5'000'000;        // bytes of elements a second that go through transformations
  uint64_t memory = 0;  // bytes of persistent partitions that an executor has room for; 0: any
  uint32_t jobs = 1;    // at a time
  Sharing sharing = Sharing::first_come;
  Duration locality_wait = milliseconds(300);
  bool speculation = true;
  bool compare = true;  // with the serial evaluation

  Duration ping = milliseconds(100);
  Duration lost_after = milliseconds(500);  // a silence after which an executor counts as lost
  Duration within{};                        // how long the program may take; 0: as long as it likes

  mutable std::vector<Problem> data_warnings;  // from the serial evaluation (check_data.h)
  mutable std::string omission;                // likewise; no job may then deliver a result

  // Made once for all runs, from what stands above (prepare.h).
  mutable std::shared_ptr<const Program> plan;
  mutable std::shared_ptr<const Reference> expected;  // null: nobody compares

  // Filled in by the registration.
  uint32_t executors = 0;

  uint64_t random_program = 0;    // a seed for generate_program() that replaces `program`; 0: none
  bool identity = false;          // a node that restarts with an empty disk halts
  mutable bool prepared = false;  // `plan` and `expected` are final
  EngineRules stored_rules{};     // ClusterPlan's
  std::map<std::string, size_t> submitted_lines{};  // of `program`, up to each entry of a story
  bool has_client = false;                          // which submits those entries
  EngineRules rules() const { return stored_rules; }

  bool expects_identity(const Durable& disk) const {
    return identity && (rules().has(quirk::unused_disk_counts_as_lost) || !disk.unused());
  }

  NodeId client() const { return NodeId(executors + 1); }
  uint32_t copies() const { return std::min(replicas, executors); }
  // The i-th of the executors that have a block of the input from the beginning.
  NodeId holder(uint64_t block_number, uint32_t i) const {
    return NodeId(static_cast<uint32_t>((block_number + i) % executors) + 1);
  }
};

}  // namespace ordain::rdd
