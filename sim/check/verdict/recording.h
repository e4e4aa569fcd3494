// The operations of a test while it runs. They become a history through the reader that files go
// through too (import/record.h).
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "sim/check/property.h"
#include "sim/check/verdict/history_verdict.h"

namespace ordain::check::verdict {

class Recording {
 public:
  // Requires that a completion follows its invocation.
  void add(const OpRecord& record);

  // Records that the open operations have met a fault, even if it ends before they do.
  void add_fault();

  // Returns the history that `ordain check` reads from the saved file. Requires NamedCall bodies.
  History history(const TestPlan& plan = {}) const;

  // Returns an operation's completion, or its invocation while it is open.
  const OpRecord& last_record(size_t operation) const { return records_[spans_[operation].last]; }

  // Reports a ruling on this history, with its operations' events as the witnesses.
  void report(const Ruling& ruling, std::string_view property, Report& out) const;

 private:
  struct Span {
    size_t first = 0, last = 0;  // indices of records
  };

  std::vector<OpRecord> records_;
  std::vector<Span> spans_;                             // by operation
  std::map<std::pair<NodeId, uint64_t>, size_t> open_;  // by client and number
};

}  // namespace ordain::check::verdict
