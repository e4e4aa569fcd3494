#include "sim/check/lin/queue_monitor.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/base/assert.h"
#include "sim/check/model/model.h"

namespace ordain::check::lin {

bool QueueMonitor::invoke(OperationId id, const Call& call) {
  ++now_;
  if (verb_of(call.f) == Verb::Dequeue) {
    open_[id] = {now_, Value()};
    return true;
  }
  open_[id] = {now_, call.argument};
  return !call.argument.is_nil() && elements_.emplace(call.argument, Element{now_}).second;
}

QueueMonitor::Open QueueMonitor::close(OperationId id) {
  ++now_;
  auto entry = open_.extract(id);
  SIM_ASSERT(!entry.empty());
  return std::move(entry.mapped());
}

void QueueMonitor::complete(OperationId id, const Value& result) {
  const Open op = close(id);
  if (op.element.is_nil()) {
    result.is_nil() ? find_empty(op.invoked) : take(result, op.invoked);
    return forget();
  }
  const auto element = elements_.find(op.element);
  if (element->second.taken) {
    elements_.erase(element);
  } else {
    element->second.returned = now_;
    waiting_.push_back(now_);
  }
}

void QueueMonitor::fail(OperationId id) {
  const Open op = close(id);
  if (op.element.is_nil()) {
    account_for(op.invoked, kNotYet);
    return forget();
  }
  if (elements_.at(op.element).taken) objection_ = "a dequeue has returned its element";
  elements_.erase(op.element);
}

void QueueMonitor::indeterminate(OperationId id) {
  const Open op = close(id);
  if (!op.element.is_nil()) return;
  abandoned_.insert(std::upper_bound(abandoned_.begin(), abandoned_.end(), op.invoked), op.invoked);
  forget();
}

void QueueMonitor::take(const Value& value, uint64_t invoked) {
  const auto found = elements_.find(value);
  if (found == elements_.end() || found->second.taken) {
    objection_ = "that element was never enqueued, or was already dequeued";
    return;
  }
  found->second.taken = true;
  const Element element = found->second;
  if (element.returned != kNotYet) {
    elements_.erase(found);
    waiting_.erase(std::lower_bound(waiting_.begin(), waiting_.end(), element.returned));
    taken_.push_back({element.returned, invoked, now_});
  }
  account_for(invoked, element.returned);
  require({deadline(element.invoked, now_)}, "an older element is still in the queue");
}

// The queue can only become empty when a dequeue is invoked, so those moments are all that matter.
// A moment is ruled out by an element that was enqueued before it and taken after it.
void QueueMonitor::find_empty(uint64_t invoked) {
  account_for(invoked, kNotYet);
  // Each entry is the invocation of a dequeue, and when the enqueue of its element returned.
  std::vector<std::pair<uint64_t, uint64_t>> moments = {{invoked, kNotYet}};
  for (auto at = taken_.rbegin(); at != taken_.rend() && at->returned > invoked; ++at) {
    if (at->invoked > invoked) moments.emplace_back(at->invoked, at->enqueue_returned);
  }
  for (auto at = abandoned_.rbegin(); at != abandoned_.rend() && *at > invoked; ++at)
    moments.emplace_back(*at, kNotYet);
  for (const auto& [id, op] : open_) {
    if (op.element.is_nil() && op.invoked > invoked) moments.emplace_back(op.invoked, kNotYet);
  }
  std::sort(moments.begin(), moments.end(), std::greater<>());
  Obligation obligation;
  uint64_t occupied_since = kNotYet;
  for (const auto& [moment, enqueue_returned] : moments) {
    if (moment < occupied_since) obligation.push_back(deadline(moment, moment));
    occupied_since = std::min(occupied_since, enqueue_returned);
  }
  require(std::move(obligation), "the queue was not empty at any time during the call");
}

QueueMonitor::Deadline QueueMonitor::deadline(uint64_t enqueued_before,
                                              uint64_t dequeued_by) const {
  const auto up_to = [](const auto& times, uint64_t time) {
    return static_cast<uint64_t>(std::upper_bound(times.begin(), times.end(), time) -
                                 times.begin());
  };
  Deadline out{enqueued_before, dequeued_by, up_to(waiting_, enqueued_before),
               up_to(abandoned_, dequeued_by)};
  for (const auto& [id, op] : open_) {
    if (op.element.is_nil() && op.invoked <= dequeued_by) ++out.dequeues;
  }
  return out;
}

void QueueMonitor::require(Obligation obligation, std::string_view otherwise) {
  std::erase_if(obligation, [](const Deadline& d) { return d.elements > d.dequeues; });
  if (obligation.empty()) objection_ = otherwise;
  obligations_.push_back(std::move(obligation));
}

// Updates the deadlines for a dequeue that has ended; `enqueue_returned` is kNotYet if it took
// nothing that a deadline could cover.
void QueueMonitor::account_for(uint64_t invoked, uint64_t enqueue_returned) {
  for (Obligation& obligation : obligations_) {
    for (Deadline& d : obligation) {
      if (invoked > d.dequeued_by) continue;
      --d.dequeues;
      if (enqueue_returned < d.enqueued_before) --d.elements;
    }
    std::erase_if(obligation, [&](const Deadline& d) {
      const bool late = invoked > d.dequeued_by && enqueue_returned < d.enqueued_before;
      return late || d.elements > d.dequeues;
    });
    if (obligation.empty()) objection_ = "that contradicts the responses of other dequeues";
  }
}

// Drops the obligations that are met or that follow from their neighbour. Deadlines cover prefixes
// of waiting_, so one that covers more elements covers all those of the other.
void QueueMonitor::forget() {
  uint64_t oldest = kNotYet;
  for (const auto& [id, op] : open_) {
    if (op.element.is_nil()) oldest = std::min(oldest, op.invoked);
  }
  while (!taken_.empty() && taken_.front().returned < oldest) taken_.pop_front();
  // Before the oldest open dequeue, all times are as good as each other.
  const auto implies = [&](const Obligation& strong, const Obligation& weak) {
    return std::any_of(weak.begin(), weak.end(), [&](const Deadline& d) {
      return d.elements <= strong.back().elements &&
             strong.front().dequeued_by <= std::max(d.dequeued_by, oldest - 1);
    });
  };
  std::vector<Obligation> kept;
  for (Obligation& obligation : obligations_) {
    if (obligation.empty() || obligation.back().elements == 0) continue;
    if (!kept.empty() && implies(kept.back(), obligation)) continue;
    while (!kept.empty() && implies(obligation, kept.back())) kept.pop_back();
    kept.push_back(std::move(obligation));
  }
  obligations_ = std::move(kept);
}

void QueueMonitor::encode(Encoder& out) const {
  const auto words = [&](auto... word) { (out.word(word), ...); };
  words(now_, open_.size(), elements_.size(), taken_.size(), obligations_.size());
  for (const auto& [id, op] : open_) words(id, op.invoked);
  for (const auto& [value, element] : elements_) {
    value.encode(out);
    words(element.invoked, element.returned, element.taken);
  }
  ordain::encode(out, abandoned_);
  for (const Taken& taken : taken_) words(taken.enqueue_returned, taken.invoked, taken.returned);
  for (const Obligation& obligation : obligations_) {
    words(obligation.size());
    for (const Deadline& d : obligation) words(d.enqueued_before, d.dequeued_by);
  }
}

}  // namespace ordain::check::lin
