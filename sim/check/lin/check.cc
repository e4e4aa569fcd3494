#include "sim/check/lin/check.h"

#include <algorithm>
#include <numeric>

#include "sim/check/lin/collections.h"
#include "sim/check/lin/compile.h"
#include "sim/check/lin/greedy.h"
#include "sim/check/lin/register_zones.h"
#include "sim/check/lin/witness.h"
#include "sim/check/model/bank.h"

namespace ordain::check::lin {
namespace {

void take(ObjectReport& report, const char* algorithm, bool linearizable) {
  report.algorithm = algorithm;
  report.verdict = linearizable ? Verdict::Linearizable : Verdict::NotLinearizable;
}

// The polynomial special cases; false when none applies. They give no failing operation.
bool judge_quickly(const History& history, const Object& object, Model model,
                   ObjectReport& report) {
  const auto by = [&](const char* algorithm, std::optional<bool> verdict) {
    if (verdict) take(report, algorithm, *verdict);
    return verdict.has_value();
  };
  if (model == Model::Queue) return by("unique queue", check_unique_queue(history, object));
  if (model == Model::Stack) return by("unique stack", check_unique_stack(history, object));
  return model == Model::Set && by("growing set", check_growing_set(history, object));
}

void take(ObjectReport& report, const Problem& problem, const SearchResult& result) {
  report.verdict = result.verdict;
  report.spent = result.spent;
  report.steps = result.steps;
  report.peak_bytes = result.peak_bytes;
  if (result.failing_op == kNever) return;
  report.failing_position = problem.ops[result.failing_op].ret;
}

void judge(const History& history, const Object& object, const Options& options,
           const Value& initial, ObjectReport& report) {
  report.key = object.key;
  report.operations = object.operations.size();
  const bool quick = options.method == Method::Automatic;
  if (quick && initial.items().empty() && judge_quickly(history, object, options.model, report))
    return;
  if (!is_plain_register(history, object, options.model)) {
    const Problem problem =
        compile(history, object, options.model, initial, options.negative_balances);
    return take(report, problem, search(problem, options.limits, options.order));
  }
  const RegisterOps ops = register_ops(history, object, initial);
  if (quick && (ops.ops.size() > kWorthSorting || options.sort_always)) {
    if (const auto zones = check_zones(ops, Wanted::Verdict))
      return take(report, "unique values", zones->linearizable);
  }
  if (const auto guess = quick ? guess_order(ops, options.limits.max_steps) : std::nullopt;
      guess &&
      is_witness(history, object.operations, guess->order, *make_spec(options.model, initial))) {
    report.steps = guess->steps;
    return take(report, "greedy witness", true);
  }
  const Problem problem = register_problem(ops);
  take(report, problem, search(problem, options.limits, options.order));
}

void summarise(Report& report) {
  const auto any = [&](Verdict verdict) {
    return std::any_of(report.objects.begin(), report.objects.end(),
                       [&](const ObjectReport& object) { return object.verdict == verdict; });
  };
  for (const ObjectReport& object : report.objects) {
    report.operations += object.operations;
    report.steps += object.steps;
  }
  report.verdict = any(Verdict::NotLinearizable) ? Verdict::NotLinearizable
                   : any(Verdict::Unknown)       ? Verdict::Unknown
                                                 : Verdict::Linearizable;
}

}  // namespace

Verdict verdict_of(const History& history, const Options& options) {
  Object object;
  for (uint32_t i = 0; i < history.operations.size(); ++i) object.operations.push_back(i);
  ObjectReport report;
  judge(history, object, options, initial_value(history, options), report);
  return report.verdict;
}

namespace {

// Whether a transaction has found nothing in some register: then they begin empty, and not with 0.
bool reads_nil(const History& history) {
  const auto is_nil = [](const Value& part) {
    return part.items().size() == 3 && part.items()[2].is_nil();
  };
  for (const Operation& op : history.operations) {
    const std::vector<Value>& parts = op.result.items();
    if (op.outcome == Outcome::Ok && std::any_of(parts.begin(), parts.end(), is_nil)) return true;
  }
  return false;
}

}  // namespace

Value initial_value(const History& history, const Options& options,
                    const std::vector<uint32_t>& operations) {
  if (options.initial) return *options.initial;
  const Value key = operations.empty() ? Value() : history.operations[operations.front()].key;
  if (const std::optional<Value> given = history.given_initial(key)) return *given;
  if (options.model == Model::MultiRegister) return reads_nil(history) ? Value() : Value(0);
  if (options.model != Model::Bank) return history.initial;
  return estimate_opening(history, operations).balances;
}

Value initial_value(const History& history, const Options& options) {
  std::vector<uint32_t> all(history.operations.size());
  std::iota(all.begin(), all.end(), 0U);
  return initial_value(history, options, all);
}

Report check(const History& history, const Options& options) {
  const std::vector<Object> objects = split(history, options.model);
  Report report;
  report.objects.resize(objects.size());
  const auto task = [&](size_t i) {
    const Value initial = initial_value(history, options, objects[i].operations);
    judge(history, objects[i], options, initial, report.objects[i]);
  };
  if (options.executor) {
    options.executor(objects.size(), task);
  } else {
    for (size_t i = 0; i < objects.size(); ++i) task(i);
  }
  summarise(report);
  return report;
}

}  // namespace ordain::check::lin
