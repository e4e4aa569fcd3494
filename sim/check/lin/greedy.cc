#include "sim/check/lin/greedy.h"

#include <algorithm>
#include <compare>
#include <map>
#include <set>
#include <utility>

namespace ordain::check::lin {
namespace {

class GreedyOrder {
 public:
  GreedyOrder(const RegisterOps& ops, uint64_t max_steps)
      : ops_(ops.ops), max_steps_(max_steps), is_placed_(ops_.size(), false) {}

  std::optional<GreedyGuess> run() {
    std::vector<std::pair<uint32_t, uint32_t>> events;  // a position and an operation
    for (uint32_t op = 0; op < ops_.size(); ++op) {
      events.emplace_back(ops_[op].call, op);
      if (ops_[op].ret != kNever) events.emplace_back(ops_[op].ret, op);
    }
    std::sort(events.begin(), events.end());
    for (const auto& [position, op] : events) {
      if (position == ops_[op].call) {
        invoke(op);
      } else if (!is_placed_[op] && !complete(op)) {
        return std::nullopt;
      }
      if (++guess_.steps > max_steps_) return std::nullopt;
    }
    return std::move(guess_);
  }

 private:
  using OpKind = RegisterMachine::Kind;
  static constexpr uint32_t kAnyValue = kNever;

  // Of equal updates, the one that returns first is used first.
  struct Update {
    uint32_t to = 0;
    uint32_t from = 0;  // kAnyValue for a write
    uint32_t ret = 0;
    uint32_t op = 0;
    auto operator<=>(const Update&) const = default;
  };

  std::optional<Update> update_of(uint32_t op) const {
    const RegisterOp& it = ops_[op];
    if (it.kind == OpKind::Write) return Update{it.a, kAnyValue, it.ret, op};
    if (it.kind == OpKind::Cas && it.a != it.b) return Update{it.b, it.a, it.ret, op};
    return std::nullopt;
  }

  bool is_possible(uint32_t op) const {
    const RegisterOp& it = ops_[op];
    return it.kind == OpKind::Write || (value_ == it.a) == (it.kind != OpKind::CasFailed);
  }

  void place(uint32_t op) {
    is_placed_[op] = true;
    guess_.order.push_back(ops_[op].source);
  }

  void invoke(uint32_t op) {
    if (const std::optional<Update> update = update_of(op)) {
      updates_.insert(*update);
    } else if (ops_[op].ret != kNever) {
      is_possible(op) ? place(op) : observers_.push_back(op);
    }
  }

  void apply(Update update) {
    updates_.erase(update);
    place(update.op);
    value_ = update.to;
    guess_.steps += observers_.size();
    std::erase_if(observers_, [this](uint32_t op) {
      if (is_possible(op)) place(op);
      return static_cast<bool>(is_placed_[op]);
    });
  }

  bool complete(uint32_t op) {
    const bool needs_other_value = ops_[op].kind == OpKind::CasFailed;
    if (!is_possible(op) && !(needs_other_value ? leave_value() : reach_value(ops_[op].a)))
      return false;
    if (const std::optional<Update> update = update_of(op)) apply(*update);
    return true;
  }

  bool starts_here(const Update& update) const {
    return update.from == value_ || update.from == kAnyValue;
  }

  // Returns the first update that is not equal to this one.
  std::set<Update>::const_iterator next_kind(const Update& update) {
    ++guess_.steps;
    return updates_.upper_bound({update.to, update.from, kNever, kNever});
  }

  bool leave_value() {
    for (auto at = updates_.cbegin(); at != updates_.end(); at = next_kind(*at)) {
      if (!starts_here(*at) || at->to == value_) continue;
      apply(*at);
      return true;
    }
    return false;
  }

  // Searches backwards from the wanted value, breadth first.
  bool reach_value(uint32_t wanted) {
    std::vector<uint32_t> queue{wanted};
    std::map<uint32_t, Update> onward;  // by value: the next update on its way
    for (size_t i = 0; i < queue.size(); ++i) {
      const uint32_t to = queue[i];
      for (auto at = updates_.lower_bound({to}); at != updates_.end() && at->to == to;
           at = next_kind(*at)) {
        if (starts_here(*at)) {
          apply(*at);
          while (value_ != wanted) apply(onward.at(value_));
          return true;
        }
        if (at->from != wanted && onward.emplace(at->from, *at).second) queue.push_back(at->from);
      }
    }
    return false;
  }

  const std::vector<RegisterOp>& ops_;
  uint64_t max_steps_;
  std::vector<bool> is_placed_;
  uint32_t value_ = 0;
  std::set<Update> updates_;         // invoked, but not placed
  std::vector<uint32_t> observers_;  // likewise; they change nothing, and wait for another value
  GreedyGuess guess_;
};

}  // namespace

std::optional<GreedyGuess> guess_order(const RegisterOps& ops, uint64_t max_steps) {
  return GreedyOrder(ops, max_steps).run();
}

}  // namespace ordain::check::lin
