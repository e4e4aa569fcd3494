// The memory that the runner maps into every process.
//
// Its start replaces the kernel's vDSO, so that a program reads virtual time without a stop.
// It also holds the stubs through which a stopped thread makes system calls for the runner.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "tools/programs/runner/processor/processor.h"

namespace ordain::runner::vdso {

inline constexpr uint64_t kBase = 0x7000'0000;
// The first stub makes one call, and the second the batch at kScratch. Both end in the traced call
// processor::kStubDone, so the thread rests again.
inline constexpr uint64_t kCallStub = kBase + 0x400;
inline constexpr uint64_t kBatchStub = kCallStub + processor::kCallStubSize;
inline constexpr uint64_t kClock = kBase + 0x1000;
inline constexpr uint64_t kDateLog = kClock + 0x40;
inline constexpr uint64_t kScratch = kClock + 0x180;  // for the arguments of the runner's calls
inline constexpr uint64_t kSize = 0x20000;            // a multiple of every page size

// Each reading of a clock is kTick later than the last, and at most kLead ahead of the simulation.
// Every timeout is kLead late, like Linux's timer slack, so that none appears to fire early.
// Dates that are a tick apart still differ in microseconds after a conversion to double.
inline constexpr int64_t kTick = 1'300, kShortTick = 100;
inline constexpr int64_t kLead = 50'000;
// A thread that has used up the lead naps, as if it computed. Until its next call, it may then read
// this much of the nap's time, but none before another thread last ran. That saves it most naps.
inline constexpr int64_t kLongestLag = 270'000;
// Two successive readings in 16 are later by this as well, so that a loop which times ever more
// work until it lasts a microsecond comes to an end.
inline constexpr int64_t kJump = 1'000;

struct ClockData {
  int64_t monotonic;             // written by the runner
  int64_t wall_minus_monotonic;  // written by the runner
  int64_t
      jump;  // written by the runner: kJump, or 0 for engine 0.7, which has no CPU clocks either
  int64_t lead;  // written by the runner: the most by which a reading may exceed `monotonic`
  int64_t tick;  // written by the runner
  int64_t last_reading;  // written by the process, and by the runner after another one has run
  int64_t countdown;     // to the next jump; written by the process
};

// The first readings of the wall clock, for stored_dates.h.
struct DateLog {
  int64_t spread;  // reading number n of these is n times this late; 0 except in a model
  uint64_t count;
  std::array<int64_t, 32> readings;
};
static_assert(kClock + sizeof(ClockData) <= kDateLog && kDateLog + sizeof(DateLog) <= kScratch);

// Returns the ELF structures that lie between kBase and the code.
const std::string& headers();

}  // namespace ordain::runner::vdso
