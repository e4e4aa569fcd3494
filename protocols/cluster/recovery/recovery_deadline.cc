#include "protocols/cluster/recovery/recovery_deadline.h"

#include <algorithm>
#include <set>
#include <utility>

#include "protocols/cluster/messages.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/successes.h"

namespace ordain::cluster {
namespace {

// A refusal without an error, such as "sold out", comes from a system that works.
bool is_served(const check::History& history, uint32_t index) {
  const check::Operation& op = history.operations[index];
  return op.outcome == check::Outcome::Ok || check::objections::is_ordinary_refusal(op) ||
         (op.outcome != check::Outcome::Indeterminate && !history.errors.contains(index));
}

// Returns an operation that shows that its kind did not work by the deadline. A client's first
// failure shows nothing, because its connection may have broken before healing.
std::optional<uint32_t> first_overdue(const check::History& history, int64_t healed, int64_t due) {
  const std::vector<check::Operation>& all = history.operations;
  const auto end_of = [](const check::Operation& op) {
    return op.complete_time == check::Operation::kNoTime ? INT64_MAX : op.complete_time;
  };
  std::map<std::string, int64_t> first_served;
  for (uint32_t i = 0; i < all.size(); ++i) {
    if (end_of(all[i]) < healed || !is_served(history, i)) continue;
    const auto entry = first_served.emplace(check::objections::tested_function(all[i]), INT64_MAX);
    entry.first->second = std::min(entry.first->second, end_of(all[i]));
  }
  std::set<std::pair<std::string, std::string>> failed;  // functions and clients
  for (uint32_t i = 0; i < all.size(); ++i) {
    const std::string f = check::objections::tested_function(all[i]);
    const int64_t begin = std::max(all[i].invoke_time, healed), end = end_of(all[i]);
    if (end < healed || all[i].is_probe ||
        (first_served.contains(f) && first_served[f] < std::max(due, begin)))
      continue;
    const bool fails_again =
        !is_served(history, i) && !failed.emplace(f, history.client(all[i].process)).second;
    const bool hangs = begin < due && end - begin > due - healed;
    if (end > due && (fails_again || hangs)) return i;
  }
  return std::nullopt;
}

}  // namespace

RecoveryDeadline::RecoveryDeadline(Duration allowed, std::vector<std::string> servers)
    : allowed_(allowed), servers_(std::move(servers)) {}

void RecoveryDeadline::take(const FactEvent& event) {
  if (event.fact.is<FaultsEnded>()) healed_ = event.time;
  if (event.fact.is<DeadlinePassed>()) has_passed_ = true;
  if (!event.fact.is<RestartProgress>() || has_passed_) return;
  closed_ports_[event.node] = event.fact.as<RestartProgress>().closed_port;
}

check::verdict::Ruling RecoveryDeadline::judge(const check::History& history) const {
  using check::verdict::Ruling;
  if (!has_passed_ || history.operations.empty()) return {};
  const std::string when = " within the recovery deadline of " + format_duration(allowed_) +
                           " after the faults ended at " + format_seconds(healed_.ns);
  for (const auto& [node, port] : closed_ports_) {
    if (port == 0 || node.value >= servers_.size() ||
        std::count(core_.begin(), core_.end(), node) == 0)
      continue;
    return Ruling::violation(
        {}, "closed_port",
        servers_[node.value] + " did not listen on TCP port " + std::to_string(port) + when);
  }
  const std::optional<uint32_t> late = first_overdue(history, healed_.ns, (healed_ + allowed_).ns);
  if (!late) return {};
  return Ruling::violation({*late}, "recovery_deadline",
                           "no " + check::objections::tested_function(history.operations[*late]) +
                               " succeeded" + when +
                               check::objections::error_clause(history, {}, *late));
}

}  // namespace ordain::cluster
