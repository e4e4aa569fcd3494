// The properties of Jepsen's and Maelstrom's workloads: weaker than linearizability, and cheap.
// Each key of a history is checked separately. tools/docs/checking-histories.md has the rules.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/model/model.h"
#include "sim/check/order/verdict.h"

namespace ordain::check::workload {

enum class Workload : uint8_t {
  Bank,
  Counter,
  Set,
  LongFork,
  SetFull,
  Broadcast,
  GCounter,
  PnCounter,
  UniqueIds,
  TotalQueue,
  Echo,
  Kafka,
  EventualKv,
  Jobs
};

const char* name_of(Workload workload);
const std::vector<std::string>& workload_names();
Workload parse_workload(std::string_view name);   // throws InputError
Workload guess_workload(const History& history);  // throws InputError

// Returns the model that has the workload's kind of state, if there is one.
std::optional<Model> model_of(Workload workload);

// Returns whether the history has an operation that only a workload knows, such as broadcast.
bool has_workload_operations(const History& history);

// Returns whether the history adds to a counter or set and has final reads, which is how the tests
// of eventually consistent systems end.
bool has_final_reads(const History& history);

struct Options {
  std::optional<Value> initial{};  // of every object; default: what the history gives
  bool negative_balances = false;  // whether a bank allows overdrafts
};

// An Unknown verdict has findings named "undecided" that give the reasons. Throws InputError for an
// operation or an initial state that does not fit the workload.
order::Verdict check_workload(const History& history, Workload workload,
                              const Options& options = {});

// Returns echo or kafka if the function belongs to one of them. No model has these functions.
std::optional<Workload> workload_with(std::string_view f);

}  // namespace ordain::check::workload
