// Finds the words in which a program has stored its readings of the wall clock, and changes them.
//
// Runtimes store the date of their start, as Python's `logging` does. Without this change, no copy
// of such a program would equal a later start. All functions require a single, resting process.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

class StoredDates {
 public:
  // Returns nothing if the program has too many readings, too much memory, or data in a pipe.
  static std::optional<StoredDates> find(const Machine& machine);

  // Writes later dates into a copy. Returns false if two readings that fit one word now differ.
  bool shift(const Tracee& copy, int64_t by) const;
  // Returns whether, after this shift, the other usual conversions to floating-point seconds give
  // other words than the one that shift() uses. They often agree by chance.
  bool distinguishes_conversions(int64_t by) const;

 private:
  struct Source {
    uint64_t (*encode)(int64_t reading);
    int64_t reading, seen;  // without and with the spread
  };

  std::map<uint64_t, std::vector<Source>> words_;  // by address
};

vdso::DateLog date_log(const Machine& machine);
// Adds a reading that the vDSO has not made. Returns the value for the program.
int64_t log_date(const Tracee& tracee, int64_t reading);
// Moves a model's readings apart, since neighbours would be equal as microseconds or doubles.
void spread_dates_of_model(const Machine& machine, const Tracee& tracee);

// Returns a hash of the registers and of the pages that the program has written, if it has few.
std::optional<uint64_t> hash_of_state(const Machine& machine);

}  // namespace ordain::runner
