// What a run cost and how it served its clients: the figures by which protocols are compared under
// the same faults. All are integers of virtual time and counts of events; they come from the trace
// alone, and no figure needs to know the protocol.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/time.h"
#include "sim/core/group.h"
#include "sim/core/trace.h"
#include "sim/fault/declared_facts.h"

namespace ordain {

struct RunResult;

// The messages that a test of programs has sent.
struct MessageTraffic {
  struct Part {
    uint64_t total = 0;
    std::map<std::string, uint64_t> by_type{};               // only the first 1,000 types
    std::pair<std::string, uint64_t> most_frequent() const;  // the count is 0 if there is none
  };
  Part clients{};  // by or to a client, or a lab's driver
  Part servers{};  // all others, including those of services

  uint64_t total() const { return clients.total + servers.total; }
  void take(const TraceEvent& event, const Groups& groups);
};

// How much a test of programs has exercised.
struct TestMeasures {
  struct Share {
    uint64_t ok = 0, ended = 0;
    BOOST_DESCRIBE_CLASS(Share, (), (ok, ended), (), ())
  };
  // An operation belongs to the phase in which it ends.
  struct Phases {
    Share before_faults, during_faults, after_healing;
    BOOST_DESCRIBE_CLASS(Phases, (), (before_faults, during_faults, after_healing), (), ())
  };
  Phases operations{};
  std::map<std::string, Phases> by_client{};
  MessageTraffic traffic{};
  bool has_faults = false;
  uint64_t partitions = 0;
  uint64_t effective_partitions = 0;  // a partition dropped a message while these were in force
  uint64_t restarts = 0, data_losses = 0, pauses = 0, clock_changes = 0, version_changes = 0;
  Share stops{};  // ok: the server exited within its grace period
  Share admin_commands{};
};

struct RunMeasures {
  // Of the operations that were answered (ok or failed), in the order of their answers.
  std::vector<int64_t> latencies_ns;
  // How many messages lay one behind the other between the client's last request and the answer:
  // two are a round trip. An operation that waited for a timer or another operation has no entry.
  std::vector<int64_t> message_delays;

  // Of runs that make files: when the last one was there.
  std::vector<int64_t> finished_ns;

  uint64_t bytes_sent = 0;  // in the canonical encoding, which spends 8 bytes on each integer

  // Outages: periods in which clients tried and none was served. A timeout or a program's error
  // does not end one; a C++ protocol's negative answer, such as an abort, does.
  Duration longest_silence;
  Duration unavailable;  // all that lasted longer than the threshold, together
  uint64_t outages = 0;  // how many those were

  uint64_t elections = 0;       // reports of the leader fact
  uint64_t leader_changes = 0;  // those after which another node leads than before

  // The periods in which a node was blocked (BlockedFacts).
  uint64_t doubts = 0;
  Duration longest_doubt;
  Duration in_doubt;  // all of them together

  // add() does not pool the next two.
  Time longest_outage_start{};
  TestMeasures test{};  // see MeasureOptions::test

  void add(const RunMeasures& other);  // pooled: lists joined, the longest silence kept
};

struct MeasureOptions {
  uint32_t servers = 0;  // nodes from there on are clients
  Duration outage = milliseconds(250);
  LeaderFact leader{};
  BlockedFacts blocked{};
  // By group; they replace `leader`. With several groups, message delays are left out.
  std::vector<LeaderFact> leaders{};
  // The nodes of a test of programs. If set, RunMeasures::test replaces message delays and bytes.
  std::optional<Groups> test{};
};

// Takes a trace event by event, so that nobody has to keep it.
class Meter {
 public:
  explicit Meter(const MeasureOptions& options);
  ~Meter();
  void take(const TraceEvent& event);
  // With MeasureOptions::test: the messages so far, and the faults with their ends.
  const MessageTraffic& traffic() const;
  const std::vector<TraceEvent>& fault_events() const;
  // Call one of these, once. TestMeasures::data_losses needs the result.
  RunMeasures finish();
  RunMeasures finish(const RunResult& result);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

RunMeasures measure(const std::vector<TraceEvent>& trace, const MeasureOptions& options);

// The nearest-rank percentile, 1 to 100, of a sorted list; 0 of an empty one.
int64_t percentile(const std::vector<int64_t>& sorted, uint32_t percent);

}  // namespace ordain
