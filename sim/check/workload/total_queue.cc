// Jepsen's total-queue: what goes in comes out, in any order and at least once.
#include <map>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

struct QueueElement {
  uint32_t attempts = 0;
  uint32_t first_invoked = 0;  // position of its first enqueue
  uint32_t due = 0;            // copies that were in the queue before the last drain began
  uint32_t taken = 0;
  std::optional<uint32_t> enqueued_by{};
};

class QueueLedger {
 public:
  explicit QueueLedger(ObjectCheck& check) : check_(check) {}

  void run() {
    for (const uint32_t i : check_.operations())
      if (verb_of(check_.op(i).f) == Verb::Drain && has_response(i)) drain_ = i;
    for (const Value& value : check_.initial().items()) {
      ++elements_[value].attempts;
      ++elements_[value].due;
    }
    for (const uint32_t i : check_.operations())
      if (verb_of(check_.op(i).f) == Verb::Enqueue) put(i);
    for (const uint32_t i : check_.operations())
      if (verb_of(check_.op(i).f) != Verb::Enqueue) take(i);
    report();
  }

 private:
  bool has_response(uint32_t i) const {
    return check_.op(i).outcome == Outcome::Ok && !check_.op(i).result_unknown;
  }

  void put(uint32_t i) {
    const Operation& op = check_.op(i);
    QueueElement& element = elements_[op.argument];
    if (element.attempts++ == 0) element.first_invoked = op.invoke;
    if (op.outcome != Outcome::Ok) return;
    if (drain_ && op.complete > check_.op(*drain_).invoke) {
      late_.push_back(i);
      return;
    }
    ++element.due;
    element.enqueued_by = i;
  }

  void take(uint32_t i) {
    const Operation& op = check_.op(i);
    const bool drains = verb_of(op.f) == Verb::Drain;
    if (!has_response(i)) {
      ++(drains ? unknown_drains_ : unknown_dequeues_);
      if (drains && op.outcome == Outcome::Indeterminate) take_listed(op.argument);
      return;
    }
    check_.count_observation();
    if (op.result.is_nil()) return;
    if (drains && !op.result.is_sequence())
      check_.refuse(i, "a drain must return a list of elements");
    for (const Value& value : drains ? op.result.items() : std::vector<Value>{op.result}) {
      const auto found = elements_.find(value);
      if (found != elements_.end() && found->second.first_invoked < op.complete) {
        ++found->second.taken;
      } else {
        check_.violation(
            "unexpected", {i},
            check_.describe(i) + " returns " + value.edn() + ", which had not been enqueued");
      }
    }
  }

  // The value of an indeterminate drain may also describe an error, so it is never a violation.
  void take_listed(const Value& list) {
    if (!list.is_sequence()) return;
    for (const Value& value : list.items()) {
      const auto found = elements_.find(value);
      if (found == elements_.end()) continue;
      ++found->second.taken;
      check_.count_observation();
    }
  }

  void report() {
    uint64_t missing = 0, repeated = 0, left = 0;
    for (const auto& [value, element] : elements_) {
      if (element.due > element.taken) missing += element.due - element.taken;
      if (element.taken > element.attempts) ++repeated;
    }
    for (const uint32_t i : late_) left += elements_[check_.op(i).argument].taken == 0 ? 1 : 0;
    if (repeated != 0)
      check_.note(
          "elements dequeued more often than they were enqueued, which total-queue allows: " +
          std::to_string(repeated));
    if (missing == 0 && left == 0) return;
    const std::string count =
        std::to_string(missing + left) + " of the acknowledged elements were never dequeued, but ";
    if (drain_ && missing == 0)
      return check_.undecided(count +
                              "they may still be in the queue: the last :drain must begin after "
                              "the last enqueue has ended");
    if (!drain_)
      return check_.undecided(count +
                              "they may still be in the queue: end the history with a :drain");
    if (unknown_drains_ != 0 || missing <= unknown_dequeues_)
      return check_.undecided(count + "a dequeue or drain without a response may have taken them");
    for (const auto& [value, element] : elements_) {
      if (element.due <= element.taken) continue;
      std::vector<uint32_t> operations = {*drain_};
      if (element.enqueued_by) operations.insert(operations.begin(), *element.enqueued_by);
      check_.violation("lost", std::move(operations),
                       value.edn() + " was in the queue before " + check_.describe(*drain_) +
                           " and was never dequeued");
    }
    if (unknown_dequeues_ != 0)
      check_.note("dequeues without a response may have taken " +
                  std::to_string(unknown_dequeues_) + " of the " + std::to_string(missing) +
                  " lost elements");
  }

  ObjectCheck& check_;
  std::optional<uint32_t> drain_;  // the successful one that began last
  std::map<Value, QueueElement> elements_;
  std::vector<uint32_t> late_;  // enqueues that were acknowledged after that drain began
  uint64_t unknown_dequeues_ = 0;
  uint64_t unknown_drains_ = 0;
};

}  // namespace

void check_total_queue(ObjectCheck& check) {
  check.expect_verbs({Verb::Enqueue, Verb::Dequeue, Verb::Drain});
  QueueLedger(check).run();
}

}  // namespace ordain::check::workload
