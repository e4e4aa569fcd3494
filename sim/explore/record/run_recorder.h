// Makes the record of a run from its events and its nodes' states.
#pragma once

#include <deque>
#include <map>
#include <tuple>

#include "sim/core/trace_selector.h"
#include "sim/core/vector_clock.h"
#include "sim/explore/counterexample/headline.h"
#include "sim/explore/record/file_recorder.h"
#include "sim/explore/record/frequent_facts.h"
#include "sim/explore/record/key_events.h"
#include "sim/explore/record/role_spans.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {

class RunRecorder {
 public:
  // `world` is at its start. It may be null for programs, whose states are opaque; end_step() is
  // then not needed. `registry` and `prepared` must outlive the recorder. Describing each message
  // takes about as long as simulating it.
  RunRecorder(const Registry& registry, const PreparedRun& prepared, const World* world,
              bool keeps_messages);
  RunRecorder(const RunRecorder&) = delete;
  RunRecorder& operator=(const RunRecorder&) = delete;

  void take(const TraceEvent& event);
  // For an overview, these two replace take(), and the record gets no entries. skim() sees each
  // event as a TraceSelector does, and returns whether take_outline() needs it.
  bool skim(EventKind kind, NodeId node, TracePoint at, uint16_t channel, const Fact* fact) {
    roles_.touch(node, at);
    if (fact == nullptr) return (kind_bits(kind) & kTrafficKinds) == 0;
    FrequentFacts::Report* place = frequent_.postpone(fact->type, at.event);
    if (place == nullptr) return true;
    *place = {*fact, at.event, at.time, node, step_, channel};
    return roles_.reads(*fact->type, channel);
  }
  // Returns the event with its sentence, or null.
  const KeyEvent* take_outline(const TraceEvent& event);
  void end_step(const World& world);  // after the events of the start, and of each step
  RunRecord finish(const RunResult& result);

 private:
  // The first and the latest entries of one kind.
  struct Entries {
    std::deque<RecordEntry> first, latest;
  };
  // The points at which a server has sent its messages to one client.
  struct Responses {
    std::map<uint64_t, TracePoint> sent;  // the latest ones, by their numbers
    std::optional<TracePoint> delivered;  // that of the last one that has arrived
  };

  void next_step();
  void add(RecordEntry entry);
  void take_operation(const TraceEvent& event);
  void take_deviation(const TraceEvent& event);
  void take_message(const TraceEvent& event);
  void take_response(const TraceEvent& event);
  void finish_faults(RunRecord& out) const;

  const Registry& registry_;
  const Scenario& scenario_;
  Names names_;
  FactPhrases phrases_;
  bool keeps_messages_, infers_steps_;
  Headline headline_;
  FaultSpans faults_;
  RoleSpans roles_;
  KeyEvents events_;
  FrequentFacts frequent_;
  FileRecorder files_{names_};
  Entries entries_[static_cast<size_t>(EntryKind::log) + 1];
  // The open operations and messages, by node, sender and number.
  std::map<std::tuple<NodeId, NodeId, uint64_t>, RecordEntry> open_;
  std::map<std::pair<NodeId, NodeId>, Responses> responses_;  // by client and server
  MessageId delivered_{};  // the response that caused the current step, if one did
  std::optional<TracePoint> liveness_;
  uint64_t entry_count_ = 0;
  uint32_t step_ = 0;
};

}  // namespace ordain
