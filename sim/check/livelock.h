// Livelock: time passes, nodes are busy, and the cluster comes back to the same abstract state
// again and again. The abstract state is what each node reported last, by kind of fact and without
// its numbers: terms and indices may grow for ever in a livelock (Raft's split votes do).
//
// Progress starts the search again: a response to a client, or a fact of FactKind::progress.
//
// It only explains a goal that was missed; by itself a recurring state is no violation.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/number_map.h"
#include "sim/check/property.h"
#include "sim/core/fact.h"

namespace ordain {

class LivelockDetector {
 public:
  void on_fact(const FactEvent& event);
  void on_progress();

  // "livelock: the same facts (n1 became_candidate, n2 voted) came back 41 times in 9.8s", or ""
  // when none came back `kOften` times.
  std::string describe() const;
  // The same at the deadline `now`, but "" if the nodes have long stopped reporting: that is a
  // hang.
  std::string describe_at(Time now) const;
  // Returns the last turn of the livelock that describe_at() reports, or an empty range.
  EventRange cycle_at(Time now) const;

  static constexpr uint64_t kOften = 10;

 private:
  // A run may report without end: beyond so many states none is a cycle worth telling.
  static constexpr size_t kStates = 4096;

  using State = std::vector<std::pair<NodeId, const FactType*>>;  // each node's last fact
  struct Visits {
    uint64_t count = 0;
    Time first, last;
    uint64_t previous_event = 0, last_event = 0;
    State state{};  // is kept only once it has come back `kOften` times
  };
  // Returns the state of the livelock, or null if there is none.
  const Visits* recurring(Time now) const;

  State now_;          // by node
  uint64_t hash_ = 0;  // of `now_`: a sum over the nodes, so that a fact changes only one term
  Time last_fact_;
  std::vector<Visits> visits_;
  NumberMap places_;  // in `visits_`, by hash
};

}  // namespace ordain
