// A copyable value around an instance that is not one, such as a process or a C library's state.
//
// The value is its list of inputs, and the instance is only a cache. Copies share the list and the
// instance. The first copy that takes a step continues with a copy of the instance, if the driver
// can make one. Otherwise it takes the instance, and each other copy later starts a new one and
// replays its inputs. Replayed outputs are compared with the originals, which tests determinism.
//
//   struct Driver {
//     using Instance = ...; using Input = ...; using Output = ...;
//     std::unique_ptr<Instance> start(Output& output) const;
//     Output step(Instance&, const Input&) const;
//     std::unique_ptr<Instance> copy(Instance&) const;       // may return null
//     std::string describe(const Output&) const;             // equal texts mean equal outputs
//     [[noreturn]] void diverged(uint64_t step, const std::string& first,
//                                const std::string& second) const;   // the start is step 0
//   };
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ordain {

template <class Driver>
class Replayed {
 public:
  using Input = typename Driver::Input;
  using Output = typename Driver::Output;

  Output start(Driver driver) {
    driver_ = std::make_shared<const Driver>(std::move(driver));
    last_ = nullptr;
    Output output;
    cache_ = std::make_shared<Cache>(Cache{driver_->start(output), nullptr});
    append({}, output);
    return output;
  }

  // Requires started().
  Output step(Input input) {
    if (cache_->at != last_) {
      replay();
    } else if (cache_.use_count() > 1) {
      if (auto own = driver_->copy(*cache_->instance)) {
        cache_ = std::make_shared<Cache>(Cache{std::move(own), last_});
      }
    }
    cache_->at = nullptr;  // in case the step throws
    Output output = driver_->step(*cache_->instance, input);
    append(std::move(input), output);
    return output;
  }

  // Returns the instance after the last step, and replays if a copy has taken it. This and
  // recheck() require started().
  const typename Driver::Instance& instance() {
    if (cache_->at != last_) replay();
    return *cache_->instance;
  }
  // Returns what `copy` makes of that instance, whose state it must not change.
  template <class Copy>
  auto copy_instance(const Copy& copy) {
    instance();
    return copy(*cache_->instance);
  }
  // Requires steps() > 0.
  Replayed before_last_step() const {
    Replayed out = *this;
    out.last_ = last_->before;
    return out;
  }
  // Replays now, to test determinism.
  void recheck() { replay(); }

  bool started() const { return last_ != nullptr; }
  uint64_t steps() const { return last_ ? last_->number : 0; }
  // Copies return the same pointer until one takes a step. Null unless started().
  std::shared_ptr<const Input> last_input() const {
    return last_ ? std::shared_ptr<const Input>(last_, &last_->input) : nullptr;
  }
  // Calls the driver's diverged() unless both have just given the same output.
  void expect_same_output(const Replayed& other) const { check(*last_, other.last_->output); }

 private:
  struct Step {
    Step(std::shared_ptr<Step> earlier, Input given, std::string described)
        : before(std::move(earlier)),
          number(before ? before->number + 1 : 0),
          input(std::move(given)),
          output(std::move(described)) {}
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;
    ~Step() {  // without recursion, because the list is as long as the run
      for (auto next = std::move(before); next.use_count() == 1;) next = std::move(next->before);
    }

    std::shared_ptr<Step> before;
    uint64_t number;
    Input input;
    std::string output;
  };
  struct Cache {
    std::unique_ptr<typename Driver::Instance> instance;
    std::shared_ptr<Step> at;  // the last step that the instance has taken
  };

  void append(Input input, const Output& output) {
    last_ = std::make_shared<Step>(last_, std::move(input), driver_->describe(output));
    cache_->at = last_;
  }

  void check(const Step& step, const std::string& again) const {
    if (again != step.output) driver_->diverged(step.number, step.output, again);
  }

  void replay() {
    std::vector<const Step*> steps(last_->number + 1);
    for (const Step* step = last_.get(); step; step = step->before.get())
      steps[step->number] = step;
    Output output;
    auto instance = driver_->start(output);
    for (const Step* step : steps) {
      if (step->number > 0) output = driver_->step(*instance, step->input);
      check(*step, driver_->describe(output));
    }
    cache_ = std::make_shared<Cache>(Cache{std::move(instance), last_});
  }

  std::shared_ptr<const Driver> driver_;
  std::shared_ptr<Step> last_;
  std::shared_ptr<Cache> cache_;
};

}  // namespace ordain
