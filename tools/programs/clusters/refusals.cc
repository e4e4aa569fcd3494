#include "tools/programs/clusters/refusals.h"

#include "protocols/cluster/recovery/availability.h"
#include "sim/base/text.h"

namespace ordain::clusters {

std::vector<ServerRefusal> lasting_refusals(const programs::TestRun& test) {
  const RunResult& result = test.run.result;
  if (!test.run.names.groups().is_cluster_file() || result.verdict != Verdict::pass) return {};
  cluster::Availability table;
  table.heal(Time{result.virtual_time.ns - result.liveness.waited.ns});
  for (const OpRecord& record : result.history) table.take(record);
  std::vector<ServerRefusal> out;
  for (const cluster::Availability::Row* row : table.refusals()) {
    const check::Value& error = row->call().error;
    const std::string text =
        error.is_text() || error.is_nil() ? std::string(error.text()) : error.json();
    out.push_back({row->id.server, row->id.function, row->call().is_answered, shortened(text, 200),
                   row->is_lasting(), row->successes > 0 && row->id.key == row->call().key});
  }
  return out;
}

}  // namespace ordain::clusters
