// Is a history linearizable? The front of the package: splits it into objects, judges each by the
// cheapest exact algorithm that applies, and explains a refutation.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/lin/search.h"
#include "sim/check/model/model.h"

namespace ordain::check::lin {

// Runs task(0) .. task(count - 1), in any order, perhaps at once; returns when all have ended.
// sim/ has no threads: who has them passes them in. Verdict, explanation and step count do not
// depend on it.
using Executor = std::function<void(size_t count, const std::function<void(size_t)>& task)>;

// Sorting is the cheaper way only where a search would not be as good as linear: in small windows
// of small histories it is.
inline constexpr size_t kWorthSorting = 400;

enum class Method : uint8_t { Automatic, SearchOnly };

struct Options {
  Model model = Model::Register;
  std::optional<Value> initial;  // of every object; default: what the record says
  Limits limits;                 // for each object
  Method method = Method::Automatic;
  Order order = Order::Both;
  bool sort_always = false;        // use sorting where a search would be as quick
  Executor executor;               // empty: one after another
  bool negative_balances = false;  // whether a bank allows overdrafts
};

// One object's verdict.
struct ObjectReport {
  Value key;
  Verdict verdict = Verdict::Unknown;
  Spent spent = Spent::Nothing;
  const char* algorithm = "search";
  uint64_t operations = 0;
  uint64_t steps = 0;
  uint64_t peak_bytes = 0;
  uint32_t failing_position =
      kNever;  // of the response that ended a search, which knows all results
};

struct Report {
  Verdict verdict = Verdict::Unknown;
  std::vector<ObjectReport> objects;
  uint64_t operations = 0;
  uint64_t steps = 0;
};

// Throws InputError when the history has operations that the model does not know.
Report check(const History& history, const Options& options);

// The verdict alone, of a history of one object.
Verdict verdict_of(const History& history, const Options& options);

// Returns the initial state of the object that has these operations, or of a history's only object.
// A bank's opening balances that nothing gives are estimated (model/bank.h).
Value initial_value(const History& history, const Options& options,
                    const std::vector<uint32_t>& operations);
Value initial_value(const History& history, const Options& options);

}  // namespace ordain::check::lin
