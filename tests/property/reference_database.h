// A small multi-version database that provides each isolation level by construction, and the
// histories that its clients record: concurrent transactions that interleave step by step, abort,
// and time out while the database goes on with them.
#pragma once

#include <cstdint>

#include "sim/check/history.h"
#include "sim/check/isolation/levels.h"
#include "sim/check/isolation/transactions.h"

namespace ordain::check::isolation {

// The concurrency control. A defect is a mechanism that is too weak for the level that is claimed.
struct Mechanisms {
  // Which version a transaction reads of a key that it has not written.
  enum class Reads : uint8_t {
    Dirty,            // sometimes the uncommitted version of another transaction
    Committed,        // the latest committed version at the time of the read
    OldSnapshot,      // a snapshot that may be a few commits old
    SessionSnapshot,  // likewise, but no older than the session's previous transaction
    FreshSnapshot,    // a snapshot taken at the transaction's first step
  };
  // How two transactions that write one key are kept apart.
  enum class Writes : uint8_t {
    Lock,      // an exclusive lock until the end, and a check that the snapshot is current
    Validate,  // the first committer wins
    InPlace,   // not at all: a write takes effect at once
  };
  Reads reads = Reads::FreshSnapshot;
  Writes writes = Writes::Lock;
  bool read_locks = false;      // shared locks until the end
  bool validate_reads = false;  // a writer aborts if a key that it read has changed
  bool loses_writes = false;    // defect: acknowledges some commits without installing them
  bool corrupts_reads = false;  // defect: some reads return a value that no transaction wrote
};

// Returns mechanisms that provide `level`. The seed chooses between locks and validation.
Mechanisms mechanisms_for(Level level, uint64_t seed);

// Runs `transactions` random transactions. The seed also chooses the numbers of clients and keys,
// the rates of aborts and timeouts, and the initial state (History::initial).
History database_history(const Mechanisms& mechanisms, DataType type, uint32_t transactions,
                         uint64_t seed);

}  // namespace ordain::check::isolation
