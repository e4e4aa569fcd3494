#include "sim/check/lin/explain.h"

#include <algorithm>
#include <deque>
#include <memory>

#include "sim/check/lin/collections.h"
#include "sim/check/lin/compile.h"
#include "sim/check/lin/prefix.h"
#include "sim/check/lin/reasons.h"
#include "sim/check/lin/register_zones.h"

namespace ordain::check::lin {
namespace {

// Returns the order that sorting gives, for the objects that have one.
std::optional<std::vector<uint32_t>> sorted_order(const History& history, const Object& object,
                                                  Model model) {
  if (is_plain_register(history, object, model)) {
    const RegisterOps ops = register_ops(history, object, history.initial);
    std::optional<ZonesResult> zones = check_zones(ops, Wanted::Linearization);
    if (!zones || !zones->linearizable) return std::nullopt;
    for (uint32_t& op : zones->linearization) op = ops.ops[op].source;
    return std::move(zones->linearization);
  }
  if (!history.initial.items().empty()) return std::nullopt;
  if (model == Model::Set) return order_growing_set(history, object);
  if (model == Model::Stack) return order_unique_stack(history, object);
  return model == Model::Queue ? order_unique_queue(history, object) : std::nullopt;
}

// An order of all operations of a history of one object, by index; empty when the search for one
// takes too much.
std::vector<uint32_t> order_of(const History& history, const Options& options) {
  Object object;
  for (uint32_t i = 0; i < history.operations.size(); ++i) object.operations.push_back(i);
  if (options.model == Model::Queue || object.operations.size() > kWorthSorting) {
    if (auto sorted = sorted_order(history, object, options.model)) return std::move(*sorted);
  }
  std::vector<uint32_t> order;
  const Problem problem =
      compile(history, object, options.model, history.initial, options.negative_balances);
  const SearchResult found = search(problem, modest(options.limits), Order::DepthFirst);
  if (found.verdict != Verdict::Linearizable) return order;
  for (const uint32_t op : linearize(problem, found.choices, kNever))
    order.push_back(problem.ops[op].source);
  return order;
}

void replay(Explanation& out, const History& history, const Spec& spec) {
  for (Placed& placed : out.placed) {
    const Operation& op = history.operations[placed.operation];
    if (const std::optional<Step> step = spec.apply(out.state, {op.f, op.key, op.argument}))
      out.state = step->state;
    placed.state = out.state;
  }
}

// Applies an operation to the elements of a queue, a stack, a log or a set.
void update(std::deque<Value>& elements, const Operation& op) {
  const Verb verb = verb_of(op.f);
  if (verb == Verb::Enqueue || verb == Verb::Push || verb == Verb::Append)
    elements.push_back(op.argument);
  if (verb == Verb::Dequeue && !elements.empty()) elements.pop_front();
  if (verb == Verb::Pop && !elements.empty()) elements.pop_back();
  if (verb != Verb::Add && verb != Verb::Remove) return;
  const auto place = std::lower_bound(elements.begin(), elements.end(), op.argument);
  const bool is_present = place != elements.end() && *place == op.argument;
  if (verb == Verb::Add && !is_present) elements.insert(place, op.argument);
  if (verb == Verb::Remove && is_present) elements.erase(place);
}

// Does the same as replay() without copying all the elements at every operation.
void replay_collection(Explanation& out, const History& history, Model model) {
  constexpr size_t kStatesKept = 1000, kElementsKept = 128;
  std::deque<Value> elements(out.state.items().begin(), out.state.items().end());
  const auto first = [&](size_t count) {
    std::vector<Value> some(elements.begin(), elements.begin() + static_cast<ptrdiff_t>(count));
    return model == Model::Set ? Value::set(std::move(some)) : Value::vector(std::move(some));
  };
  const Value omitted = Value::symbol("...");
  size_t left = out.placed.size();
  for (Placed& placed : out.placed) {
    update(elements, history.operations[placed.operation]);
    placed.state = --left < kStatesKept ? first(std::min(elements.size(), kElementsKept)) : omitted;
  }
  out.state = first(elements.size());
}

// Linearizes what comes before the failing response.
void fill(Explanation& out, const Alone& alone, const Spec& spec, const Options& options) {
  const History before = alone.history.prefix(out.events - 1);
  std::vector<bool> placed(before.operations.size(), false);
  out.initial = out.state = spec.initial();
  for (const uint32_t i : order_of(before, options)) {
    out.placed.push_back({i, Value()});
    placed[i] = true;
  }
  is_collection(options.model) ? replay_collection(out, before, options.model)
                               : replay(out, before, spec);
  for (Placed& one : out.placed) one.operation = alone.source[one.operation];
  for (uint32_t i = 0; i < before.operations.size(); ++i) {
    const bool open = before.operations[i].complete == Operation::kNever && !placed[i];
    if (open && alone.source[i] != out.failing) out.open.push_back(alone.source[i]);
  }
}

}  // namespace

std::vector<std::vector<uint32_t>> linearizations(const History& history, const Options& options) {
  std::vector<std::vector<uint32_t>> out;
  for (const Object& object : split(history, options.model)) {
    const Alone alone =
        isolate(history, object, initial_value(history, options, object.operations));
    std::vector<uint32_t>& order = out.emplace_back(order_of(alone.history, options));
    for (uint32_t& operation : order) operation = alone.source[operation];
  }
  return out;
}

Explanation explain(const History& history, const Options& options, const Report& report) {
  Explanation out;
  Alone alone;
  out.events = kNever;
  size_t next = 0;  // the report has the objects in the same order
  for (const Object& object : split(history, options.model)) {
    const ObjectReport& told = report.objects[next++];
    // A search's failing response is never later than the end of the shortest failing prefix.
    const bool later = told.failing_position != kNever && told.failing_position >= out.events;
    if (told.verdict != Verdict::NotLinearizable || later) continue;
    Alone candidate = isolate(history, object, initial_value(history, options, object.operations));
    const uint32_t events =
        shortest_failing_prefix(candidate.history, options, told.failing_position);
    if (events >= out.events) continue;
    out.events = events;
    out.key = object.key;
    alone = std::move(candidate);
  }
  for (const uint32_t i : alone.source)
    if (history.operations[i].complete + 1 == out.events) out.failing = i;
  const Value& initial = alone.history.initial;
  const std::unique_ptr<Spec> spec = make_spec(options.model, initial, options.negative_balances);
  fill(out, alone, *spec, options);
  out.proof = prove(history, options.model, initial, out.failing);
  out.words = reasons(history, *spec, out);
  return out;
}

}  // namespace ordain::check::lin
