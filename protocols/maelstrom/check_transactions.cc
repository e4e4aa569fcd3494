// Checks the transactional workloads against the consistency models that Maelstrom's users name.
#include <algorithm>

#include "protocols/maelstrom/checkers.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/import.h"

namespace ordain::maelstrom {
namespace {

namespace isolation = check::isolation;
using isolation::Level;

constexpr isolation::Options kIsolationBudget{.cycle_steps = 20'000'000,
                                              .order_steps = 200'000'000};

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
    {"strong-snapshot-isolation", Level::StrongSessionSnapshotIsolation, Level::StrictSerializable},
    {"monotonic-atomic-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"monotonic-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"cursor-stability", Level::ReadCommitted, Level::SnapshotIsolation},
    {"read-atomic", Level::ReadCommitted, Level::SnapshotIsolation},
    {"consistent-view", Level::ReadCommitted, Level::SnapshotIsolation},
    {"parallel-snapshot-isolation", Level::ReadCommitted, Level::SnapshotIsolation},
    {"update-serializable", Level::ReadCommitted, Level::Serializable},
};

Judgement isolation_violation(const Recording& recording, const Settings& settings,
                              const isolation::Result& result, const ConsistencyModel& model) {
  const std::string name(model.name);
  const auto found = std::find_if(result.anomalies.begin(), result.anomalies.end(),
                                  [&](const isolation::Finding& finding) {
                                    return refutes(finding.kind, finding.order, model.weaker);
                                  });
  size_t last = recording.operations().size() - 1;
  if (found == result.anomalies.end())
    return Judgement::violation(last, name, "the history is not " + name);
  std::vector<std::string> legend;
  for (const uint32_t t : found->transactions) {
    const bool later = recording.last_record(t).event > recording.last_record(last).event;
    if (legend.empty() || later) last = t;
    legend.push_back("T" + std::to_string(t) + " ended at " + completion_time(recording, t) +
                     " on " + server_name(recording, settings, t));
  }
  return Judgement::violation(
      last, name,
      found->name() + " violates " + name + ": " + found->explanation +
          (legend.empty() ? "" : " (" + shortened(join(legend, ", "), 200) + ")"));
}

Judgement judge_model(const Recording& recording, const Settings& settings,
                      const isolation::Result& result, const ConsistencyModel& model) {
  if (result[model.weaker] == isolation::Verdict::Violated)
    return isolation_violation(recording, settings, result, model);
  if (result[model.stronger] == isolation::Verdict::Holds) return {};
  if (result[model.stronger] == isolation::Verdict::Unknown) {
    return Judgement::undecided(
        "the search budget ran out: the transactions have too many possible orders");
  }
  return Judgement::undecided("the history is " + std::string(level_name(model.weaker)) +
                              " but not " + std::string(level_name(model.stronger)) +
                              ", and Ordain cannot check " + std::string(model.name) +
                              ", which lies between them");
}

}  // namespace

std::vector<std::string> consistency_model_names() {
  std::vector<std::string> out;
  for (const ConsistencyModel& model : kConsistencyModels) out.emplace_back(model.name);
  return out;
}

Judgement check_transactions(const Recording& recording, const Settings& settings) {
  if (recording.operations().empty()) return {};
  isolation::Result result;
  try {
    result = check_isolation(isolation::import_transactions(recording.history()), kIsolationBudget);
  } catch (const InputError& error) {
    return Judgement::undecided(error.problems().front().message);
  }
  const std::vector<std::string>& wanted = settings.consistency_models;
  Judgement out;
  for (const ConsistencyModel& model : kConsistencyModels) {
    if (std::find(wanted.begin(), wanted.end(), model.name) == wanted.end()) continue;
    Judgement judged = judge_model(recording, settings, result, model);
    if (judged.kind == Judgement::Kind::violated) return judged;
    if (out.kind == Judgement::Kind::holds) out = std::move(judged);
  }
  return out;
}

}  // namespace ordain::maelstrom
