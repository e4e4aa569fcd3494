// One node's disk in a timed run: its settings, and the write and the reads that are in progress.
// The world carries out the effects that its barrier releases.
#pragma once

#include "sim/disk/barrier.h"
#include "sim/world/parts/timers.h"

namespace ordain::detail {

class NodeDisk : public Barrier {
 public:
  explicit NodeDisk(NodeId node) : node_(node) {}

  const DiskConfig& config() const { return config_; }
  // A write that has waited for a stuck disk goes on.
  void configure(Environment& env, const DiskConfig& config);
  void note_fault() { has_had_fault_ = true; }
  // Returns whether a write is durable at once, so that no effect has to wait.
  bool writes_through(const Choices& choices) const {
    return is_plain_ && disk.settled() && !choices.watched();
  }

  // Starts a write of all queued records. Returns whether it takes no time; otherwise an event
  // marks its end.
  bool begin_write(Environment& env, uint32_t incarnation);
  bool write_fails() const { return batch_.failed; }
  // One of these three ends the write. The first returns the last durable record.
  uint64_t complete_write(Environment& env);
  void fail_write(Environment& env) const;
  void suspend_write(uint32_t incarnation) { stuck_in_ = incarnation; }

  void read(Environment& env, const Effect& effect, Timers& timers);
  // Counts and traces a fault that the disk's settings have caused.
  void report(Environment& env, DiskFault fault, uint64_t number) const;

  // At healing, the write and the reads in progress take no longer than on the repaired disk.
  void repair(Environment& env);
  void hasten_write(Environment& env, uint32_t slot);
  void hasten_reads(Environment& env, Timers& timers);

 private:
  struct Read {
    uint32_t place = 0;  // of its timer
    Time done;
    uint64_t bytes = 0;
  };
  void schedule_end(Environment& env, Time at, uint32_t incarnation) const;

  NodeId node_;
  bool is_plain_ = true;  // its settings have neither latency nor faults of writes
  bool has_had_fault_ = false;
  DiskConfig config_;
  Disk::Batch batch_;
  std::vector<Read> reads_;           // kept only once it has had a fault
  std::optional<uint32_t> stuck_in_;  // the incarnation whose write is suspended
};

}  // namespace ordain::detail
