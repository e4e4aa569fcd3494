// What happened in a run: roles, faults, operations, key events and the violation. The terminal,
// the pages and the explorer only draw it. api::RunOptions::keep_record asks for one.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/explore/record/fault_spans.h"

namespace ordain {

struct FileRecord;  // file_record.h
struct RunResult;
struct Scenario;

// A period in which a running server had one role. A server that is down has none. The spans of one
// server overlap only if it leads several shards.
struct RoleSpan {
  NodeId node;
  TracePoint from, to;
  std::string name;    // "leader", "follower", "coordinator", "in doubt", "worker"
  bool leads = false;  // a leader, proposer, coordinator, master, driver or controller
  uint64_t shard = 0;
};

// An `effect` is Ordain's remark on a program, such as the data that a power loss has dropped.
BOOST_DEFINE_ENUM_CLASS(EntryKind, fault, recovery, effect, fact, operation, message, log)

struct RecordEntry {
  EntryKind kind = EntryKind::log;
  NodeId node;          // the client of an operation, the receiver of a message; may be invalid
  TracePoint from, to;  // they differ only for an operation or a message
  std::string text;     // of a fact, an operation or a message: without the node's name
  NodeId peer{};        // the server of an operation, if it is known, or the sender of a message
  // Of an operation. A message is `ok` if it was delivered, and `failed` if it was dropped.
  OpPhase outcome = OpPhase::invoke;
  bool is_withheld = false;  // an override delays the message for ever
  // Of an operation: when `peer` sent its response. Without a response, it equals `from`.
  TracePoint answered{};
};

struct KeyEvent {
  TracePoint at;
  uint32_t step = 0;  // of the run; 0 is its start
  NodeId node{};      // invalid for an event of the whole cluster
  EventKind kind = EventKind::fact;
  std::string topic{};        // the name of a fact or of a kind of fault; may be empty
  std::string text{};         // a sentence: "n2 becomes the leader of term 3"
  std::string explanation{};  // of a fact, if the protocol has one
  bool is_major = false;      // a fault, a recovery, a phase or a milestone
  uint16_t story_entry = 0;   // the entry that begins or ends here, counted from 1
  // 0: never omitted (a story's events, the outcome, the start of the liveness phase). The others
  // are numbered from 1 in the order in which a growing summary adds them.
  uint32_t rank = kUnranked;
  uint64_t similar = 1;         // how many events of the run have this topic
  std::optional<Time> until{};  // of a fault that lasts and ends; its end has no rank of its own
  const FactType* fact = nullptr;

  static constexpr uint32_t kUnranked = UINT32_MAX;
};

// Lists are in the order of time, and lack the middle of a very long run. A span that lasts until
// the run ends has `to` equal to `end`.
struct RunRecord {
  TracePoint end;
  std::optional<TracePoint> liveness;  // when that phase began
  std::vector<RoleSpan> roles;
  std::vector<FaultSpan> faults;     // including all downtime and pauses
  std::vector<RecordEntry> entries;  // by their ends
  uint64_t entry_count = 0;          // including those that were not kept
  std::vector<KeyEvent> events;      // all that have a sentence, except operations and messages
  std::shared_ptr<const FileRecord> files{};   // null unless programs have used their disks
  std::vector<PartitionedSpan> partitioned{};  // empty for programs

  std::optional<Violation> violation;  // main_violation()
  std::string headline;                // the violation in one sentence, without a full stop
  std::string property_about;          // the violated property's description; may be empty

  // Returns the `most` events that best tell the run, or more if more have rank 0.
  std::vector<KeyEvent> key_events(size_t most = 12) const;
  // Returns entries whose costs add up to at most `budget`. Each node keeps those nearest to the
  // events with the given numbers, and to a lesser degree to the faults.
  std::vector<RecordEntry> entries_near(
      const std::vector<uint64_t>& numbers, size_t budget,
      const std::function<size_t(const RecordEntry&)>& cost) const;
};

// Returns the violation that the scenario has saved, or null if it has none or the run lacks it.
const Violation* saved_violation(const Scenario& scenario, const RunResult& result);
// Returns the violation by which every report names the run: the one that a repro was saved for,
// and otherwise the first. Returns null if there is none.
const Violation* main_violation(const Scenario& scenario, const RunResult& result);

}  // namespace ordain
