#include "sim/run/meter_outages.h"

#include <algorithm>

#include "sim/check/named_call.h"

namespace ordain::meter {

void Outages::invoke(const TraceEvent& event) {
  if (open_.emplace(std::pair{event.node, event.op.number}, event.time).second) {
    waiting_since_.insert(event.time);
  }
}

Duration Outages::complete(const TraceEvent& event) {
  const OpEvent& op = event.op;
  const Time now = event.time, since = start(now), invoked = remove({event.node, op.number}, now);
  const check::NamedCall* call = check::named_call(op);
  const bool failed = op.phase == OpPhase::failed;
  const bool is_final = call != nullptr && call->is_final;
  if (op.phase == OpPhase::ok || (failed && call == nullptr && op.asked)) {
    // No client tries during the pause before the final reads.
    const bool follows_pause = is_final && (!failing_ || failing_->last < invoked);
    if (follows_pause && failing_) close(since, failing_->last);
    close(follows_pause ? std::max(invoked, last_end_) : since, now);
  } else if (!(failed && call != nullptr && call->f == "cas") && (!is_final || failing_)) {
    // A failed cas may have found another value, and a final read may be retried at a follower.
    failing_ = Failing{since, now};
  }
  return now - invoked;
}

void Outages::crash(NodeId node, Time now) {
  const Time since = start(now);
  const size_t before = open_.size();
  for (auto op = open_.lower_bound({node, 0}); op != open_.end() && op->first.first == node;) {
    remove((op++)->first, now);
  }
  if (open_.size() == before) return;
  failing_ = Failing{since, now};
  if (open_.empty()) close(since, now);
}

void Outages::end(Time now) {
  if (!open_.empty()) close(start(now), now);
  if (failing_) close(failing_->since, failing_->last);
}

Time Outages::start(Time now) const {
  if (failing_) return failing_->since;
  return open_.empty() ? now : std::max(last_end_, *waiting_since_.begin());
}

Time Outages::remove(std::pair<NodeId, uint64_t> id, Time now) {
  const auto op = open_.extract(id);
  if (op.empty()) return now;
  waiting_since_.erase(waiting_since_.find(op.mapped()));
  return op.mapped();
}

void Outages::close(Time since, Time until) {
  failing_.reset();
  last_end_ = until;
  const Duration length = until - since;
  if (length > out_.longest_silence) {
    out_.longest_silence = length;
    out_.longest_outage_start = since;
  }
  if (length <= threshold_) return;
  out_.unavailable += length;
  ++out_.outages;
}

}  // namespace ordain::meter
