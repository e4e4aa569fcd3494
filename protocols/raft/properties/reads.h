// What may be said of reads that bypass the log.
#pragma once

#include <vector>

#include "protocols/kv/ledgers/reading.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct NoStaleRead : Hears<NoStaleRead, Applied, ReadServed> {
  static constexpr PropertyText kText{"no_stale_read",
                                      "a read that bypasses the log reflects every write "
                                      "acknowledged before the read began (thesis, 6.4)"};
  explicit NoStaleRead(const Setting& setting) : bypassed(setting.config->reads != Reads::log) {}
  std::vector<const FactType*> facts() const override;
  void on(const Applied& applied, const FactEvent&, Report&) {
    ledger.applied(applied.index, applied.client, applied.sequence);
  }
  void on(const ReadServed& served, const FactEvent& at, Report& report);
  bool wants_operations() const override { return bypassed; }
  void on_operation(const OpRecord& record, Report&) override { ledger.on_operation(record); }

  bool bypassed;  // whether reads go past the log
  kv::Freshness ledger;
  BOOST_DESCRIBE_CLASS(NoStaleRead, (), (ledger), (), ())
};

// The moments at which a leader says that it holds its lease are compared with the elections so
// far. In between it may hold it or not: what it does not use does no harm.
struct LeaseExclusion : Hears<LeaseExclusion, Elected, LeaseHeld> {
  static constexpr PropertyText kText{
      "lease_exclusion",
      "no leader of a later term is elected while a leader holds a lease (thesis, 6.4.1)"};
  explicit LeaseExclusion(const Setting& setting) : leases(setting.config->reads == Reads::lease) {}
  std::vector<const FactType*> facts() const override;
  void on(const Elected& won, const FactEvent& at, Report&);
  void on(const LeaseHeld& held, const FactEvent& at, Report& report);

  bool leases;        // whether there are any
  uint64_t term = 0;  // the latest that anybody was elected in
  NodeId leader;      // and who: decides only what a report says
  BOOST_DESCRIBE_CLASS(LeaseExclusion, (), (term), (), ())
};

}  // namespace ordain::raft
