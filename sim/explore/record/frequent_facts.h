// Postpones the description of frequent facts, because an overview selects only among the first and
// the latest ones of each type.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/core/fact.h"

namespace ordain {

class FrequentFacts {
 public:
  struct Report {
    Fact fact;
    uint64_t event = 0;
    Time time;
    NodeId node;
    uint32_t step = 0;
    uint16_t group = 0;
  };

  // Counts a report. Returns the place in which to keep it, or null if it is one of the first.
  Report* postpone(const FactType* type, uint64_t event) {
    OfType& reports = of(type);
    if (++reports.count <= kFirst) return nullptr;
    if (reports.latest.size() < kLatest) {
      reports.first_postponed = std::min(reports.first_postponed, event);
      return &reports.latest.emplace_back();
    }
    return &reports.latest[(reports.count - kFirst - 1) % kLatest];
  }
  bool is_postponed(const FactType* type, uint64_t event) {
    return event >= of(type).first_postponed;
  }
  // Returns the postponed reports that are still kept, in their order.
  std::vector<Report> latest() const {
    std::vector<Report> out;
    for (const OfType& each : types_) out.insert(out.end(), each.latest.begin(), each.latest.end());
    std::sort(out.begin(), out.end(),
              [](const Report& a, const Report& b) { return a.event < b.event; });
    return out;
  }

 private:
  // Of many servers, only one may have a sentence for its report, as with a leader's commit.
  static constexpr size_t kFirst = 2048, kLatest = 256;
  struct OfType {
    const FactType* type = nullptr;
    uint64_t count = 0, first_postponed = UINT64_MAX;
    std::vector<Report> latest{};  // a ring
  };

  OfType& of(const FactType* type) {
    for (size_t i = 0; i < types_.size(); ++i) {
      if (types_[i].type != type) continue;
      if (i == 0 || types_[i].count <= 2 * types_[i - 1].count) return types_[i];
      std::swap(types_[i], types_[i - 1]);  // the frequent types come first
      return types_[i - 1];
    }
    return types_.emplace_back(OfType{type});
  }

  std::vector<OfType> types_;
};

}  // namespace ordain
