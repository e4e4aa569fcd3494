// Decides when a committed output is lost, without trusting the driver's reports of losses.
//
// An output is lost if its executor is lost or excluded, or fails to serve a fetch. A result that
// the driver has received is never lost. A checkpoint's task may find its partition on another
// executor, so a reported loss also counts if any executor with a copy has failed in these ways.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "protocols/rdd/config.h"
#include "protocols/rdd/facts.h"
#include "sim/check/hears.h"

namespace ordain::rdd {

// A partition's output, as the driver's facts tell of it.
using Output = std::pair<uint32_t, uint32_t>;  // stage and partition

// The driver itself has the output of any other stage.
bool stays_on_executors(const Program& program, uint32_t stage);

// The base of a property that passes the further facts to an OutputLosses.
template <class P, class... Facts>
using HearsLosses =
    Hears<P, Facts..., OutputLost, ExecutorLost, FetchFailed, ExclusionChanged, PartitionKept>;

struct OutputLosses {
  // Records the fact, and returns whether it can lose any output.
  bool note(const FactEvent& at);
  bool loses(const Fact& fact, const Output& output, NodeId holder) const;
  bool trusts_reports() const { return program == nullptr; }

  std::shared_ptr<const Program> program{};  // null: the reports are trusted, as in old engines
  std::set<NodeId> failed{};
  std::map<std::pair<uint32_t, uint32_t>, std::set<NodeId>> copies{};  // by dataset and partition
  void encode(Encoder& out) const {
    ordain::encode(out, failed);
    ordain::encode(out, copies);
  }
};

OutputLosses output_losses(const Config& config);

}  // namespace ordain::rdd
