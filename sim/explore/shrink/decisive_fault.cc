#include "sim/explore/shrink/decisive_fault.h"

#include <algorithm>

#include "sim/check/named_call.h"
#include "sim/explore/shrink/ddmin.h"
#include "sim/explore/shrink/tree.h"
#include "sim/run/export/event_text.h"

namespace ordain::shrinking {
namespace {

bool is_same_kind_of_call(const CrashPoint& a, const CrashPoint& b) {
  return a.call == b.call && (a.write.kept > 0) == (b.write.kept > 0);
}

Value with_first_faults(const Value& tree, size_t count) {
  std::vector<Value> faults = faults_of(tree);
  faults.resize(count);
  return with_faults(tree, std::move(faults));
}

struct FaultPrefix {
  Value tree;
  Trial trial;
};

std::optional<FaultPrefix> shortest_fault_prefix(Search& search) {
  FaultPrefix out{search.best(), search.trial()};
  for (size_t low = 0, high = faults_of(out.tree).size(); low < high;) {
    const size_t middle = (low + high) / 2;
    Value tree = with_first_faults(out.tree, middle);
    if (search.over()) return std::nullopt;
    std::optional<Trial> trial = search.failing_trial(tree);
    if (trial && trial->violation.claim.since == out.trial.violation.claim.since) {
      out = {std::move(tree), std::move(*trial)};
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return out;
}

// Without the other faults, the program is in another state, so the next such call may be harmless.
std::vector<Value> last_fault_alone(const Value& tree) {
  constexpr uint64_t kCalls = 4;
  Value fault = faults_of(tree).back();
  const uint64_t nth = number_at(fault, "/crash_point/nth", 1);
  std::vector<Value> out;
  for (uint64_t i = 0; i < kCalls; ++i) {
    if (i > 0) fault.find("crash_point")->set("nth", count_value(nth + i));
    out.push_back(with_faults(tree, {fault}));
  }
  return out;
}

void drop_earlier_faults(Search& search, const Value& tree) {
  const std::vector<Value>& faults = faults_of(tree);
  ddmin(search, faults.size() - 1, [&](const std::vector<size_t>& kept) {
    std::vector<Value> left;
    left.reserve(kept.size() + 1);
    for (const size_t i : kept) left.push_back(faults[i]);
    left.push_back(faults.back());
    return with_faults(tree, std::move(left));
  });
}

}  // namespace

bool may_have_decisive_call(const Search& search) {
  const std::optional<Time> since = search.trial().violation.claim.since;
  const std::vector<Value>& faults = faults_of(search.best());
  const auto is_timed = [](const Value& fault) { return fault.find("at") != nullptr; };
  return since && faults.size() > 1 && !search.trial().crash_points.empty() &&
         std::all_of(faults.begin(), faults.end(), is_timed);
}

std::optional<CrashPoint> isolate_decisive_fault(Search& search) {
  if (!may_have_decisive_call(search)) return std::nullopt;
  search.begin_pass("decisive fault", 2, kReplaysForDecisiveFault);
  const std::optional<FaultPrefix> prefix = shortest_fault_prefix(search);
  if (!prefix) return std::nullopt;
  search.insist(prefix->tree);
  const std::vector<Value>& faults = faults_of(prefix->tree);
  if (prefix->trial.crash_points.empty() || faults.empty() ||
      faults.back().find("crash_point") == nullptr) {
    return std::nullopt;
  }
  CrashPoint call = prefix->trial.crash_points.back();
  if (faults.size() == 1) return call;
  search.restrict_pass([&search, call](const Value& tree, const Trial& trial) {
    if (trial.crash_points.empty() || !is_same_kind_of_call(trial.crash_points.back(), call))
      return false;
    const size_t earlier = faults_of(tree).size() - 1;
    return earlier == 0 ||
           (!search.over() && !search.failing_trial(with_first_faults(tree, earlier)));
  });
  if (!search.first_of(last_fault_alone(prefix->tree))) drop_earlier_faults(search, prefix->tree);
  return call;
}

bool has_call_like(const CrashPoint& call, const Trial& trial) {
  return std::any_of(trial.crash_points.begin(), trial.crash_points.end(),
                     [&](const CrashPoint& each) { return is_same_kind_of_call(each, call); });
}

std::string missing_update(const Violation& violation, const RunResult& result) {
  for (const OpRecord& record : result.history) {
    const check::NamedCall* call = check::named_call(record.op);
    if (call != nullptr && record.op.phase == OpPhase::ok && record.time == violation.claim.since)
      return call->text;
  }
  return "";
}

std::string OriginalLoss::difference_from(const std::string& shrunk_update) const {
  if (update.empty() || (update == shrunk_update && !is_call_replaced)) return "";
  std::string out = update == shrunk_update
                        ? "The original run misses the same operation"
                        : "The original run misses another operation: " + update;
  if (decisive_call) out += ". Its decisive fault came " + decisive_call->phrase();
  if (is_call_replaced) out += ". This run has no such fault, so it may show another bug";
  return single_line(out + ".");
}

}  // namespace ordain::shrinking
