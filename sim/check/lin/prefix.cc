#include "sim/check/lin/prefix.h"

#include <algorithm>

#include "sim/check/lin/collections.h"
#include "sim/check/lin/queue_monitor.h"

namespace ordain::check::lin {

Alone isolate(const History& history, const Object& object, const Value& initial) {
  Alone out;
  out.history.source = history.source;
  out.history.events = history.events;
  out.history.initial = initial;
  if (!object.operations.empty())
    out.history.initials.emplace(history.operations[object.operations.front()].key, initial);
  out.history.names = history.names;
  out.source = object.operations;
  for (const uint32_t i : object.operations)
    out.history.operations.push_back(history.operations[i]);
  return out;
}

Limits modest(const Limits& limits) {
  return {std::min<uint64_t>(limits.max_steps, 20'000'000),
          std::min<uint64_t>(limits.max_bytes, 250'000'000)};
}

namespace {

// Returns the first response that a monitor objects to; requires a queue of distinct elements.
uint32_t failing_queue_response(const History& history) {
  std::vector<std::pair<uint32_t, uint32_t>> events;  // a position and an operation
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    events.emplace_back(op.invoke, i);
    if (op.complete != Operation::kNever) events.emplace_back(op.complete, i);
  }
  std::sort(events.begin(), events.end());
  QueueMonitor monitor;
  for (const auto& [position, i] : events) {
    const Operation& op = history.operations[i];
    if (position == op.invoke) {
      monitor.invoke(i, {op.f, op.key, op.argument});
      if (op.complete == Operation::kNever) monitor.indeterminate(i);
    } else {
      monitor.complete(i, op.result);
    }
    if (!monitor.objection().empty()) return position;
  }
  return 0;
}

// Returns a response that is no later than the failing one, of an object that was refuted without a
// search. Its prefixes need none either, so bisecting them is cheap.
uint32_t failing_response(const History& history, Model model) {
  Object object;
  for (uint32_t i = 0; i < history.operations.size(); ++i) object.operations.push_back(i);
  const bool has_monitor = model == Model::Queue && history.initial.items().empty() &&
                           check_unique_queue(history, object).has_value();
  return has_monitor ? failing_queue_response(history) : 0;
}

}  // namespace

uint32_t shortest_failing_prefix(const History& history, const Options& options, uint32_t at) {
  Options sorting = options;
  sorting.sort_always |= at == kNever;
  if (at == kNever) at = failing_response(history, options.model);
  std::vector<uint32_t> ends;
  for (const Operation& op : history.operations)
    if (op.complete != Operation::kNever && op.complete >= at) ends.push_back(op.complete + 1);
  std::sort(ends.begin(), ends.end());
  const auto fails = [&](uint32_t end) {
    return verdict_of(history.prefix(end), sorting) == Verdict::NotLinearizable;
  };
  size_t low = 0, high = 0;  // ends before low do not fail; high will be one that does
  for (size_t step = 1; high + 1 < ends.size() && !fails(ends[high]); step *= 2) {
    low = high + 1;
    high = std::min(high + step, ends.size() - 1);
  }
  while (low < high) {
    const size_t middle = (low + high) / 2;
    if (fails(ends[middle])) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return ends[high];
}

}  // namespace ordain::check::lin
