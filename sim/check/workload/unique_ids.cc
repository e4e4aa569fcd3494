// The unique-ids workload: no ID is returned twice.
#include <map>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {

void check_unique_ids(ObjectCheck& check) {
  check.expect_verbs({Verb::Generate});
  std::map<Value, uint32_t> returned_by;
  for (const uint32_t i : check.operations()) {
    const Operation& op = check.op(i);
    if (op.outcome != Outcome::Ok || op.result_unknown) continue;
    if (!op.result.is_nil()) check.count_observation();
    const auto [first, added] = returned_by.emplace(op.result, i);
    if (!added)
      check.violation(
          "duplicate", {first->second, i},
          check.describe(first->second) + " and " + check.describe(i) + " return the same ID");
  }
}

}  // namespace ordain::check::workload
