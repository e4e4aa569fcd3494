#include "sim/explore/steps/random_schedule.h"

#include <algorithm>
#include <functional>

#include "sim/base/rng.h"

namespace ordain::stepwise {
namespace {

class ScheduleBuilder {
 public:
  ScheduleBuilder(const StepList& model, uint32_t nodes, uint64_t number)
      : model_(model), nodes_(nodes), key_(derive_key(kStream, number)) {}

  StepList whole_model() {
    out_ = model_;
    add_punctual(longest());
    return std::move(out_);
  }

  StepList interrupted() {
    const auto rest = model_.begin() + 1 + static_cast<ptrdiff_t>(coin() ? 0 : random(size()));
    out_.assign(model_.begin(), rest);
    uint64_t stalls = 1 + random(2);
    for (auto step = rest; step != model_.end(); ++step) {
      if (!step->is_fault() && !step->is_of_action()) continue;
      if (step->is_fault()) stalls = random(2);
      if (step->kind == Step::Kind::crash) add_until_crash();
      if (step->kind != Step::Kind::crash && coin()) add_punctual(some());
      out_.emplace_back(*step).at = Time{};
    }
    for (; stalls > 0; --stalls) add_stall();
    add_punctual(longest());
    return std::move(out_);
  }

 private:
  static constexpr uint64_t kStream = 0x73746570732e7231;
  static constexpr uint64_t kTimeout = 60;  // steps, in which a failure detector usually fires

  uint64_t random(uint64_t bound) { return below(draw(key_, draws_++), bound); }
  bool coin() { return random(2) == 0; }
  uint64_t size() const { return model_.size(); }
  uint64_t some() { return random(1 + random(size())); }
  uint64_t longest() const { return size() + kTimeout; }

  void add(uint64_t count, const Step& step) {
    out_.insert(out_.end(), count, step);
    if (count > 0 && coin()) out_[out_.size() - count].key |= Step::kAbandons;
  }
  void add_punctual(uint64_t count) { add(count, {.kind = Step::Kind::due}); }

  void add_stall() {
    add_punctual(some());
    const NodeId stalled(static_cast<uint32_t>(random(nodes_)));
    const uint64_t flags = coin() ? Step::kIsolates : 0;
    add(random(longest()), {.kind = Step::Kind::due, .from = stalled, .key = flags});
  }

  // If the model has writes that take time, the crash may interrupt one.
  void add_until_crash() {
    if (random(3) == 0) add_stall();
    const auto slow = std::find_if(model_.begin() + 1, model_.end(), [](const Step& step) {
      return step.picks && std::any_of(step.picks->begin(), step.picks->end(),
                                       std::mem_fn(&StepPick::is_slow_write));
    });
    add(some(), {.kind = Step::Kind::due, .picks = slow == model_.end() ? nullptr : slow->picks});
  }

  const StepList& model_;
  uint32_t nodes_;
  uint64_t key_;
  uint64_t draws_ = 0;
  StepList out_;
};

}  // namespace

StepList random_schedule(const StepList& model, uint32_t nodes, uint64_t number) {
  ScheduleBuilder builder(model, nodes, number);
  return number == 0 ? builder.whole_model() : builder.interrupted();
}

}  // namespace ordain::stepwise
