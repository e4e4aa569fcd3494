#include "protocols/kv/mutants.h"

#include "protocols/kv/client_config.h"

namespace ordain::kv {
namespace {

std::string_view needs_expiry(const ClientConfig& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return config.session_expiry.ns == 0 ? "sessions must expire: set /clients/session_expiry" : "";
}
std::string_view needs_pipelining(const ClientConfig& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients that retry";
  return config.outstanding < 2 ? "it needs concurrent operations from one client: set "
                                  "/clients/outstanding to 2 or more"
                                : "";
}
std::string_view needs_leases(const ClientConfig& config, const MutantSetting& setting) {
  if (setting.clients == 0 || setting.workload != "lock") return "it needs the lock workload";
  return config.lease.ns == 0 ? "locks must expire: set /clients/lease" : "";
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::session_expiry_local, "rx.session_expiry_local",
       "a server expires sessions by its local clock instead of the timestamps in the log",
       "state_machine_safety", "Ongaro's thesis, 6.3",
       "session_expiry, and a session whose commands are about that far apart", &needs_expiry},
      {Mutant::dedup_last_seq_only, "rx.dedup_last_seq_only",
       "a session stores only its last command and treats every earlier one as a duplicate",
       "linearizable", "Ongaro's thesis, 6.3",
       "clients with several operations outstanding, and a network that reorders them",
       &needs_pipelining},
      {Mutant::no_fencing, "lock.no_fencing",
       "the resource accepts writes without checking their fencing tokens", "fencing_monotonic",
       "Kleppmann, How to do distributed locking, 2016",
       "locks with a lease, and holders that pause for longer than the lease", &needs_leases},
  };
  return table;
}

}  // namespace ordain::kv
