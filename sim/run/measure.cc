#include "sim/run/measure.h"

#include <algorithm>
#include <map>
#include <optional>

#include "sim/disk/disk_effect.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/message_fates.h"
#include "sim/run/meter_outages.h"
#include "sim/run/meter_test_counts.h"
#include "sim/run/run.h"

namespace ordain {
namespace meter {

// Follows each client's request through the messages that it causes. What a write holds back is
// caused by what caused the write.
class Causes {
 public:
  explicit Causes(uint32_t servers) : servers_(servers) {}

  // Returns nothing if a timer or another operation has caused the response.
  std::optional<int64_t> hops_of(const TraceEvent& response, Duration latency) {
    const Chain& chain = now_[response.node];
    if (chain.client != response.node || response.time - chain.sent > latency) return std::nullopt;
    return chain.hops;
  }

  void on(const TraceEvent& event) {
    fates_.take(event);
    of_send_.emplace_back();
    switch (event.kind) {
      case EventKind::start:
      case EventKind::timer:
        now_[event.node] = {};
        break;
      case EventKind::send:
        of_send_.back() = event.node.value >= servers_ && event.node != event.peer
                              ? Chain{event.time, event.node}
                              : now_[event.node];
        break;
      case EventKind::deliver:
        deliver(event);
        break;
      case EventKind::write:
        of_write_[{event.node, event.a}] = now_[event.node];
        break;
      case EventKind::durable:
        now_[event.node] = of_write_[{event.node, event.a}];
        break;
      default:
        break;
    }
  }

 private:
  struct Chain {
    Time sent{};              // of the request
    NodeId client = kNoNode;  // none if no request began the chain
    uint32_t hops = 0;
  };

  void deliver(const TraceEvent& event) {
    const uint32_t send = fates_.other_ends().back();
    Chain& chain = now_[event.node] = send == MessageFates::kNone ? Chain{} : of_send_[send];
    if (event.node != event.peer) ++chain.hops;  // to oneself takes no time
  }

  MessageFates fates_;
  std::vector<Chain> of_send_;  // by event
  std::map<std::pair<NodeId, uint64_t>, Chain> of_write_;
  std::map<NodeId, Chain> now_;
  uint32_t servers_;
};

// How long sites are blocked. Whoever crashes in doubt is in doubt again when it is back.
class Doubts {
 public:
  Doubts(RunMeasures& out, const BlockedFacts& facts) : out_(out), facts_(facts) {}

  void on(const TraceEvent& event) {
    const Fact& fact = event.fact;
    if (fact.type->tag == facts_.begin.tag) {
      open_.emplace(std::pair{event.node, fact.words[facts_.begin.subject]}, event.time);
    }
    if (fact.type->tag != facts_.end.tag) return;
    const auto began = open_.extract({event.node, fact.words[facts_.end.subject]});
    if (facts_.length != kNoFactWord) {
      lasted({static_cast<int64_t>(fact.words[facts_.length])});
    } else if (!began.empty()) {
      lasted(event.time - began.mapped());
    }
  }
  void end(Time now) {
    for (const auto& [about, since] : open_) lasted(now - since);
  }

 private:
  void lasted(Duration time) {
    ++out_.doubts;
    out_.in_doubt += time;
    out_.longest_doubt = std::max(out_.longest_doubt, time);
  }
  RunMeasures& out_;
  BlockedFacts facts_;
  std::map<std::pair<NodeId, uint64_t>, Time> open_;
};

}  // namespace meter

struct Meter::Parts {
  explicit Parts(const MeasureOptions& options)
      : outages(out, options.outage), doubts(out, options.blocked) {
    for (const LeaderFact& leader : options.leaders) leaders.emplace_back(leader.tag, kNoNode);
    if (leaders.empty()) leaders.emplace_back(options.leader.tag, kNoNode);
    if (options.test) test.emplace(out.test, *options.test);
    if (!test && leaders.size() == 1) causes.emplace(options.servers);
  }

  void fact(const TraceEvent& event) {
    doubts.on(event);
    auto& [tag, leader] = leaders[event.channel < leaders.size() ? event.channel : 0];
    if (event.fact.type->tag != tag) return;
    ++out.elections;
    if (leader.valid() && event.node != leader) ++out.leader_changes;
    leader = event.node;
  }

  void operation(const TraceEvent& event) {
    if (event.op.phase == OpPhase::invoke) return outages.invoke(event);
    const Duration latency = outages.complete(event);
    if (event.op.phase == OpPhase::indeterminate) return;
    out.latencies_ns.push_back(latency.ns);
    if (!causes) return;
    if (const auto hops = causes->hops_of(event, latency)) out.message_delays.push_back(*hops);
  }

  RunMeasures out;
  meter::Outages outages;
  meter::Doubts doubts;
  std::optional<meter::Causes> causes;
  std::optional<meter::TestCounts> test;
  std::vector<std::pair<uint64_t, NodeId>> leaders;  // each group's fact tag and last leader
  std::vector<TraceEvent> faults;
  std::optional<Time> last;
};

Meter::Meter(const MeasureOptions& options) : parts_(std::make_unique<Parts>(options)) {}

Meter::~Meter() = default;

void Meter::take(const TraceEvent& event) {
  Parts& parts = *parts_;
  if (parts.causes) parts.causes->on(event);
  if (parts.test) {
    parts.test->take(event);
    if (parts.out.test.has_faults && is_notable(event)) parts.faults.push_back(event);
  } else if (event.kind == EventKind::send) {
    parts.out.bytes_sent += event.payload.bytes();
  }
  if (event.kind == EventKind::fact) parts.fact(event);
  if (event.kind == EventKind::operation) parts.operation(event);
  if (event.kind == EventKind::output) parts.out.finished_ns.assign(1, event.time.ns);
  if (event.kind == EventKind::crash) parts.outages.crash(event.node, event.time);
  parts.last = event.time;
}

const MessageTraffic& Meter::traffic() const { return parts_->out.test.traffic; }

const std::vector<TraceEvent>& Meter::fault_events() const { return parts_->faults; }

RunMeasures Meter::finish(const RunResult& result) {
  for (const char* harmless : {kDiskError, kStuckWrite}) {
    if (parts_->test) parts_->out.test.data_losses -= count_of_effect(result.faults, harmless);
  }
  return finish();
}

RunMeasures Meter::finish() {
  if (parts_->last) {
    parts_->outages.end(*parts_->last);
    parts_->doubts.end(*parts_->last);
  }
  return std::move(parts_->out);
}

void RunMeasures::add(const RunMeasures& other) {
  latencies_ns.insert(latencies_ns.end(), other.latencies_ns.begin(), other.latencies_ns.end());
  message_delays.insert(message_delays.end(), other.message_delays.begin(),
                        other.message_delays.end());
  finished_ns.insert(finished_ns.end(), other.finished_ns.begin(), other.finished_ns.end());
  bytes_sent += other.bytes_sent;
  longest_silence = std::max(longest_silence, other.longest_silence);
  unavailable += other.unavailable;
  outages += other.outages;
  elections += other.elections;
  doubts += other.doubts;
  longest_doubt = std::max(longest_doubt, other.longest_doubt);
  in_doubt += other.in_doubt;
  leader_changes += other.leader_changes;
}

RunMeasures measure(const std::vector<TraceEvent>& trace, const MeasureOptions& options) {
  Meter meter(options);
  for (const TraceEvent& event : trace) meter.take(event);
  return meter.finish();
}

int64_t percentile(const std::vector<int64_t>& sorted, uint32_t percent) {
  if (sorted.empty()) return 0;
  const uint64_t rank = (sorted.size() * percent + 99) / 100;
  return sorted[std::max<uint64_t>(rank, 1) - 1];
}

}  // namespace ordain
