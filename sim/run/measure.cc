#include "sim/run/measure.h"

#include <algorithm>
#include <map>
#include <optional>

#include "sim/run/export/message_fates.h"

namespace ordain {
namespace meter {

// Silences: how long operations wait while none is answered.
class Silence {
 public:
  Silence(RunMeasures& out, Duration threshold) : out_(out), threshold_(threshold) {}

  void invoked(NodeId client, Time now) {
    if (pending_ == 0) since_ = now;
    ++pending_;
    ++open_[client];
  }
  void answered(NodeId client, Time now) {
    close(now);
    over(client);
    since_ = now;
  }
  void given_up(NodeId client, Time now) {
    over(client);
    if (pending_ == 0) close(now);
  }
  // Nobody waits for what a crashed client had asked.
  void crashed(NodeId client, Time now) {
    const auto open = open_.find(client);
    if (open == open_.end() || open->second == 0) return;
    pending_ -= open->second;
    open->second = 0;
    if (pending_ == 0) close(now);
  }
  void end(Time now) {
    if (pending_ > 0) close(now);
  }

 private:
  void over(NodeId client) {
    --pending_;
    --open_[client];
  }
  void close(Time now) {
    const Duration silent = now - since_;
    out_.longest_silence = std::max(out_.longest_silence, silent);
    if (silent <= threshold_) return;
    out_.unavailable += silent;
    ++out_.outages;
  }

  RunMeasures& out_;
  Duration threshold_;
  uint64_t pending_ = 0;
  std::map<NodeId, uint64_t> open_;
  Time since_;
};

// How many messages lie behind what a node does now, one causing the next, since a timer fired or a
// client asked. What a write holds back is caused by what caused the write.
class Causes {
 public:
  explicit Causes(uint32_t servers) : servers_(servers) {}

  int64_t of(NodeId node) { return now_[node]; }

  void on(const TraceEvent& event) {
    fates_.take(event);
    of_send_.push_back(0);
    switch (event.kind) {
      case EventKind::start:
      case EventKind::timer:
        now_[event.node] = 0;
        break;
      case EventKind::send:
        of_send_.back() = event.node.value >= servers_ ? 0 : now_[event.node];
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
  void deliver(const TraceEvent& event) {
    const uint32_t send = fates_.other_ends().back();
    const int64_t behind = send == MessageFates::kNone ? 0 : of_send_[send];
    now_[event.node] = behind + (event.node == event.peer ? 0 : 1);  // to oneself takes no time
  }

  MessageFates fates_;
  std::vector<int64_t> of_send_;  // by event
  std::map<std::pair<NodeId, uint64_t>, int64_t> of_write_;
  std::map<NodeId, int64_t> now_;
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
      : causes(options.servers),
        silence(out, options.outage),
        doubts(out, options.blocked),
        leader_tag(options.leader.tag) {}

  void fact(const TraceEvent& event) {
    doubts.on(event);
    if (event.fact.type->tag != leader_tag) return;
    ++out.elections;
    if (leader.valid() && event.node != leader) ++out.leader_changes;
    leader = event.node;
  }

  void operation(const TraceEvent& event) {
    const std::pair id{event.node, event.op.number};
    if (event.op.phase == OpPhase::invoke) {
      asked[id] = event.time;
      return silence.invoked(event.node, event.time);
    }
    if (event.op.phase == OpPhase::indeterminate) return silence.given_up(event.node, event.time);
    silence.answered(event.node, event.time);
    out.latencies_ns.push_back((event.time - asked[id]).ns);
    out.message_delays.push_back(causes.of(event.node));
    asked.erase(id);
  }

  RunMeasures out;
  meter::Causes causes;
  meter::Silence silence;
  meter::Doubts doubts;
  uint64_t leader_tag;
  NodeId leader;
  std::map<std::pair<NodeId, uint64_t>, Time> asked;
  std::optional<Time> last;
};

Meter::Meter(const MeasureOptions& options) : parts_(std::make_unique<Parts>(options)) {}

Meter::~Meter() = default;

void Meter::take(const TraceEvent& event) {
  Parts& parts = *parts_;
  parts.causes.on(event);
  if (event.kind == EventKind::send) parts.out.bytes_sent += event.payload.bytes();
  if (event.kind == EventKind::fact) parts.fact(event);
  if (event.kind == EventKind::operation) parts.operation(event);
  if (event.kind == EventKind::output) parts.out.finished_ns.assign(1, event.time.ns);
  if (event.kind == EventKind::crash) parts.silence.crashed(event.node, event.time);
  parts.last = event.time;
}

RunMeasures Meter::finish() {
  if (parts_->last) {
    parts_->silence.end(*parts_->last);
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
