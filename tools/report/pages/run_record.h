// Collects the events that a run's page shows, in bounded memory, and selects those that fit it.
#pragma once

#include <ordain/run.h>

#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "sim/core/vector_clock.h"
#include "sim/explore/counterexample/headline.h"
#include "sim/run/export/narrator.h"
#include "tools/report/fault_spans.h"

namespace ordain::report {

// An `effect` is Ordain's remark on a program, such as the data that a power loss has dropped.
BOOST_DEFINE_ENUM_CLASS(EntryKind, fault, recovery, effect, fact, operation, message, log)

struct RecordEntry {
  EntryKind kind = EntryKind::log;
  NodeId node;          // the client of an operation, the receiver of a message; may be invalid
  TracePoint from, to;  // they differ only for an operation or a message
  std::string text;
  NodeId peer{};  // the server of an operation, if it is known, or the sender of a message
  // Of an operation. A message is `ok` if it was delivered, and `failed` if it was dropped.
  OpPhase outcome = OpPhase::invoke;
  bool is_withheld = false;  // an override delays the message for ever
};

struct Leadership {
  NodeId node;
  TracePoint from, to;
  uint64_t shard = 0;
};

// A role other than the leader's.
struct RolePeriod {
  NodeId node;
  TracePoint from, to;
  std::string name;
};

class RunRecord {
 public:
  // Describing each message takes about as long as simulating it.
  enum class Messages : uint8_t { kept, omitted };
  RunRecord(const Registry& registry, const PreparedRun& prepared,
            Messages messages = Messages::kept);

  // Makes a run with these options call take(), besides their callbacks.
  void watch(api::RunOptions& options);
  void take(const TraceEvent& event, const Names& names);  // requires the events in their order

  // Returns entries in the order of their ends, which fill at most about `bytes` of a page. Each
  // node keeps those nearest to the `key_events`, and to a lesser degree to the faults.
  std::vector<RecordEntry> select(const std::vector<uint64_t>& key_events, size_t bytes) const;
  uint64_t size() const { return size_; }  // including the entries that were not kept
  const Headline& headline() const { return headline_; }
  const FaultSpans& faults() const { return faults_; }
  const std::vector<Leadership>& leaders() const { return leaders_; }
  const std::vector<RolePeriod>& roles() const { return roles_; }
  std::string about(const std::string& property) const;  // "" if the protocols lack it

 private:
  // The first and the latest entries of one kind.
  struct Stream {
    std::deque<RecordEntry> first, latest;
  };

  void add(RecordEntry entry);
  void take_operation(const TraceEvent& event, const Groups& groups);
  void take_message(const TraceEvent& event, const Names& names);
  void take_fact(const TraceEvent& event, const Names& names);
  void track_role(const TraceEvent& event, const Groups& groups);
  void track_leader(const TraceEvent& event, const Groups& groups);

  Names watched_{Groups(), {}};
  FactPhrases phrases_;
  bool keeps_messages_;
  std::vector<LeaderFact> leader_facts_;  // by group
  std::map<std::string, std::string> properties_;
  Stream streams_[static_cast<size_t>(EntryKind::log) + 1];
  // The open operations and messages, by node, sender and number.
  std::map<std::tuple<NodeId, NodeId, uint64_t>, RecordEntry> open_;
  MessageId delivered_{};  // the message that caused the current step, if one did
  Headline headline_;
  FaultSpans faults_;
  std::vector<Leadership> leaders_;
  std::vector<RolePeriod> roles_;
  uint64_t size_ = 0;
};

}  // namespace ordain::report
