#include "sim/check/lin/collections.h"

#include <algorithm>
#include <functional>
#include <map>
#include <queue>
#include <set>
#include <tuple>

#include "sim/check/lin/value_ids.h"

namespace ordain::check::lin {
namespace {

struct Interval {
  uint32_t call = 0;
  uint32_t ret = kNever;
  uint32_t source = kNever;  // index into History::operations; kNever: there is no operation
};

// An element of a queue or a stack: when it was put and taken. Never taken: take.call == kNever.
struct Element {
  Interval put{kNever, kNever};
  Interval take{kNever, kNever};
};

struct QueueOps {
  std::vector<Element> elements;
  std::vector<Interval> empties;
  std::vector<Interval> indeterminate;  // takes, in order of invocation
  bool twice = false;                   // an element taken twice
};

// Gives the elements that are certainly in the queue to the indeterminate dequeues. No other choice
// takes any element earlier.
void assign_indeterminate(std::vector<Element>& elements, const std::vector<Interval>& dequeues) {
  std::vector<Element*> left;
  for (Element& e : elements)
    if (e.put.ret != kNever && e.take.call == kNever) left.push_back(&e);
  std::sort(left.begin(), left.end(),
            [](const Element* a, const Element* b) { return a->put.ret < b->put.ret; });
  for (size_t i = 0; i < left.size() && i < dequeues.size(); ++i) left[i]->take = dequeues[i];
}

// nullopt when an element is put twice, or the result of a completed take is not recorded.
std::optional<QueueOps> element_ops(const History& history, const Object& object, Verb put,
                                    Verb take) {
  QueueOps out;
  ValueIds ids;
  const auto element = [&](const Value& value) -> Element& {
    const uint32_t id = ids.intern(value);
    if (id == out.elements.size()) out.elements.emplace_back();
    return out.elements[id];
  };
  for (const uint32_t i : object.operations) {
    const Operation& op = history.operations[i];
    const Verb verb = verb_of(op.f);
    if (verb == put) {
      Element& e = element(op.argument);
      if (e.put.call != kNever || op.argument.is_nil()) return std::nullopt;
      e.put = {op.invoke, op.complete, i};
    } else if (verb == take && op.outcome == Outcome::Indeterminate) {
      out.indeterminate.push_back({op.invoke, kNever, i});
    } else if (verb != take || op.outcome != Outcome::Ok || op.result_unknown) {
      return std::nullopt;
    } else if (op.result.is_nil()) {
      out.empties.push_back({op.invoke, op.complete, i});
    } else {
      Element& e = element(op.result);
      out.twice |= e.take.call != kNever;
      e.take = {op.invoke, op.complete, i};
    }
  }
  // An indeterminate enqueue whose element no dequeue returned need not have happened.
  std::erase_if(out.elements,
                [](const Element& e) { return e.put.ret == kNever && e.take.call == kNever; });
  return out;
}

std::optional<QueueOps> queue_ops(const History& history, const Object& object) {
  std::optional<QueueOps> ops = element_ops(history, object, Verb::Enqueue, Verb::Dequeue);
  if (ops) assign_indeterminate(ops->elements, ops->indeterminate);
  return ops;
}

// No a, b: a put before b was begun, and b taken before taking a was begun.
bool first_in_first_out(const std::vector<Element>& elements) {
  std::vector<const Element*> by_return, by_call;
  for (const Element& e : elements) {
    if (e.put.ret != kNever) by_return.push_back(&e);
    by_call.push_back(&e);
  }
  std::sort(by_return.begin(), by_return.end(),
            [](const Element* a, const Element* b) { return a->put.ret < b->put.ret; });
  std::sort(by_call.begin(), by_call.end(),
            [](const Element* a, const Element* b) { return a->put.call < b->put.call; });
  uint32_t latest_take = 0;
  bool any = false;
  size_t next = 0;
  for (const Element* b : by_call) {
    for (; next < by_return.size() && by_return[next]->put.ret < b->put.call; ++next) {
      latest_take = std::max(latest_take, by_return[next]->take.call);
      any = true;
    }
    if (any && b->take.ret < latest_take) return false;
  }
  return true;
}

// Narrows every empty answer to the first moment that no element certainly covers. Returns false if
// one has no such moment.
bool place_empties(QueueOps& ops) {
  std::vector<Interval> full;  // from the end of the put to the begin of the take
  for (const Element& e : ops.elements)
    if (e.put.ret != kNever && e.put.ret < e.take.call) full.push_back({e.put.ret, e.take.call});
  std::sort(full.begin(), full.end(),
            [](const Interval& a, const Interval& b) { return a.call < b.call; });
  std::vector<Interval> merged;
  for (const Interval& i : full) {
    if (!merged.empty() && i.call < merged.back().ret) {
      merged.back().ret = std::max(merged.back().ret, i.ret);
    } else {
      merged.push_back(i);
    }
  }
  for (Interval& empty : ops.empties) {
    auto around =
        std::lower_bound(merged.begin(), merged.end(), empty.call,
                         [](const Interval& i, uint32_t position) { return i.call < position; });
    if (around != merged.begin()) empty.call = std::max(empty.call, (--around)->ret);
    if (empty.ret < empty.call) return false;
    empty.ret = empty.call;
  }
  return true;
}

bool takes_what_was_put(const QueueOps& ops) {
  const auto too_early = [](const Element& e) {
    return e.put.call == kNever || e.take.ret < e.put.call;
  };
  return !ops.twice && std::none_of(ops.elements.begin(), ops.elements.end(), too_early);
}

bool is_linearizable(QueueOps& ops) {
  return takes_what_was_put(ops) && first_in_first_out(ops.elements) && place_empties(ops);
}

// Returns the elements in an order in which they can pass through the queue. The next one is always
// one whose enqueue no remaining operation has to precede, and of those the first to be taken.
std::vector<Element> in_queue_order(std::vector<Element> elements) {
  std::sort(elements.begin(), elements.end(),
            [](const Element& a, const Element& b) { return a.put.call < b.put.call; });
  const auto put_by = [](const Element& e) { return std::min(e.put.ret, e.take.ret); };
  std::multiset<uint32_t> deadlines;
  for (const Element& e : elements) deadlines.insert(put_by(e));
  using Entry = std::pair<uint32_t, size_t>;
  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> ready;
  std::vector<Element> out;
  for (size_t next = 0; !deadlines.empty(); ready.pop()) {
    for (; next < elements.size() && elements[next].put.call <= *deadlines.begin(); ++next)
      ready.emplace(elements[next].take.call, next);
    out.push_back(elements[ready.top().second]);
    deadlines.erase(deadlines.find(put_by(out.back())));
  }
  return out;
}

}  // namespace

std::optional<bool> check_unique_queue(const History& history, const Object& object) {
  std::optional<QueueOps> ops = queue_ops(history, object);
  if (!ops) return std::nullopt;
  return is_linearizable(*ops);
}

// An empty answer is ordered like an element that is put and taken at its moment. Every operation
// then takes effect as early as that order allows.
std::optional<std::vector<uint32_t>> order_unique_queue(const History& history,
                                                        const Object& object) {
  std::optional<QueueOps> ops = queue_ops(history, object);
  if (!ops || !is_linearizable(*ops)) return std::nullopt;
  for (const Interval& empty : ops->empties)
    ops->elements.push_back({{empty.call, empty.ret}, empty});
  std::vector<Element> elements = in_queue_order(std::move(ops->elements));
  // Indeterminate dequeues after the last completed one are not needed.
  for (auto e = elements.rbegin(); e != elements.rend() && e->take.ret == kNever; ++e)
    e->take.source = kNever;
  std::vector<std::pair<uint32_t, uint32_t>> points;  // a position and an operation
  uint32_t put = 0, take = 0;
  for (const Element& e : elements) {
    put = std::max(put, e.put.call);
    take = std::max({take, put, e.take.call});
    if (e.put.source != kNever) points.emplace_back(put, e.put.source);
    if (e.take.source != kNever) points.emplace_back(take, e.take.source);
  }
  std::stable_sort(points.begin(), points.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  std::vector<uint32_t> order;
  order.reserve(points.size());
  for (const auto& [position, operation] : points) order.push_back(operation);
  return order;
}

namespace {

// A position, a rank among the operations that take effect there, and one of them.
using Point = std::tuple<uint32_t, int64_t, uint32_t>;

// Returns the points of the operations, or nullopt if the elements cannot be nested.
std::optional<std::vector<Point>> nest(QueueOps ops) {
  if (!takes_what_was_put(ops) || !place_empties(ops)) return std::nullopt;
  std::vector<Point> points;
  for (const Interval& empty : ops.empties) points.emplace_back(empty.call, kNever, empty.source);
  std::vector<Element> all;
  for (const Element& e : ops.elements) {
    if (e.put.ret < e.take.call) {
      all.push_back(e);
    } else {  // it can come and go at one moment
      points.emplace_back(std::max(e.put.call, e.take.call), 0, e.put.source);
      points.emplace_back(std::max(e.put.call, e.take.call), 1, e.take.source);
    }
  }
  std::sort(all.begin(), all.end(),
            [](const Element& a, const Element& b) { return a.put.ret < b.put.ret; });
  int64_t rank = 0;
  for (std::vector ranges{std::pair(all.begin(), all.end())}; !ranges.empty();) {
    const auto [first, last] = ranges.back();
    ranges.pop_back();
    if (first == last) continue;
    const uint32_t begin = first->put.ret;
    uint32_t end = first->take.call;
    auto next = first;
    for (; next != last && next->put.ret < end; ++next) end = std::max(end, next->take.call);
    const auto bottom = std::find_if(
        first, next, [&](const Element& e) { return e.put.call < begin && e.take.ret >= end; });
    if (bottom == next) return std::nullopt;
    points.emplace_back(begin, ++rank, bottom->put.source);
    if (end != kNever) points.emplace_back(end, -rank, bottom->take.source);
    std::rotate(first, bottom, bottom + 1);
    ranges.emplace_back(next, last);
    ranges.emplace_back(first + 1, next);
  }
  return points;
}

// Returns the elements that no completed pop returns, by the position before which each must have
// left: the response of a pop that finds what certainly lies below it, or nothing.
std::vector<std::pair<uint32_t, Element*>> unreturned_by_deadline(QueueOps& ops) {
  std::multimap<uint32_t, Element*> events;
  for (Element& e : ops.elements)
    events.emplace(e.take.call == kNever ? e.put.call : e.put.ret, &e);
  std::map<uint32_t, uint32_t> pops;  // of what lies below: invocations and responses
  for (const Interval& empty : ops.empties) pops.emplace(empty.call, empty.ret);
  std::vector<std::pair<uint32_t, Element*>> out;
  for (const auto& [position, e] : events) {
    if (e->take.call != kNever) {
      pops.emplace(e->take.call, e->take.ret);
      continue;
    }
    uint32_t deadline = kNever;
    for (auto pop = pops.upper_bound(e->put.ret); pop != pops.end() && pop->first < deadline; ++pop)
      deadline = std::min(deadline, pop->second);
    out.emplace_back(deadline, e);
  }
  std::reverse(out.begin(), out.end());  // of equals, the topmost first
  std::stable_sort(out.begin(), out.end(),
                   [](const auto& a, const auto& b) { return a.first < b.first; });
  return out;
}

struct StackVerdict {
  std::optional<bool> linearizable{};
  std::vector<Point> points{};
};

StackVerdict judge_stack(const History& history, const Object& object) {
  std::optional<QueueOps> ops = element_ops(history, object, Verb::Push, Verb::Pop);
  if (!ops) return {};
  const std::vector<Interval>& pops = ops->indeterminate;
  const auto unreturned = unreturned_by_deadline(*ops);
  for (size_t i = 0; i < unreturned.size(); ++i) {
    const auto [deadline, element] = unreturned[i];
    if (i < pops.size()) element->take = pops[i];
    if (element->take.call > deadline) return {false};
  }
  if (std::optional<std::vector<Point>> points = nest(*ops)) return {true, std::move(*points)};
  if (pops.empty()) return {false};
  // No choice is better than the earliest pop for every element.
  for (const auto& [deadline, element] : unreturned) element->take = pops.front();
  return nest(*ops) ? StackVerdict{} : StackVerdict{false};
}

}  // namespace

std::optional<bool> check_unique_stack(const History& history, const Object& object) {
  return judge_stack(history, object).linearizable;
}

std::optional<std::vector<uint32_t>> order_unique_stack(const History& history,
                                                        const Object& object) {
  StackVerdict verdict = judge_stack(history, object);
  if (verdict.linearizable != true) return std::nullopt;
  std::sort(verdict.points.begin(), verdict.points.end());
  std::vector<uint32_t> order;
  order.reserve(verdict.points.size());
  for (const auto& [position, rank, operation] : verdict.points) order.push_back(operation);
  // Indeterminate pops after the last completed one are not needed.
  const auto is_completed_pop = [&](uint32_t i) {
    const Operation& op = history.operations[i];
    return op.outcome == Outcome::Ok && verb_of(op.f) == Verb::Pop;
  };
  const auto tail = std::find_if(order.rbegin(), order.rend(), is_completed_pop).base();
  const auto is_open = [&](uint32_t i) { return history.operations[i].outcome != Outcome::Ok; };
  order.erase(std::remove_if(tail, order.end(), is_open), order.end());
  return order;
}

namespace {

struct SetRead {
  Interval when;
  std::vector<uint32_t> elements;  // sorted
};

struct SetOps {
  std::vector<Interval> adds;  // by element
  std::vector<SetRead> reads;
  bool unknown_element = false;
};

std::optional<SetOps> set_ops(const History& history, const Object& object) {
  SetOps out;
  ValueIds ids;
  for (const uint32_t i : object.operations) {
    const Operation& op = history.operations[i];
    if (verb_of(op.f) == Verb::Read) continue;
    const bool plain = op.result.kind() != Value::Kind::Bool || op.outcome != Outcome::Ok;
    if (verb_of(op.f) != Verb::Add || !plain) return std::nullopt;
    if (ids.intern(op.argument) != out.adds.size()) return std::nullopt;
    out.adds.push_back({op.invoke, op.complete, i});
  }
  for (const uint32_t i : object.operations) {
    const Operation& op = history.operations[i];
    if (verb_of(op.f) != Verb::Read || op.outcome != Outcome::Ok || op.result_unknown) continue;
    SetRead read{{op.invoke, op.complete, i}, {}};
    for (const Value& item : op.result.items()) {
      const uint32_t id = ids.find(item, kNever);
      out.unknown_element |= id == kNever;
      read.elements.push_back(id);
    }
    std::sort(read.elements.begin(), read.elements.end());
    read.elements.erase(std::unique(read.elements.begin(), read.elements.end()),
                        read.elements.end());
    out.reads.push_back(std::move(read));
  }
  return out;
}

}  // namespace

std::optional<bool> check_growing_set(const History& history, const Object& object) {
  std::optional<SetOps> ops = set_ops(history, object);
  if (!ops) return std::nullopt;
  if (ops->unknown_element) return false;
  std::sort(ops->reads.begin(), ops->reads.end(), [](const SetRead& a, const SetRead& b) {
    return a.elements.size() < b.elements.size();
  });
  // Reads of the same set share a stage; between two stages lie the adds of what is new.
  std::vector<bool> present(ops->adds.size(), false);
  uint32_t latest_call = 0;
  bool any = false;
  const auto fits = [&](const Interval& i) { return !any || i.ret > latest_call; };
  const std::vector<uint32_t> none;
  const std::vector<uint32_t>* before = &none;
  for (size_t r = 0; r < ops->reads.size();) {
    const std::vector<uint32_t>& now = ops->reads[r].elements;
    if (!std::includes(now.begin(), now.end(), before->begin(), before->end())) return false;
    uint32_t stage_call = latest_call;
    for (const uint32_t e : now) {
      if (present[e]) continue;
      present[e] = true;
      if (!fits(ops->adds[e])) return false;
      stage_call = std::max(stage_call, ops->adds[e].call);
      any = true;
    }
    latest_call = stage_call;
    for (; r < ops->reads.size() && ops->reads[r].elements.size() == now.size(); ++r) {
      if (ops->reads[r].elements != now || !fits(ops->reads[r].when)) return false;
      stage_call = std::max(stage_call, ops->reads[r].when.call);
    }
    any = true;
    latest_call = stage_call;
    before = &now;
  }
  for (uint32_t e = 0; e < ops->adds.size(); ++e)
    if (!present[e] && !fits(ops->adds[e])) return false;
  return true;
}

// The reads of one set share a stage, which follows that of the adds which they are the first to
// show. Within a stage, any order that keeps real time will do.
std::optional<std::vector<uint32_t>> order_growing_set(const History& history,
                                                       const Object& object) {
  const std::optional<SetOps> ops = set_ops(history, object);
  if (!ops || check_growing_set(history, object) != true) return std::nullopt;
  std::vector<size_t> stage_of_add(ops->adds.size(), kNever);
  std::vector<std::pair<size_t, uint32_t>> staged;  // a stage and an operation
  for (const SetRead& read : ops->reads) {
    const size_t stage = 2 * read.elements.size();
    staged.emplace_back(stage + 1, read.when.source);
    for (const uint32_t e : read.elements) stage_of_add[e] = std::min(stage_of_add[e], stage);
  }
  for (size_t e = 0; e < ops->adds.size(); ++e) {
    if (stage_of_add[e] != kNever || ops->adds[e].ret != kNever)
      staged.emplace_back(stage_of_add[e], ops->adds[e].source);
  }
  std::sort(staged.begin(), staged.end());
  std::vector<uint32_t> order;
  order.reserve(staged.size());
  for (const auto& [stage, operation] : staged) order.push_back(operation);
  return order;
}

}  // namespace ordain::check::lin
