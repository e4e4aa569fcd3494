// What may be said of reads that bypass the log.
#pragma once

#include "protocols/kv/ledgers/reading.h"
#include "protocols/paxos/ballot.h"
#include "protocols/paxos/multi/facts.h"
#include "sim/check/hears.h"

namespace ordain::multi_paxos {

// The lease guarantees that only its holder can get a value chosen ("Paxos Made Live", 5.2). In
// true time: a read at which another has come to lead by a higher ballot breaks it.
class LeaseExclusion : public Hears<LeaseExclusion, Elected, ReadServed> {
 public:
  static constexpr PropertyText kText{"lease_exclusion",
                                      "while a leader serves reads from its local state, no server "
                                      "leads with a higher ballot (Paxos Made Live, 5.2)"};
  void on(const Elected& elected, const FactEvent&, Report&);
  void on(const ReadServed& read, const FactEvent& at, Report& report);

 private:
  paxos::Ballot highest_;  // elected so far
};

// The slot after whose state a read is answered is no earlier than any of those operations'.
class FreshReads : public Hears<FreshReads, Applied, ReadServed, ReadConfirmed, ReadByReplica> {
 public:
  static constexpr PropertyText kText{
      "fresh_reads",
      "a read that bypasses the log reflects every operation that completed before the read began"};
  void on(const Applied& applied, const FactEvent&, Report&) {
    ledger_.applied(applied.slot, applied.client, applied.sequence);
  }
  template <class Read>
  void on(const Read& read, const FactEvent& at, Report& report) {
    const auto missed = ledger_.read(read.slot, read.client, read.sequence);
    if (missed) stale(read.slot, *missed, at, report);
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report&) override { ledger_.on_operation(record); }

 private:
  void stale(uint64_t slot, uint64_t missed, const FactEvent& at, Report& report);

  kv::Freshness ledger_;
};

}  // namespace ordain::multi_paxos
