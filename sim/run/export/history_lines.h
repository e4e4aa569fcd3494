// Turns the operations that a run recorded into the events of a history, in Ordain's own shape or
// in the shape that Jepsen's checkers read. The manual describes both; history.h writes them as
// text.
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/check/value.h"
#include "sim/core/group.h"
#include "sim/core/operation.h"
#include "sim/run/export/history_format.h"

namespace ordain {

// The facts about one group's store that its operations do not show.
struct HistoryStore {
  std::optional<check::Value> initial;  // of each key; none: not known
  bool bank = false;                    // even if the run made no transfer
  bool fenced_locks = false;            // without leases, a refused release is an observation
  bool eventual = false;                // the store promises eventual consistency only
  check::Value test{};                  // Protocol::history_check
};

struct HistoryOptions {
  HistoryDialect dialect = HistoryDialect::ordain;
  std::vector<HistoryStore> stores;  // by group; may be empty
};

struct HistoryLine {
  uint64_t index = 0;
  Time time;
  OpPhase phase = OpPhase::invoke;
  uint64_t process = 0;
  std::string_view client;  // empty but for an invocation
  std::string_view function;
  std::string_view group;  // empty unless the history has several stores
  std::optional<uint64_t> key;
  check::Value value;
  bool exact = false;  // an observation that Knossos would ignore: a read of nil, or a refusal
  // These two are set on the first event of each object.
  std::optional<check::Value> initial;
  bool eventual = false;
  // These two are set only for a check::NamedCall.
  bool is_final = false;
  check::Value error{};
  check::Value test{};                    // only on the first event
  std::string_view server{};              // the last of NamedCall::servers
  const std::string* key_word = nullptr;  // a story's word for `key`
  bool is_probe = false;
  std::string_view response{};  // NamedCall::response
};

// Calls `write` for each event in order. The line's views are valid during the call only.
void for_each_history_line(const std::vector<OpRecord>& history, const Groups& nodes,
                           const HistoryOptions& options,
                           const std::function<void(const HistoryLine&)>& write);

// Whether the record asks for a lock with a lease. Knossos has no model of such locks.
bool asks_for_lease(const OpRecord& record);

}  // namespace ordain
