// Applies the restart policy to a program that has ended by itself.
#include <algorithm>

#include "sim/base/quirks/program_host.h"
#include "sim/base/text.h"
#include "sim/program/host.h"

namespace ordain::hosting {
namespace {

constexpr int kAbortSignal = 6;
constexpr uint32_t kRetriesWithDamage = 2;

bool is_allowed_end(const ProgramOutput& output, const RestartPolicy& policy, bool has_disk_fault) {
  if (!policy.enabled) return false;
  if (policy.statuses.empty() && policy.signals.empty()) {
    return has_disk_fault && (output.exit_status || output.signal == kAbortSignal);
  }
  const std::vector<uint32_t>& listed = output.exit_status ? policy.statuses : policy.signals;
  const auto number = static_cast<uint32_t>(output.exit_status.value_or(output.signal));
  return std::find(listed.begin(), listed.end(), number) != listed.end();
}

}  // namespace

// A failed or hung call excuses only the process that has seen it, so a program must start again
// once its disk works. Damage lasts, so a program may refuse it at every start.
std::optional<ProgramExit> Host::allow_exit(const ProgramOutput& output,
                                            const RestartPolicy& policy, Ctx& ctx) {
  if (settings_.rules.has(quirk::no_program_machine) ||
      !is_allowed_end(output, policy, has_disk_fault()))
    return std::nullopt;
  const uint32_t exits = ctx.program_machine().exits;
  if (!has_disk_fault() && exits >= policy.limit) {
    throw crash(output, " without a disk fault, beyond its restart limit of " +
                            std::to_string(policy.limit));
  }
  const bool gives_up = !saw_disk_fail_ && files_.is_damaged() && exits >= kRetriesWithDamage;
  const ProgramExit exit{!gives_up, policy.delay, !saw_disk_fail_, Duration{program_.now()}};
  ctx.remark(gives_up ? Remark::warning : Remark::note,
             "the program " + output.why_ended +
                 (gives_up ? " again with its damaged files, and stays down"
                           : ", and restarts in " + format_duration(policy.delay)));
  report_exit(exit, ctx);
  return exit;
}

void Host::report_exit(const ProgramExit& exit, Ctx& ctx) {
  ctx.program_exit(exit);
  has_exited_ = true;
}

}  // namespace ordain::hosting
