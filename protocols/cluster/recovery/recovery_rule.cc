#include "protocols/cluster/recovery/recovery_rule.h"

#include <algorithm>

#include "sim/base/quirks/program_tests.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/successes.h"

namespace ordain::cluster {
namespace {

// Returns whether the failures from `since` on have lasted a second, and are no coincidence.
bool keeps_failing(const Availability::Row& row, std::optional<Time> since) {
  const auto late = std::find_if(row.failures.begin(), row.failures.end(),
                                 [&](Time invoked) { return since && invoked >= *since; });
  return late != row.failures.end() && row.last.time - *late >= seconds(1) &&
         check::objections::is_unlikely_streak(row.failures.size(), row.earlier_failures,
                                               row.earlier_failures + row.successes);
}

// Returns the row's operations in words if they stay unavailable, or else "".
std::string unavailable_work(const Availability& table, const Availability::Row& row,
                             uint32_t first_client) {
  using enum Availability::Scope;
  if (row.id.scope == cluster) return keeps_failing(row, Time{}) ? "operation" : "";
  const bool fails = keeps_failing(row, table.recovered_at());
  if (row.id.scope == function) return fails ? row.id.function : "";
  // One server may rejoin long after the others, and a former primary may refuse its client.
  const bool hangs = fails && row.failures.front() <= table.middle() &&
                     (row.last.op.phase == OpPhase::invoke ||
                      row.last.time - row.failures.back() >= Availability::kShortestTimeout);
  if (row.id.scope == client && hangs)
    return "operation of c" + std::to_string(row.id.client - first_client + 1);
  if (row.id.scope == key && row.successes > 0 && (hangs || row.fails_final_probe()))
    return row.id.function + " of the key " + shortened(row.id.key.json(), 60);
  return "";
}

}  // namespace

std::string objection_to_recovery(const Availability& table, uint32_t first_client,
                                  EngineRules rules) {
  for (const Availability::Row* row : table.failing()) {
    if (row->id.scope == Availability::Scope::key && rules.has(quirk::recovery_by_function)) break;
    const std::string work = unavailable_work(table, *row, first_client);
    if (work.empty()) continue;
    return "no " + work + " succeeded after " + format_seconds(row->failures.front().ns) + ", in " +
           std::to_string(row->failures.size()) + " attempts" +
           (row->call().error.is_nil() ? "" : "; the last error was " + row->call().text);
  }
  return "";
}

}  // namespace ordain::cluster
