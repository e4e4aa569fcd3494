#include "tools/programs/run_figures.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/odd_values.h"
#include "sim/core/output.h"
#include "sim/fault/maintenance.h"
#include "sim/run/export/event_sentence.h"

namespace ordain::programs {

void RunFigures::write_json(JsonWriter& out) const {
  out.begin_object();
  for_each_field(operations, [&](std::string_view name, Share share) { out.field(name, share); });
  out.field("by_client", by_client);
  out.field("longest_outage_ns", outage.ns);
  out.field("outage_start_ns", outage_start.ns);
  out.field("partitions", partitions);
  out.field("effective_partitions", effective_partitions);
  out.field("restarts", restarts);
  out.field("data_losses", data_losses);
  out.field("pauses", pauses);
  out.field("clock_changes", clock_changes);
  out.field("stops", stops.ended);
  out.field("stops_in_time", stops.ok);
  out.field("version_changes", version_changes);
  out.field("admin_commands", admin_commands.ended);
  out.field("admin_commands_ok", admin_commands.ok);
  out.end_object();
}

void FigureCollector::take(const TraceEvent& event, const Names& names) {
  const EventKind kind = event.kind;
  if (kind == EventKind::operation) {
    take_operation(event, names);
  } else if (kind == EventKind::phase) {
    healed_ = event.a > 0;
  } else if (kind == EventKind::log) {
    out_.data_losses += event.payload.as<LogLine>().remark == Remark::data_loss ? 1 : 0;
    out_.has_faults = out_.has_faults || out_.data_losses > 0;
  } else if (is_notable(event) || kind == EventKind::drop || kind == EventKind::duplicate ||
             kind == EventKind::corrupt) {
    take_fault(event);
  }
}

void FigureCollector::take_maintenance(const TraceEvent& event) {
  if (event.kind == EventKind::crash && stopping_.erase(event.node) > 0) {
    ++out_.stops.ended;
    out_.stops.ok += event.note && event.note->is_exit ? 1 : 0;
  }
  if (event.kind != EventKind::maintenance) return;
  const MaintenanceStep step = event.payload.as<MaintenanceOrder>().step;
  if (step == MaintenanceStep::stop) stopping_.insert(event.node);
  if (step == MaintenanceStep::install) ++out_.version_changes;
  if (step == MaintenanceStep::succeed) ++out_.admin_commands.ok;
  if (step == MaintenanceStep::succeed || step == MaintenanceStep::fail)
    ++out_.admin_commands.ended;
}

void FigureCollector::take_fault(const TraceEvent& event) {
  take_maintenance(event);
  out_.restarts += event.kind == EventKind::start ? 1 : 0;
  // A crash without a note is the node's own failure.
  if (healed_ || (event.kind == EventKind::crash && event.detail == 0 && !event.note)) return;
  out_.has_faults = true;
  out_.pauses += event.kind == EventKind::pause ? 1 : 0;
  out_.clock_changes += event.kind == EventKind::clock ? 1 : 0;
  if (event.kind == EventKind::partition) {
    ++out_.partitions;
    idle_partitions_.insert(event.a);
  } else if (event.kind == EventKind::heal) {
    std::erase_if(idle_partitions_,
                  [&](uint64_t id) { return id == event.a || event.a == ~uint64_t{0}; });
  } else if (event.kind == EventKind::drop &&
             static_cast<DropCause>(event.detail) == DropCause::partition) {
    out_.effective_partitions += idle_partitions_.size();
    idle_partitions_.clear();
  }
}

void FigureCollector::take_operation(const TraceEvent& event, const Names& names) {
  const check::NamedCall& call = *check::named_call(event.op);
  const std::pair id(event.node, uint64_t{event.op.number});
  if (event.op.phase == OpPhase::invoke) {
    has_elements_ = has_elements_ || call.f == "add" || call.f == "broadcast";
    invoked_[id] = event.time;
    return;
  }
  const Time began = std::max(invoked_[id], last_success_);
  invoked_.erase(id);
  const bool ok = event.op.phase == OpPhase::ok;
  for (Phases* phases : {&out_.operations, &out_.by_client[names.node(event.node)]}) {
    Share& share = healed_           ? phases->after_healing
                   : out_.has_faults ? phases->during_faults
                                     : phases->before_faults;
    ++share.ended;
    share.ok += ok ? 1 : 0;
  }
  if (ok && call.is_final && has_elements_) {
    const std::optional<check::Value> element = check::verdict::repeated_element(call.value);
    if (element) out_.repeated_element = shortened(element->edn(), 60);
  }
  // A cas that finds another value is no outage, and neither is the pause before the final reads.
  if (call.f == "cas" && event.op.phase == OpPhase::failed) return;
  // Nor are the retries at a follower, after the other clients have finished.
  if (call.is_final && !ok && !failing_since_) return;
  const Time since = ok && call.is_final ? began : std::min(began, failing_since_.value_or(began));
  if (event.time - since > out_.outage) {
    out_.outage = event.time - since;
    out_.outage_start = since;
  }
  failing_since_ = ok ? std::nullopt : std::optional(since);
  if (ok) last_success_ = event.time;
}

}  // namespace ordain::programs
