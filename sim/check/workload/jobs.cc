// The workload of jobs that must all finish. `submit` returns a job's id. The job is unfinished
// until an operation of the same client, with that id as its argument, returns "done".
// - No two unfinished jobs of a client have one id.
// - A `final-check` of an unfinished job returns "done".
// - Any other unfinished job leaves the history undecided.
// Probes do not count.
#include <map>
#include <utility>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {

void check_jobs(ObjectCheck& check) {
  std::map<std::pair<std::string, Value>, uint32_t> unfinished;  // submissions, by client and id
  Losses losses;
  size_t submitted = 0;
  for (const uint32_t i : check.operations()) {
    const Operation& op = check.op(i);
    if (op.outcome != Outcome::Ok || op.is_probe) continue;
    const std::string client = check.history().client(op.process);
    if (op.f == "submit") {
      ++submitted;
      const auto [job, is_new] = unfinished.try_emplace({client, op.result}, i);
      if (is_new) continue;
      check.violation("duplicate", {job->second, i},
                      "two unfinished jobs of " + client + " have the id " + op.result.edn());
    } else if (const auto job = unfinished.find({client, op.argument}); job != unfinished.end()) {
      if (op.result.text() == "done") {
        unfinished.erase(job);
        check.count_observation();
      } else if (op.f == "final-check") {
        losses.push_back({op.argument, job->second, i});
      }
    }
  }
  if (!losses.empty()) check.report_losses(losses, submitted, "the system never finished ", "job");
  for (const auto& [job, submission] : unfinished)
    check.undecided("the job " + job.second.edn() + " has not finished");
}

}  // namespace ordain::check::workload
