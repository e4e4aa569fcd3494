// What the protocols of a run say that it came to (sim/check/summary.h).
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/check/summary.h"
#include "sim/run/export/names.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/document_text.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

class Summaries {
 public:
  explicit Summaries(const Scenario& scenario);
  void take(const TraceEvent& event, const Groups& groups);
  enum class Rows : uint8_t { all, without_tasks, first };
  // Nothing where no protocol has anything to say.
  std::string text(const Names& names, const Palette& palette, Rows rows = Rows::all) const;
  std::vector<SummaryBar> tasks(const Groups& groups) const;  // with the world's node numbers
  // Returns the row of the operations that no protocol's summary counts; "" without any.
  Blocks clients_row() const;

 private:
  friend class RunPrinter;
  uint32_t frequent_kinds() const;  // of the events that take() needs, for a TraceSelector
  // Returns null unless the run has one group, and that has such a summary.
  const ordain::detail::BundledSummary* bundled() const;

  std::vector<std::unique_ptr<Summary>> by_group_;  // null: it has none
  uint64_t invoked_ = 0, ok_ = 0;
  std::map<std::string, uint64_t> failures_;  // by the phrase for their reason
};

}  // namespace ordain::cli
