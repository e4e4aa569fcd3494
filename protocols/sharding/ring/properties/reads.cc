#include "protocols/sharding/ring/properties/reads.h"

namespace ordain::ring_store {
namespace {

std::string text(int64_t value, uint64_t key) {
  return "k" + std::to_string(key) + " = " + std::to_string(value);
}

void violated(std::string_view property, std::string reason, const OpRecord& at, Report& report,
              std::string_view signature = "") {
  report.violated(property, std::move(reason), at.event, at.time, at.client, signature);
}

}  // namespace

void ReadsSeeWrites::judge(const Reading& reading, const OpRecord& record, Report& report) {
  for (const int64_t due : reading.due) {
    if (causality.any_covers(reading.found, due, record.op.key)) continue;
    std::string found;
    for (const int64_t value : reading.found)
      found += (found.empty() ? "" : ", ") + std::to_string(value);
    violated(name(),
             "a read misses " + text(due, record.op.key) +
                 ", which was acknowledged before the read began; it returns " +
                 (found.empty() ? "nothing" : found),
             record, report);
  }
}

void SiblingsConcurrent::judge(const Reading& reading, const OpRecord& record, Report& report) {
  const uint64_t key = record.op.key;
  for (const int64_t one : reading.found) {
    if (!causality.was_written(key, one))
      return violated(name(), "a read returns " + text(one, key) + ", which was never written",
                      record, report, "invented");
  }
  if (reading.found.size() < 2) return;
  const auto writes = causality.find_all(reading.found, key);
  for (size_t i = 0; i < writes.size(); ++i) {
    for (size_t j = 0; j < writes.size(); ++j) {
      const int64_t one = reading.found[i], other = reading.found[j];
      if (one == other || !Causality::covers(writes[i], writes[j])) continue;
      return violated(name(),
                      "a read returns " + text(other, key) + " as a sibling of " +
                          std::to_string(one) + ", which had superseded it",
                      record, report);
    }
  }
}

}  // namespace ordain::ring_store
