#include "sim/check/lin/run_property.h"

#include <algorithm>
#include <exception>

#include "sim/check/by_node.h"
#include "sim/check/checker_time.h"
#include "sim/check/lin/check.h"
#include "sim/check/lin/deferred_check.h"
#include "sim/check/lin/explain.h"
#include "sim/check/lin/proof.h"
#include "sim/check/lin/witness.h"
#include "sim/check/named_call.h"

namespace ordain::check::lin {
namespace {

constexpr uint64_t kSearchBytes = 250'000'000;  // for one object
// A deferred check gets one such part of the steps, because an undecided run searches again when it
// is repeated. Whatever a part decides, the whole budget decides too.
constexpr uint64_t kDeferredParts = 8;

OnlineChecker::OperationId id_of(NodeId client, uint64_t number) {
  return (uint64_t{client.value} << 40) | number;
}

OnlineChecker::OperationId id_of(const OpRecord& record) {
  return id_of(record.client, record.op.number);
}

Options search_options(const OnlineOptions& online, uint64_t steps) {
  Options out;
  out.model = online.model;
  out.initial = online.initial;
  out.limits = {.max_steps = steps, .max_bytes = kSearchBytes};
  return out;
}

// The two checkers agree only if each operation has a number of its own and at most one outcome.
bool has_regular_outcomes(const std::vector<OpRecord>& records) {
  SmallMap<OnlineChecker::OperationId, bool> is_pending;  // false: it is indeterminate
  for (const OpRecord& record : records) {
    const OnlineChecker::OperationId id = id_of(record);
    const auto known = is_pending.find(id);
    if (record.op.phase == OpPhase::invoke) {
      if (known != is_pending.end()) return false;
      is_pending[id] = true;
    } else if (known == is_pending.end() || !known->second) {
      return false;
    } else if (record.op.phase == OpPhase::indeterminate) {
      known->second = false;
    } else {
      is_pending.erase(id);
    }
  }
  return true;
}

// The online checker also refuses the calls of failed operations, which the search ignores.
bool fits_model(const History& history, const OnlineOptions& options) {
  const std::unique_ptr<Spec> spec = make_spec(options.model, options.initial);
  return std::all_of(history.operations.begin(), history.operations.end(), [&](const auto& op) {
    return spec->misfit({op.f, Value(), op.argument}).empty();
  });
}

}  // namespace

void RunProperty::on_operation(const OpRecord& record, ordain::Report& report) {
  heard_.push_back(record);
  if (DeferredCheck* deferred = DeferredCheck::current()) return deferred->note_event();
  const OnlineChecker::OperationId id = id_of(record);
  const Said said = said_by(record);
  const bool was_ok = checker_.ok();
  switch (said.phase) {
    case OpPhase::invoke:
      return checker_.invoke(id, record.client.value, said.f, said.key, said.value);
    case OpPhase::ok:
      if (was_ok) checker_.complete(id, said.value);
      break;
    case OpPhase::failed:
      checker_.fail(id);
      break;
    case OpPhase::indeterminate:
      checker_.indeterminate(id);
      break;
  }
  if (checker_.gave_up())
    report.undecided(
        name(),
        "the search budget ran out: the concurrent operations have too many possible orders");
  if (checker_.ok() || !was_ok) return;
  const History history = recorded();
  const auto is_of_record = [&](const Operation& op) { return id_of(heard_[op.invoke]) == id; };
  const auto failing =
      std::find_if(history.operations.rbegin(), history.operations.rend(), is_of_record);
  violated(report, checker_.violation(), record, history,
           static_cast<uint32_t>(history.operations.rend() - failing - 1));
}

// A proof replaces the checker's reason `why`. The function tells kinds of failure apart.
void RunProperty::violated(ordain::Report& report, std::string why, const OpRecord& at,
                           History history, uint32_t failing) const {
  for (const Operation& op : history.operations)
    history.names[op.process] = ordain::name_of(NodeId(static_cast<uint32_t>(op.process)));
  Violation out{std::string(name()), std::move(why), at.event, at.time, at.client};
  const std::optional<Proof> proof = history.operations[failing].outcome == Outcome::Ok
                                         ? prove(history, options_.model, options_.initial, failing)
                                         : std::nullopt;
  if (proof) {
    out.reason = proof->claim;
    out.claim = proof->parts;
  }
  for (const uint32_t i : proof ? proof->witnesses : conflicting_operations(history, failing)) {
    const Operation& op = history.operations[i];
    out.witnesses.push_back(heard_[op.outcome == Outcome::Ok ? op.complete : op.invoke].event);
  }
  out.witnesses.push_back(at.event);
  const NamedCall* call = named_call(at.op);
  if (call != nullptr && call->is_answered) out.claim.server = call->servers.back();
  report.add(std::move(out), said_by(at).f);
}

// What was heard, as one history; an event's position is its place in heard_.
History RunProperty::recorded() const {
  History out;
  out.events = static_cast<uint32_t>(heard_.size());
  SmallMap<OnlineChecker::OperationId, size_t> open;
  for (uint32_t at = 0; at < out.events; ++at) {
    Said said = said_by(heard_[at]);
    const OnlineChecker::OperationId id = id_of(heard_[at]);
    if (said.phase == OpPhase::invoke) {
      open[id] = out.operations.size();
      Operation& op = out.operations.emplace_back();
      op.process = heard_[at].client.value;
      op.f = std::move(said.f);
      op.key = std::move(said.key);
      op.argument = std::move(said.value);
      op.invoke = at;
      continue;
    }
    Operation& op = out.operations[open.at(id)];
    if (said.phase == OpPhase::indeterminate) continue;
    open.erase(id);
    op.complete = at;
    op.complete_time = heard_[at].time.ns;
    op.outcome = said.phase == OpPhase::ok ? Outcome::Ok : Outcome::Failed;
    if (op.outcome == Outcome::Ok) op.result = std::move(said.value);
  }
  return out;
}

void RunProperty::note_execution(NodeId client, uint64_t number) {
  executions_.push_back(id_of(client, number));
}

// Returns whether the operations, in the order of their first executions, are a linearization.
bool RunProperty::executions_explain(const History& history) const {
  std::map<OnlineChecker::OperationId, uint32_t> unplaced;
  std::vector<uint32_t> operations, order;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    if (op.outcome == Outcome::Failed) continue;
    if (!unplaced.emplace(id_of(heard_[op.invoke]), i).second) return false;
    operations.push_back(i);
  }
  for (const OnlineChecker::OperationId id : executions_) {
    if (const auto next = unplaced.extract(id)) order.push_back(next.mapped());
  }
  return is_witness(history, operations, order, *make_spec(options_.model, options_.initial));
}

void RunProperty::finish(ordain::Report& report) {
  const auto is_explained = [this](const History& history) {
    return !executions_.empty() && executions_explain(history);
  };
  if (DeferredCheck* deferred = DeferredCheck::current()) {
    if (heard_.empty() || !has_regular_outcomes(heard_)) return;
    const CheckerTime checking;
    try {
      const History history = recorded();
      const Options brief = search_options(options_, options_.steps_at_end / kDeferredParts);
      if (fits_model(history, options_) &&
          (is_explained(history) || check(history, brief).verdict == Verdict::Linearizable))
        deferred->confirm(heard_.size());
    } catch (const std::exception&) {
      return;  // the repeated run reports it at its event
    }
    return;
  }
  if (!checker_.gave_up() || !checker_.ok()) return;
  const CheckerTime checking;
  const History history = recorded();
  if (is_explained(history)) return report.decided(name());
  const Options options = search_options(options_, options_.steps_at_end);
  const Report judged = check(history, options);
  if (judged.verdict == Verdict::Unknown) return;
  report.decided(name());
  if (judged.verdict == Verdict::Linearizable) return;
  const Explanation why = explain(history, options, judged);
  const Operation& failing = history.operations[why.failing];
  violated(report, refusal_in(options_.model, failing, why.state), heard_[failing.complete],
           history, why.failing);
}

}  // namespace ordain::check::lin
