// Tells a page's scripts what a violation is about. These are the declared subjects
// (sim/core/fact_meaning.h) and keys of the selector's evidence, or what its goal waits for.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/run/export/names.h"

namespace ordain::report {

// The printed values of a subject's fields: {"txn": "t3"}, or {"stage": "1", "partition": "0"}.
using PageSubject = std::map<std::string, std::string>;

class EvidenceSubjects {
 public:
  void take(const TraceEvent& event);
  // The latest come first. A very long run may lack those of its early witnesses.
  std::vector<PageSubject> of(const Violation& violation, const GroupSpec& group,
                              const Names& names) const;

 private:
  std::deque<TraceEvent> latest_;  // facts and operations
};

}  // namespace ordain::report
