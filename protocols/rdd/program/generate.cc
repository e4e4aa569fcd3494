#include "protocols/rdd/program/generate.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "sim/base/rng.h"

namespace ordain::rdd {
namespace {

// Each draw is a statement of its own: C++ does not order the operands of an expression.
class ProgramGenerator {
 public:
  explicit ProgramGenerator(uint64_t seed) : key_(mix64(seed)) {}

  std::vector<std::string> run() {
    define_source();
    for (uint64_t left = 2 + pick(5); left > 0; --left) add_statement();
    for (const Named& dataset : datasets_) {
      if (!dataset.used) expose(dataset);
    }
    return std::move(lines_);
  }

 private:
  // An upper estimate of a dataset's size, as a multiple of the input, stays at most this.
  static constexpr uint32_t kMostWeight = 6;

  struct Named {
    std::string name;
    uint32_t weight = 1;
    bool used = false;  // by another dataset
  };

  uint64_t pick(uint64_t bound) { return below(draw(key_, draws_++), bound); }
  std::string one_of(std::initializer_list<const char*> options) {
    return options.begin()[pick(options.size())];
  }
  // Prefers recent datasets, so that lineages get long.
  size_t pick_dataset() {
    const uint64_t first = pick(datasets_.size());
    return std::max(first, pick(datasets_.size()));
  }
  std::string pick_variable() { return "v" + std::to_string(pick(variables_)); }
  std::string new_variable() { return "v" + std::to_string(variables_++); }

  void add_statement() {
    const uint64_t kind = pick(12);
    if (kind == 0) return define_source();
    if (kind <= 2) return add_action();
    if (kind == 3) return add_loop();
    if (kind <= 6) return combine_two();
    Named& parent = datasets_[pick_dataset()];
    parent.used = true;
    define(parent.name + transformation(), parent.weight);
  }

  void define_source() {
    define("text()" + one_of({".flat_map(words)", ".flat_map(words).map(one)", ".map(pair)",
                              ".map(numbers)", ""}),
           1);
  }

  void define(std::string chain, uint32_t weight) {
    for (uint64_t left = pick(3); left > 0; --left) chain += transformation();
    if (pick(3) == 0) {
      chain += one_of(
          {".persist()", ".persist(disk)", ".persist(memory_and_disk)", ".persist(replicated)"});
    }
    if (pick(5) == 0) chain += ".checkpoint()";
    datasets_.push_back({"d" + std::to_string(datasets_.size()), weight, false});
    lines_.push_back(datasets_.back().name + " = " + chain);
  }

  std::string transformation() {
    const uint64_t kind = pick(10);
    if (kind == 0 && variables_ > 0) {
      const std::string function = one_of({".map(nearest ", ".map(gradient ", ".map(minus "});
      return function + pick_variable() + ")";
    }
    if (kind <= 3) {
      return one_of({".flat_map(words)", ".flat_map(words)", ".map(one)", ".map(pair)",
                     ".map(swap)", ".map(key)", ".map(value)", ".map(field 1)", ".map(mean)",
                     ".flat_map(contributions)", ".map_values(words)", ".map_values(rank_one)",
                     ".map_values(damped)", ".filter(contains a)", ".filter(words)",
                     ".filter(starts_with b)", ".sample(70%)"});
    }
    if (kind <= 5) return one_of({".repartition()", ".distinct().repartition()"});
    return one_of({".distinct()", ".group_by_key()", ".map(one).reduce_by_key(sum)",
                   ".reduce_by_key(largest)", ".reduce_by_key(smallest)", ".reduce_by_key(add)",
                   ".sort_by_key()", ".sort_by_key(numbers)", ".sort_by_key(largest)"});
  }

  // The left side of a join has unique keys, so the join has no more elements than its right side.
  void combine_two() {
    Named& left = datasets_[pick_dataset()];
    Named& right = datasets_[pick(datasets_.size())];
    const uint32_t weight = left.weight + right.weight;
    if (weight > kMostWeight) return add_action();
    left.used = right.used = true;
    const std::string how = one_of({".union(", ".cogroup(", ".reduce_by_key(largest).join("});
    define(left.name + how + right.name + ")", weight);
  }

  // Its result is a broadcast variable for later statements.
  void add_action() {
    std::string chain = datasets_[pick_dataset()].name;
    chain += one_of({".count()", ".collect()", ".take(3)", ".take(1)", ".reduce(sum)",
                     ".reduce(largest)", ".reduce(add)"});
    if (variables_ > 0 && pick(3) == 0) chain += ".then(minus " + pick_variable() + ")";
    lines_.push_back(new_variable() + " = " + chain);
  }

  void add_loop() {
    const std::string dataset = datasets_[pick_dataset()].name;
    const std::string variable = new_variable();
    lines_.push_back(variable + " = value(1 2)");
    lines_.emplace_back("repeat 2:");
    const std::string step =
        pick(2) == 0 ? ".map(gradient " + variable + ").reduce(add).then(minus " + variable + ")"
                     : ".map(nearest " + variable + ").reduce_by_key(add).map(mean).collect()";
    lines_.push_back("  " + variable + " = " + dataset + step);
  }

  void expose(const Named& dataset) {
    lines_.push_back(dataset.name + (pick(3) == 0 ? ".save(" + dataset.name + ")" : ".collect()"));
  }

  uint64_t key_;
  uint64_t draws_ = 0;
  uint64_t variables_ = 0;
  std::vector<Named> datasets_;
  std::vector<std::string> lines_;
};

}  // namespace

std::vector<std::string> generate_program(uint64_t seed) { return ProgramGenerator(seed).run(); }

}  // namespace ordain::rdd
