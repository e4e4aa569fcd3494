// A node's timers. Each has at most one entry in the queue: re-arming to a later deadline only
// moves the deadline, and the entry, when it comes up early, is put back (so that a heartbeat that
// re-arms an election timer at every message leaves no cancelled entries behind).
//
// A timer keeps its place once it has fired or was cancelled, until another one needs it. The few
// that most nodes have are found by looking at each; many are found by a hash of what names them.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/time.h"

namespace ordain {

struct TimerSlot {
  // `work`: it fires when a processor is done with something (sim/machine).
  enum class State : uint8_t { idle, armed, work };

  uint64_t key = 0;
  uint64_t nth = 0;  // of the settings of the node's timers, from 1: names its choices
  Time set;          // when that was
  Time deadline;
  Time queued_for;           // the moment of its queue entry
  uint32_t pending = kNone;  // the entry's slot
  int32_t drift_ppm = 0;     // of the node's clock when the timer was set
  uint16_t channel = 0;
  uint8_t name = 0;
  State state = State::idle;

  bool armed() const { return state != State::idle; }
  bool free() const { return !armed() && pending == kNone; }
  bool is(uint8_t other_name, uint64_t other_key, uint16_t other_channel) const {
    return key == other_key && name == other_name && channel == other_channel;
  }

  static constexpr uint32_t kNone = ~uint32_t{0};
};

class NodeTimers {
 public:
  // The timer's place, adding it when it is new.
  uint32_t place(uint8_t name, uint64_t key, uint16_t channel) {
    const uint32_t found = find(name, key, channel);
    return found != TimerSlot::kNone ? found : add(name, key, channel);
  }
  uint32_t find(uint8_t name, uint64_t key, uint16_t channel) const {
    if (!chains_.empty()) return find_in_chain(name, key, channel);
    for (uint32_t i = 0; i < slots_.size(); ++i) {
      if (slots_[i].is(name, key, channel)) return i;
    }
    return TimerSlot::kNone;
  }
  TimerSlot& operator[](uint32_t place) { return slots_[place]; }
  std::vector<TimerSlot>& slots() { return slots_; }
  const std::vector<TimerSlot>& slots() const { return slots_; }
  void clear() {
    slots_.clear();
    chains_.clear();
    next_looked_at_ = 0;
  }
  // How often a timer of this node was set, this time included: what its lateness is named by.
  uint64_t count_set() { return ++set_; }
  // The same for its work and reads.
  uint64_t count_work() { return ++work_; }

 private:
  static constexpr uint32_t kFew = 8;

  uint32_t add(uint8_t name, uint64_t key, uint16_t channel);
  uint32_t free_place();
  uint32_t find_in_chain(uint8_t name, uint64_t key, uint16_t channel) const;
  uint32_t& chain_of(const TimerSlot& slot);
  void link(uint32_t place);
  void unlink(uint32_t place);
  void index();

  std::vector<TimerSlot> slots_;
  // With many timers: the first place of each hash, then for each place the next of its hash.
  std::vector<uint32_t> chains_;
  uint32_t next_looked_at_ = 0;
  uint64_t set_ = 0, work_ = 0;
};

}  // namespace ordain
