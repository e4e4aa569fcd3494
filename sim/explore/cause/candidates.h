// The irregular events of a failing run, each with the choice that removes it: a fault, a late
// message, a lost message or a disk fault. Timers, punctual messages and other random choices are
// no candidates: every run needs them to get anywhere, so their absence explains nothing.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/explore/cause/failed_run.h"
#include "sim/run/timeline.h"

namespace ordain {

// loss: something that went wrong with a message or a disk. No candidate is a timer or a draw.
BOOST_DEFINE_ENUM_CLASS(CauseKind, fault, message, timer, loss, draw)

struct Candidate {
  CauseKind kind = CauseKind::fault;
  Site site;
  uint64_t value = 0;    // instead of what the run had
  uint32_t made = 0;     // the step in which the choice was made: nothing before depends on it
  uint64_t event = 0;    // what would not have happened, or otherwise
  bool in_past = false;  // that event is in the causal past of the violation
  bool in_counterexample = false;  // the shrunk run has such an event too; WhySearch sets it
};

// The most promising first: what happened up to step `turn`, then what came later. Of these,
// faults; late messages of the violation's causal past (Lamport 1978); losses. Of each kind, those
// that are nearest to `turn`.
std::vector<Candidate> candidates(const FailedRun& failed, uint32_t turn, Timeline& timeline);

}  // namespace ordain
