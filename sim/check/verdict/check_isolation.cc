#include "sim/check/verdict/check_isolation.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/dirty_writes.h"
#include "sim/check/isolation/import.h"
#include "sim/check/model/initial.h"

namespace ordain::check::verdict {
namespace {

using check::isolation::Level;
using check::isolation::Result;
using check::isolation::Transactions;

Answer answer_of(check::isolation::Verdict verdict) {
  switch (verdict) {
    case check::isolation::Verdict::Holds:
      return Answer::Holds;
    case check::isolation::Verdict::Violated:
      return Answer::Violated;
    case check::isolation::Verdict::Unknown:
      break;
  }
  return Answer::Unknown;
}

void count_observations(const Transactions& transactions, Judgement& out) {
  for (uint32_t t = 0; t < transactions.size(); ++t) {
    if (transactions[t].outcome != check::Outcome::Ok) continue;
    const check::isolation::OpRange ops = transactions.ops(t);
    ++out.completed;
    out.observed +=
        std::any_of(ops.begin(), ops.end(), [](auto& op) { return op.reads(); }) ? 1 : 0;
  }
}

// A model lies between two levels that can be checked. It is violated if the weaker one is, holds
// if the stronger one does, and is undecided otherwise.
struct ConsistencyModel {
  std::string_view name;
  Level weaker;
  Level stronger = weaker;
};

constexpr ConsistencyModel kConsistencyModels[] = {
    {"read-uncommitted", Level::ReadUncommitted},
    {"read-committed", Level::ReadCommitted},
    {"snapshot-isolation", Level::SnapshotIsolation},
    {"repeatable-read", Level::RepeatableRead},
    {"serializable", Level::Serializable},
    {"strong-session-snapshot-isolation", Level::StrongSessionSnapshotIsolation},
    {"strong-session-serializable", Level::StrongSessionSerializable},
    {"strict-serializable", Level::StrictSerializable},
    {"strong-serializable", Level::StrictSerializable},
    {"strong-snapshot-isolation", Level::StrongSnapshotIsolation},
    {"monotonic-atomic-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"monotonic-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"cursor-stability", Level::ReadCommitted, Level::SnapshotIsolation},
    {"read-atomic", Level::ReadCommitted, Level::SnapshotIsolation},
    {"consistent-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"parallel-snapshot-isolation", Level::ReadCommitted, Level::SnapshotIsolation},
    {"update-serializable", Level::ReadCommitted, Level::Serializable},
};

// Returns the level whose verdict is the answer, or the stronger of the two that give it.
Level asked_for(const CheckRequest& request, const Result& result) {
  for (const ConsistencyModel& model : kConsistencyModels) {
    if (model.name != request.property) continue;
    if (result.judged[index_of(model.stronger)]) return model.stronger;
    const Level untimed = is_snapshot(model.stronger) ? Level::StrongSessionSnapshotIsolation
                                                      : Level::StrongSessionSerializable;
    throw InputError(
        request.path,
        Problem{"", "the history has no real-time order, which " + request.property + " requires",
                "", std::string(level_name(untimed)) + " needs only the session order"});
  }
  return result.judged[index_of(Level::StrictSerializable)] ? Level::StrictSerializable
                                                            : Level::StrongSessionSerializable;
}

Answer answer_at(const Judgement& judged, Level level) {
  for (const auto& [name, answer] : judged.levels) {
    if (name == level_name(level)) return answer;
  }
  return Answer::Unknown;
}

void doubt_dirty_writes(const Transactions& transactions, Result& result, Judgement& out) {
  isolation::Verdict& verdict = result.levels[index_of(Level::ReadUncommitted)];
  if (transactions.type != isolation::DataType::Register || verdict != isolation::Verdict::Holds ||
      result[Level::ReadCommitted] == isolation::Verdict::Holds)
    return;
  std::string sign = isolation::sign_of_dirty_write(transactions);
  if (sign.empty()) return;
  verdict = isolation::Verdict::Unknown;
  out.anomalies.push_back({"undecided", {}, std::move(sign)});
}

// Returns "c2's txn", with the time of its step if c2 has several.
std::string name_in_run(const History& history, uint32_t transaction) {
  const Operation& op = history.operations[transaction];
  const std::string client = history.client(op.process);
  const auto is_other = [&](const Operation& other) {
    return &other != &op && history.client(other.process) == client;
  };
  if (std::none_of(history.operations.begin(), history.operations.end(), is_other))
    return client + "'s txn";
  return client + "'s txn at " +
         format_seconds(op.outcome == Outcome::Indeterminate ? op.invoke_time : op.complete_time);
}

ModelVerdict decide_model(const Judgement& judged, const ConsistencyModel& model) {
  ModelVerdict out{Answer::Violated, std::string(model.name)};
  if (answer_at(judged, model.weaker) == Answer::Violated) {
    for (const check::isolation::Finding& finding : judged.findings) {
      if (out.finding == nullptr && refutes(finding.kind, finding.order, model.weaker))
        out.finding = &finding;
    }
    return out;
  }
  const Answer stronger = answer_at(judged, model.stronger);
  if (stronger == Answer::Holds) return {};
  out.answer = Answer::Unknown;
  if (model.stronger == Level::ReadUncommitted &&
      !judged.anomalies.empty()) {  // it needs no search
    out.why_unknown = judged.anomalies.back().explanation;
    return out;
  }
  out.why_unknown =
      stronger == Answer::Unknown
          ? "the search budget ran out: the transactions have too many possible orders"
          : "the history is " + std::string(level_name(model.weaker)) + " but not " +
                std::string(level_name(model.stronger)) + ", and Ordain cannot check " + out.model +
                ", which lies between them";
  return out;
}

}  // namespace

std::vector<std::string> consistency_model_names() {
  std::vector<std::string> out;
  for (const ConsistencyModel& model : kConsistencyModels) out.emplace_back(model.name);
  return out;
}

ModelVerdict decide_models(const Judgement& judged, const std::vector<std::string>& names) {
  const std::vector<std::string> known = consistency_model_names();
  for (const std::string& name : names) {
    if (std::find(known.begin(), known.end(), name) != known.end()) continue;
    throw InputError(judged.history.source,
                     Problem{"", "unknown consistency model \"" + name + "\"",
                             "one of: " + join(known, ", "), did_you_mean(name, known)});
  }
  ModelVerdict out;
  for (const ConsistencyModel& model : kConsistencyModels) {
    if (std::find(names.begin(), names.end(), model.name) == names.end()) continue;
    ModelVerdict verdict = decide_model(judged, model);
    if (verdict.answer == Answer::Violated) return verdict;
    if (out.answer == Answer::Holds) out = std::move(verdict);
  }
  return out;
}

std::vector<std::string> isolation_properties() {
  std::vector<std::string> names = {"isolation"};
  for (size_t i = 0; i < check::isolation::kLevels; ++i) {
    names.emplace_back(check::isolation::level_name(static_cast<Level>(i)));
  }
  for (const ConsistencyModel& model : kConsistencyModels) {
    if (!check::isolation::level_named(model.name)) names.emplace_back(model.name);
  }
  return names;
}

bool is_isolation_property(const std::string& property) {
  const std::vector<std::string> names = isolation_properties();
  return std::find(names.begin(), names.end(), property) != names.end();
}

Judgement judge_isolation(const CheckRequest& request, check::History history) {
  Judgement out;
  Transactions transactions;
  if (request.format == check::Format::PlumeText) {
    transactions = check::isolation::import_plume(request.text, request.path);
  } else {
    out.history = std::move(history);
    if (request.initial) out.history.initial = *request.initial;
    out.history.initial = check::initial_state_of_transactions(out.history);
    transactions = check::isolation::import_transactions(out.history);
  }
  if (request.is_of_run) {
    transactions.key_prefix = "k";
    transactions.custom_name = [&](uint32_t t) { return name_in_run(out.history, t); };
  }
  check::isolation::Options options;
  options.order_steps = request.max_steps;
  options.cycle_steps = std::min(options.cycle_steps, request.max_steps);
  Result result = check::isolation::check_isolation(transactions, options);
  const bool lists = transactions.type == check::isolation::DataType::ListAppend;
  out.model = lists ? "list-append" : "rw-register";
  out.operations = result.transactions;
  count_observations(transactions, out);
  out.steps = result.steps;
  for (const check::isolation::Finding& finding : result.anomalies) {
    out.anomalies.push_back({finding.name(), finding.transactions, finding.explanation});
  }
  doubt_dirty_writes(transactions, result, out);
  for (size_t i = 0; i < check::isolation::kLevels; ++i) {
    if (!result.judged[i]) continue;
    const std::string name(check::isolation::level_name(static_cast<Level>(i)));
    out.levels.emplace_back(name, answer_of(result.levels[i]));
  }
  out.answer = answer_of(result[asked_for(request, result)]);
  out.findings = result.anomalies;
  if (!request.property.empty() && request.property != "isolation" &&
      !check::isolation::level_named(request.property)) {
    const ModelVerdict verdict = decide_models(out, {request.property});
    out.answer = verdict.answer;
    if (out.answer == Answer::Unknown)
      out.anomalies.push_back({"undecided", {}, verdict.why_unknown});
  }
  transactions.custom_name = nullptr;
  out.transactions = std::move(transactions);
  return out;
}

}  // namespace ordain::check::verdict
