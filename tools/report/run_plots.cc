#include "tools/report/run_plots.h"

#include <algorithm>
#include <cmath>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"
#include "sim/run/measure.h"
#include "tools/report/metrics.h"

namespace ordain::report {
namespace {

constexpr size_t kMostPlottedPoints = 10'000;
constexpr size_t kMostPlottedFunctions = 18;  // further ones are pooled
constexpr int64_t kMostTicks = 10'000;
constexpr size_t kOutcomes = 3;
constexpr const char* kOutcomeNames[kOutcomes] = {"ok", "failed", "indeterminate"};
constexpr uint32_t kPlottedPercentiles[] = {50, 90, 99, 100};

// An operation that never completed is indeterminate.
size_t outcome_index(OpPhase outcome) {
  return outcome == OpPhase::ok ? 0 : outcome == OpPhase::failed ? 1 : 2;
}

// What the table and the plots show of some operations.
struct OperationTally {
  uint64_t outcomes[kOutcomes] = {};
  std::vector<int64_t> latencies;  // of those with a response
  uint64_t sent = 0, dropped = 0;  // messages
};

// Returns 1, 2 or 5 times a power of ten, and a multiple of `tick`.
int64_t interval_length(int64_t end, int64_t tick, int64_t most_intervals) {
  for (int64_t decade = tick;; decade *= 10) {
    for (const int64_t length : {decade, 2 * decade, 5 * decade}) {
      if (end / length <= most_intervals) return length;
    }
  }
}

}  // namespace

void RunPlots::take(const TraceEvent& event, const Names& names) {
  if (event.kind == EventKind::operation) return take_operation(event);
  if (event.kind == EventKind::send || event.kind == EventKind::drop) return count_message(event);
  faults_.take(event, names);
}

void RunPlots::take_operation(const TraceEvent& event) {
  const OpEvent& op = event.op;
  const std::pair<uint64_t, uint64_t> id{event.node.value, op.number};
  if (op.phase != OpPhase::invoke) {
    const auto open = open_.find(id);
    if (open == open_.end()) return;
    Operation& operation = operations_[open->second];
    operation.latency = std::max<int64_t>(event.time.ns - operation.invoked, 0);
    operation.outcome = op.phase;
    open_.erase(open);
    return;
  }
  const bool custom = op.function == Function::call && op.body;
  const std::string_view name = custom ? op.body.name() : shown_function(op);
  size_t function = 0;
  while (function < functions_.size() && functions_[function] != name) ++function;
  function = std::min(function, kMostPlottedFunctions);
  if (function == functions_.size()) {
    functions_.emplace_back(function == kMostPlottedFunctions ? "other" : name);
  }
  open_[id] = operations_.size();
  operations_.push_back({event.time.ns, 0, static_cast<uint8_t>(function)});
}

void RunPlots::count_message(const TraceEvent& event) {
  messages_.resize(2 * kMostTicks);
  for (; event.time.ns / tick_ >= kMostTicks; tick_ *= 10) {
    for (size_t i = 2; i < messages_.size(); ++i) {
      messages_[i / 20 * 2 + i % 2] += messages_[i];
      messages_[i] = 0;
    }
  }
  ++messages_[event.time.ns / tick_ * 2 + (event.kind == EventKind::drop ? 1 : 0)];
}

Cells RunPlots::table() const {
  std::vector<OperationTally> tallies(functions_.size() + 1);
  for (const Operation& operation : operations_) {
    const size_t outcome = outcome_index(operation.outcome);
    for (OperationTally* tally : {&tallies[operation.function], &tallies.back()}) {
      ++tally->outcomes[outcome];
      if (outcome < 2) tally->latencies.push_back(operation.latency);
    }
  }
  Cells out{{"operation", "ok", "failed", "indeterminate", "latency p50", "p90", "p99", "max"}};
  for (size_t i = 0; i < tallies.size(); ++i) {
    std::vector<std::string> row{i < functions_.size() ? functions_[i] : "all"};
    for (const uint64_t n : tallies[i].outcomes) row.push_back(std::to_string(n));
    const std::vector<int64_t>& latencies = tallies[i].latencies;
    for (const uint32_t percent : kPlottedPercentiles) {
      row.push_back(latencies.empty() ? "-"
                                      : approximate_duration({percentile(latencies, percent)}));
    }
    out.push_back(std::move(row));
  }
  return out;
}

// Returns the indexes of the operations to draw. Of too many, it keeps the slowest in each cell of
// a grid over the plot, so that outliers and rare outcomes stay visible.
std::vector<uint64_t> RunPlots::thinned(int64_t end) const {
  std::vector<uint64_t> kept;
  if (operations_.size() <= kMostPlottedPoints) {
    for (uint64_t i = 0; i < operations_.size(); ++i) kept.push_back(i);
    return kept;
  }
  const double top = std::log1p(static_cast<double>(operations_.back().latency)) + 1;
  for (size_t side = 512;; side = side * 3 / 4) {
    std::string taken(functions_.size() * kOutcomes * side * side, 0);
    kept.clear();
    for (uint64_t i = operations_.size(); i-- > 0 && kept.size() <= kMostPlottedPoints;) {
      const Operation& operation = operations_[i];
      const double x = static_cast<double>(operation.invoked) / static_cast<double>(end + 1);
      const double y = std::log1p(static_cast<double>(operation.latency)) / top;
      const size_t series = operation.function * kOutcomes + outcome_index(operation.outcome);
      const size_t column = std::min(static_cast<size_t>(x * static_cast<double>(side)), side - 1);
      char& cell = taken[(series * side + column) * side +
                         static_cast<size_t>(y * static_cast<double>(side))];
      if (cell == 0) kept.push_back(i);
      cell = 1;
    }
    if (kept.size() <= kMostPlottedPoints) return kept;
  }
}

// Writes each point as [invoked, latency, function, outcome].
void RunPlots::write_latencies(JsonWriter& out, int64_t end) const {
  out.field("operations", static_cast<uint64_t>(operations_.size()));
  out.field("functions", functions_);
  out.key("points");
  out.begin_array();
  for (const uint64_t i : thinned(end)) {
    out.begin_array();
    out.integer(operations_[i].invoked);
    out.integer(operations_[i].latency);
    out.integer(operations_[i].function);
    out.unsigned_integer(outcome_index(operations_[i].outcome));
    out.end_array();
  }
  out.end_array();
}

// A latency belongs to the interval of its invocation, and an outcome to that of its completion.
// The last interval also takes the remainder of the run.
void RunPlots::write_intervals(JsonWriter& out, int64_t end) const {
  const bool few = !operations_.empty() && operations_.size() < 500;
  const int64_t length = interval_length(end, tick_, few ? 50 : 100);
  const int64_t last = std::max<int64_t>(end / length, 1) - 1;
  std::vector<OperationTally> tallies(last + 1);
  const auto at = [&](int64_t time) { return &tallies[std::min(time / length, last)]; };
  for (const Operation& operation : operations_) {
    if (operation.outcome == OpPhase::invoke) continue;
    const size_t outcome = outcome_index(operation.outcome);
    ++at(operation.invoked + operation.latency)->outcomes[outcome];
    if (outcome < 2) at(operation.invoked)->latencies.push_back(operation.latency);
  }
  for (size_t i = 0; i < messages_.size(); ++i) {
    OperationTally* tally = at(static_cast<int64_t>(i / 2) * tick_);
    (i % 2 == 0 ? tally->sent : tally->dropped) += messages_[i];
  }
  out.key("intervals");
  out.begin_array();
  for (int64_t i = 0; i <= last; ++i) {
    const OperationTally& tally = tallies[i];
    out.begin_object();
    out.field("from", i * length);
    out.field("to", i == last ? end : (i + 1) * length);
    for (size_t k = 0; k < kOutcomes; ++k) out.field(kOutcomeNames[k], tally.outcomes[k]);
    out.field("sent", tally.sent);
    out.field("dropped", tally.dropped);
    for (const uint32_t percent : kPlottedPercentiles) {
      if (tally.latencies.empty()) break;
      out.field("p" + std::to_string(percent), percentile(tally.latencies, percent));
    }
    out.end_object();
  }
  out.end_array();
}

Plots RunPlots::finish(const RunResult& result) {
  const int64_t end = std::max<int64_t>(result.virtual_time.ns, 1);
  for (Operation& operation : operations_) {
    if (operation.outcome != OpPhase::invoke) continue;
    operation.latency = std::max<int64_t>(end - operation.invoked, 0);
  }
  std::sort(operations_.begin(), operations_.end(),
            [](const Operation& a, const Operation& b) { return a.latency < b.latency; });

  Plots page{.table = operations_.empty() ? Cells() : table()};
  JsonWriter out(page.data);
  out.begin_object();
  out.field("end", end);
  out.key("violations");
  out.begin_array();
  for (const Violation& violation : result.violations) {
    out.begin_object();
    out.field("time", violation.time);
    out.field("property", violation.property);
    out.end_object();
  }
  out.end_array();
  faults_.write(out, Time{end});
  write_latencies(out, end);
  write_intervals(out, end);
  out.end_object();

  const Metric cost =
      quotient("", "", result.messages.sent, result.operations.ok + result.operations.failed);
  page.caption =
      fmt::format("In {}: {}, {}{}.", approximate_duration({end}),
                  count(operations_.size(), "operation"), count(result.messages.sent, "message"),
                  cost.known ? ", " + cost.text() + " messages per operation" : "");
  return page;
}

}  // namespace ordain::report
