#include "sim/run/measure.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/core/output.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/maintenance.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/message_fates.h"
#include "sim/run/run.h"
#include "sim/world/driver_node.h"

namespace ordain {
namespace meter {

// Measures the outages, and the time for which each operation waits.
class Outages {
 public:
  Outages(RunMeasures& out, Duration threshold) : out_(out), threshold_(threshold) {}

  void invoke(const TraceEvent& event) {
    if (open_.emplace(std::pair{event.node, event.op.number}, event.time).second) {
      waiting_since_.insert(event.time);
    }
  }

  // Returns the operation's latency.
  Duration complete(const TraceEvent& event) {
    const OpEvent& op = event.op;
    const Time now = event.time, since = start(now), invoked = remove({event.node, op.number}, now);
    const check::NamedCall* call = check::named_call(op);
    const bool failed = op.phase == OpPhase::failed;
    const bool is_final = call != nullptr && call->is_final;
    if (op.phase == OpPhase::ok || (failed && call == nullptr && op.asked)) {
      // No client tries during the pause before the final reads.
      const bool follows_pause = is_final && (!failing_ || failing_->last < invoked);
      if (follows_pause && failing_) close(since, failing_->last);
      close(follows_pause ? std::max(invoked, last_end_) : since, now);
    } else if (!(failed && call != nullptr && call->f == "cas") && (!is_final || failing_)) {
      // A failed cas may have found another value, and a final read may be retried at a follower.
      failing_ = Failing{since, now};
    }
    return now - invoked;
  }

  // A crashed client no longer waits.
  void crash(NodeId node, Time now) {
    const Time since = start(now);
    const size_t before = open_.size();
    for (auto op = open_.lower_bound({node, 0}); op != open_.end() && op->first.first == node;) {
      remove((op++)->first, now);
    }
    if (open_.size() == before) return;
    failing_ = Failing{since, now};
    if (open_.empty()) close(since, now);
  }

  void end(Time now) {
    if (!open_.empty()) close(start(now), now);
    if (failing_) close(failing_->since, failing_->last);
  }

 private:
  struct Failing {
    Time since, last;  // the start of the outage, and its latest failure
  };

  Time start(Time now) const {
    if (failing_) return failing_->since;
    return open_.empty() ? now : std::max(last_end_, *waiting_since_.begin());
  }
  // Returns the time of the invocation, or `now` if the operation is not open.
  Time remove(std::pair<NodeId, uint64_t> id, Time now) {
    const auto op = open_.extract(id);
    if (op.empty()) return now;
    waiting_since_.erase(waiting_since_.find(op.mapped()));
    return op.mapped();
  }
  void close(Time since, Time until) {
    failing_.reset();
    last_end_ = until;
    const Duration length = until - since;
    if (length > out_.longest_silence) {
      out_.longest_silence = length;
      out_.longest_outage_start = since;
    }
    if (length <= threshold_) return;
    out_.unavailable += length;
    ++out_.outages;
  }

  RunMeasures& out_;
  Duration threshold_;
  std::map<std::pair<NodeId, uint64_t>, Time> open_;  // by client and number
  std::multiset<Time> waiting_since_;                 // of the same operations
  Time last_end_;
  std::optional<Failing> failing_;
};

// Counts a test's messages, its successes in each phase, and the effects of its faults.
class TestCounts {
 public:
  TestCounts(TestMeasures& out, Groups groups) : out_(out), groups_(std::move(groups)) {}

  void take(const TraceEvent& event) {
    const EventKind kind = event.kind;
    out_.traffic.take(event, groups_);
    if (kind == EventKind::operation && event.op.phase != OpPhase::invoke) {
      take_completion(event);
    } else if (kind == EventKind::phase) {
      healed_ = event.a > 0;
    } else if (kind == EventKind::log) {
      out_.data_losses += event.payload.as<LogLine>().remark == Remark::data_loss ? 1 : 0;
      out_.has_faults = out_.has_faults || out_.data_losses > 0;
    } else if (is_notable(event) || kind == EventKind::drop || kind == EventKind::duplicate ||
               kind == EventKind::corrupt) {
      take_fault(event);
    }
  }

 private:
  void take_completion(const TraceEvent& event) {
    for (auto* phases : {&out_.operations, &out_.by_client[groups_.name(event.node)]}) {
      TestMeasures::Share& share = healed_           ? phases->after_healing
                                   : out_.has_faults ? phases->during_faults
                                                     : phases->before_faults;
      ++share.ended;
      share.ok += event.op.phase == OpPhase::ok ? 1 : 0;
    }
  }

  void take_maintenance(const TraceEvent& event) {
    if (event.kind == EventKind::crash && stopping_.erase(event.node) > 0) {
      ++out_.stops.ended;
      out_.stops.ok += event.note && event.note->is_exit ? 1 : 0;
    }
    if (event.kind != EventKind::maintenance) return;
    const MaintenanceStep step = event.payload.as<MaintenanceOrder>().step;
    if (step == MaintenanceStep::stop) stopping_.insert(event.node);
    if (step == MaintenanceStep::install) ++out_.version_changes;
    if (step == MaintenanceStep::succeed) ++out_.admin_commands.ok;
    if (step == MaintenanceStep::succeed || step == MaintenanceStep::fail)
      ++out_.admin_commands.ended;
  }

  void take_fault(const TraceEvent& event) {
    take_maintenance(event);
    out_.restarts += event.kind == EventKind::start ? 1 : 0;
    // A crash without a note is the node's own failure.
    if (healed_ || (event.kind == EventKind::crash && event.detail == 0 && !event.note)) return;
    out_.has_faults = true;
    out_.pauses += event.kind == EventKind::pause ? 1 : 0;
    out_.clock_changes += event.kind == EventKind::clock ? 1 : 0;
    if (event.kind == EventKind::partition) {
      ++out_.partitions;
      idle_partitions_.insert(event.a);
    } else if (event.kind == EventKind::heal) {
      std::erase_if(idle_partitions_,
                    [&](uint64_t id) { return id == event.a || event.a == ~uint64_t{0}; });
    } else if (event.kind == EventKind::drop &&
               static_cast<DropCause>(event.detail) == DropCause::partition) {
      out_.effective_partitions += idle_partitions_.size();
      idle_partitions_.clear();
    }
  }

  TestMeasures& out_;
  Groups groups_;
  bool healed_ = false;
  std::set<NodeId> stopping_;
  std::set<uint64_t> idle_partitions_;  // in force, and without an effect so far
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

std::pair<std::string, uint64_t> MessageTraffic::Part::most_frequent() const {
  std::pair<std::string, uint64_t> most;
  for (const auto& type : by_type) {
    if (type.second > most.second) most = type;
  }
  return most;
}

void MessageTraffic::take(const TraceEvent& event, const Groups& groups) {
  constexpr size_t kMostTypes = 1000;
  if (event.kind != EventKind::send) return;
  const auto is_client = [&, driver = driver_node(groups)](NodeId node) {
    return node.value - groups[0].servers < groups[0].clients || node == driver;
  };
  Part& part = is_client(event.node) || is_client(event.peer) ? clients : servers;
  ++part.total;
  const std::string type = shortened(std::string(event.payload.name()), 40);
  if (part.by_type.size() < kMostTypes || part.by_type.contains(type)) ++part.by_type[type];
}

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
    if (causes) out.message_delays.push_back(causes->of(event.node));
  }

  RunMeasures out;
  meter::Outages outages;
  meter::Doubts doubts;
  std::optional<meter::Causes> causes;
  std::optional<meter::TestCounts> test;
  std::vector<std::pair<uint64_t, NodeId>>
      leaders;  // by group: the fact's tag, and the last leader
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
