#include "tools/report/pages/protocol_summary.h"

namespace ordain::report {

ProtocolSummary::ProtocolSummary(const Registry& registry, const Scenario& scenario)
    : groups_(scenario.nodes) {
  if (const auto& make = registry.find(scenario.group().protocol)->summary) summary_ = make();
}

void ProtocolSummary::take(const TraceEvent& event) {
  if (!summary_ || !event.node.valid() || groups_.of(event.node) != 0) return;
  if (event.kind == EventKind::deliver && event.channel == 0)
    return summary_->on_delivery(event.payload);
  if (event.kind == EventKind::fact && event.channel == 0) {
    summary_->on_fact(fact_of(event, groups_));
  } else if (event.kind == EventKind::crash) {
    summary_->on_lifecycle(event.node, Lifecycle::crashed, event.time);
  } else if (event.kind == EventKind::start) {
    summary_->on_lifecycle(event.node, event.a > 0 ? Lifecycle::restarted : Lifecycle::started,
                           event.time);
  } else {
    return;
  }
  events_.try_emplace(event.time, event.number);
}

std::vector<SummaryLine> ProtocolSummary::lines() const {
  return summary_ ? summary_->lines() : std::vector<SummaryLine>();
}

std::vector<RoleSpan> ProtocolSummary::tasks(TracePoint end) const {
  const auto point = [&](Time time) {
    const auto found = events_.lower_bound(time);
    return found == events_.end() ? end : TracePoint{found->second, time};
  };
  std::vector<RoleSpan> out;
  for (const SummaryLine& line : lines()) {
    for (const SummaryBar& bar : line.bars) {
      out.push_back({bar.node, point(bar.from), bar.is_open ? end : point(bar.to),
                     bar.name.empty() ? bar.meaning : bar.name});
    }
  }
  return out;
}

}  // namespace ordain::report
