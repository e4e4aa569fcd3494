#include "tools/cli/summaries.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/core/trace_selector.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

using ordain::detail::BundledSummary;

std::string line_text(const SummaryLine& line, const GroupNames& names, const Palette& palette) {
  const std::string text = names.sentence(line.text);
  if (!line.drawn) return labelled(palette, line.label, text);
  std::string out;
  for (size_t at = 0; at <= text.size();) {
    const size_t end = std::min(text.find('\n', at), text.size());
    std::string label = at == 0 ? line.label : "";
    label.resize(kLabel, ' ');
    out += palette.paint(Colour::dim, label) + text.substr(at, end - at) + "\n";
    at = end + 1;
  }
  return out;
}

const char* failure_phrase(const OpEvent& op, const Groups& groups) {
  if (!op.asked) return "never sent";
  if (groups.subject() != TestSubject::protocol) return "failed";  // also a read that timed out
  if (op.function == Function::cas) return "failed a cas comparison";
  return op.function == Function::txn ? "aborted" : "rejected";
}

}  // namespace

Summaries::Summaries(const Scenario& scenario) {
  for (const ScenarioGroup& group : scenario.groups) {
    const auto& summary = builtin_registry().find(group.protocol)->summary;
    by_group_.push_back(summary ? summary() : nullptr);
  }
}

uint32_t Summaries::frequent_kinds() const {
  uint32_t out = 0;
  for (const std::unique_ptr<Summary>& summary : by_group_) {
    if (summary == nullptr) continue;
    const auto* known = dynamic_cast<const BundledSummary*>(summary.get());
    if (known == nullptr) out |= kind_bits(EventKind::deliver);
    if (known == nullptr || known->reads_facts()) out |= kind_bits(EventKind::fact);
  }
  return out;
}

const BundledSummary* Summaries::bundled() const {
  return by_group_.size() > 1 ? nullptr : dynamic_cast<const BundledSummary*>(by_group_[0].get());
}

void Summaries::take(const TraceEvent& event, const Groups& groups) {
  if (event.kind == EventKind::fact) {
    if (Summary* summary = by_group_[event.channel].get()) summary->on_fact(fact_of(event, groups));
  } else if (event.kind == EventKind::deliver) {
    if (Summary* summary = by_group_[event.channel].get()) summary->on_delivery(event.payload);
  } else if (event.kind == EventKind::operation) {
    Summary* summary = by_group_[groups.of(event.node)].get();
    if (summary != nullptr && summary->count_operation(event.op)) return;
    if (event.op.phase == OpPhase::invoke) ++invoked_;
    if (event.op.phase == OpPhase::ok) ++ok_;
    if (event.op.phase == OpPhase::failed) ++failures_[failure_phrase(event.op, groups)];
  } else if (event.kind == EventKind::crash || event.kind == EventKind::start) {
    const Lifecycle change = event.kind == EventKind::crash ? Lifecycle::crashed
                             : event.a > 0                  ? Lifecycle::restarted
                                                            : Lifecycle::started;
    const uint16_t group = groups.of(event.node);
    if (Summary* summary = by_group_[group].get())
      summary->on_lifecycle(groups[group].inside(event.node), change, event.time);
  }
}

std::string Summaries::text(const Names& names, const Palette& palette, Rows rows) const {
  std::string out;
  for (size_t group = 0; group < by_group_.size(); ++group) {
    if (by_group_[group] == nullptr) continue;
    for (const SummaryLine& line : by_group_[group]->lines()) {
      if (line.text.empty() || (rows != Rows::all && !line.bars.empty())) continue;
      if (rows == Rows::first && (line.drawn || !out.empty())) continue;
      out += line_text(line, names.inside(static_cast<uint16_t>(group)), palette);
    }
  }
  return out.empty() ? out : "\n" + out;
}

Blocks Summaries::clients_row() const {
  if (invoked_ == 0) return {};
  std::string text = count(invoked_, "operation") + ": " + std::to_string(ok_) + " succeeded";
  uint64_t completed = ok_;
  for (const auto& [phrase, times] : failures_) {
    text.append(", ").append(std::to_string(times)).append(" ").append(phrase);
    completed += times;
  }
  if (invoked_ > completed)
    text += ", " + std::to_string(invoked_ - completed) + " with unknown outcome";
  return list_row("clients", text);
}

std::vector<SummaryBar> Summaries::tasks(const Groups& groups) const {
  std::vector<SummaryBar> out;
  for (uint16_t group = 0; group < groups.size(); ++group) {
    if (by_group_[group] == nullptr) continue;
    for (const SummaryLine& line : by_group_[group]->lines()) {
      for (const SummaryBar& bar : line.bars)
        out.emplace_back(bar).node = groups[group].outside(bar.node);
    }
  }
  return out;
}

}  // namespace ordain::cli
