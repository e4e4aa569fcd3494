#include "tools/cli/whole/harness/difference_rows.h"

#include "protocols/cluster/jobs/interference.h"
#include "protocols/cluster/start_date.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {

std::string silent_difference_rows(const Scenario& scenario, const Palette& palette) {
  const Value* date = scenario.tree.at_pointer("/config/date");
  return labelled(palette, "date",
                  date != nullptr ? date->text
                                  : std::string(cluster::kDayOfDefaultDate) +
                                        "; for a newer certificate, add --date now") +
         labelled(palette, "access", "permissions never refuse the command, as if it were root") +
         labelled(palette, "machine",
                  "priorities and CPU affinities are ignored, and all memory is free");
}

std::string leak_check_row(const std::map<std::string, uint64_t>& probes, const Palette& palette) {
  if (!probes.contains(cluster::kLeaksUnchecked)) return "";
  return labelled(palette, "leaks", "not checked, because LeakSanitizer cannot run under Ordain");
}

}  // namespace ordain::cli
