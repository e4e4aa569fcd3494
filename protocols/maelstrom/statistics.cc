#include "protocols/maelstrom/statistics.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/packed_list.h"
#include "sim/check/verdict/odd_values.h"
#include "sim/check/verdict/recording.h"

namespace ordain::maelstrom {
namespace {

using OperationPointer = const check::Operation*;

struct ElementSightings {
  OperationPointer added = nullptr;
  OperationPointer known = nullptr;  // the add or the read that showed it first, by completion
  // The reads that were invoked last, of those that returned it and of those that did not.
  OperationPointer present = nullptr;
  OperationPointer absent = nullptr;
  OperationPointer absent_finally = nullptr;

  bool is_lost() const {
    const auto follows_known = [&](OperationPointer read) {
      return read != nullptr && known != nullptr && known->complete < read->invoke;
    };
    return follows_known(absent_finally) || (follows_known(absent) && !is_present_last());
  }
  bool is_present_last() const {
    return present != nullptr && (absent == nullptr || absent->invoke < present->invoke);
  }
};

std::map<check::Value, ElementSightings> sightings_of(
    const std::vector<check::Operation>& operations) {
  std::map<check::Value, ElementSightings> elements;
  for (const check::Operation& op : operations) {
    if (op.f != "read")
      elements[op.argument] = {&op, op.outcome == check::Outcome::Ok ? &op : nullptr};
  }
  for (const check::Operation& read : operations) {
    if (read.f != "read" || read.outcome != check::Outcome::Ok) continue;
    const check::Value result = check::unpacked_list(read.result);
    for (const check::Value& value : result.items()) {
      const auto found = elements.find(value);
      if (found == elements.end()) continue;
      ElementSightings& element = found->second;
      element.present = &read;
      if (element.known == nullptr || read.complete < element.known->complete)
        element.known = &read;
    }
    for (auto& [value, element] : elements) {
      if (element.present == &read || read.complete < element.added->invoke) continue;
      element.absent = &read;
      if (read.is_final) element.absent_finally = &read;
    }
  }
  return elements;
}

SetStatistics set_statistics(const check::verdict::Recording& recording) {
  const std::vector<check::Operation> operations = recording.history().operations;
  const auto completion = [&](OperationPointer op) {
    return recording.last_record(static_cast<size_t>(op - operations.data()));
  };
  SetStatistics out;
  std::vector<Duration> latencies;
  for (const auto& [value, element] : sightings_of(operations)) {
    ++out.attempted;
    if (element.is_lost()) {
      ++out.lost;
    } else if (!element.is_present_last()) {
      ++out.never_read;
    } else {
      const int64_t last_missed = element.absent != nullptr ? element.absent->invoke_time : 0;
      latencies.push_back({std::max<int64_t>(last_missed - element.known->complete_time, 0)});
      out.stale += latencies.back().ns > 0 ? 1 : 0;
      if (latencies.back() <= out.stalest.age) continue;
      out.stalest = {latencies.back(), shortened(value.edn(), 60), completion(element.known).event,
                     completion(element.absent)};
    }
  }
  out.stable = latencies.size();
  if (latencies.empty()) return out;
  std::sort(latencies.begin(), latencies.end());
  for (const uint32_t percent : SetStatistics::kPercentiles) {
    out.stable_latencies.push_back(
        latencies[std::min(latencies.size() * percent / 100, latencies.size() - 1)]);
  }
  return out;
}

}  // namespace

Statistics statistics(std::string_view workload, const std::vector<OpRecord>& history) {
  Statistics out;
  for (const OpRecord& record : history) {
    const check::NamedCall& call = *check::named_call(record.op);
    const OpPhase phase = record.op.phase;
    for (OutcomeCounts* counts : {&out.total, &out.by_function[call.f]}) {
      counts->invoked += phase == OpPhase::invoke ? 1 : 0;
      counts->ok += phase == OpPhase::ok ? 1 : 0;
      counts->failed += phase == OpPhase::failed ? 1 : 0;
      counts->indeterminate = counts->invoked - counts->ok - counts->failed;
    }
    if (phase != OpPhase::ok || !call.is_final) continue;
    if (!out.by_function.contains("add") && !out.by_function.contains("broadcast")) continue;
    if (const auto element = check::verdict::repeated_element(call.value)) {
      out.repeated_element = shortened(element->edn(), 60);
    }
  }
  if (workload != "broadcast" && workload != "g-set") return out;
  check::verdict::Recording recording;
  for (const OpRecord& record : history) recording.add(record);
  out.set = set_statistics(recording);
  return out;
}

}  // namespace ordain::maelstrom
