#include "protocols/commit/two_phase/mutants.h"

#include "protocols/commit/dt_log.h"
#include "protocols/commit/two_phase/messages.h"
#include "sim/core/slip.h"

namespace ordain::two_phase {
namespace {

std::string_view needs_two_sites(const Config&, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return setting.servers < 2 ? "it needs at least two sites" : "";
}
std::string_view needs_registers(const Config& config, const MutantSetting& setting) {
  if (setting.workload != "kv") return "audits do not detect it: set the workload to kv";
  return needs_two_sites(config, setting);
}
std::string_view needs_presumed_abort(const Config& config, const MutantSetting& setting) {
  if (config.presumption == Presumption::commit) return "it is harmless under presumed commit";
  return needs_two_sites(config, setting);
}
std::string_view needs_presumed_commit(const Config& config, const MutantSetting& setting) {
  if (config.presumption != Presumption::commit) return "set presumption to commit";
  return needs_two_sites(config, setting);
}
std::string_view needs_written_aborts(const Config& config, const MutantSetting& setting) {
  if (config.presumption == Presumption::abort)
    return "aborts are not logged: set presumption to nothing or commit";
  return needs_two_sites(config, setting);
}

}  // namespace

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {hasty<DecidedRecord>, "tp.commit_not_forced",
       "the coordinator sends its decision before the decision is durable", "ac1_agreement",
       "Bernstein, Hadzilacos and Goodman, 7.4", "coordinators that crash", &needs_presumed_abort},
      {hasty<commit::PreparedRecord>, "tp.prepare_not_forced",
       "a participant votes yes before its prepare record is durable", "ac1_agreement",
       "Bernstein, Hadzilacos and Goodman, 7.4", "participants that crash", &needs_two_sites},
      {Mutant::abort_after_prepared, "tp.abort_after_prepared",
       "a participant in doubt aborts when it times out", "ac1_agreement",
       "Bernstein, Hadzilacos and Goodman, 7.4: the uncertainty period", "slow decisions",
       &needs_two_sites},
      {Mutant::heuristic_commit, "tp.heuristic_commit",
       "a participant in doubt commits when it times out", "ac1_agreement",
       "Gray and Reuter, Transaction Processing, 1993: heuristic decisions", "slow decisions",
       &needs_two_sites},
      {Mutant::timeout_means_yes, "tp.timeout_means_yes",
       "the coordinator counts a missing vote as yes", "ac3_commit_validity",
       "Bernstein, Hadzilacos and Goodman, 7.3: AC3", "participants that crash or are slow",
       &needs_two_sites},
      {Mutant::forget_early, "tp.forget_early",
       "the coordinator forgets a commit before all participants acknowledge it, then presumes "
       "abort",
       "ac1_agreement", "Mohan, Lindsay and Obermarck, 1986; Narayana JBTM-2356", "lost decisions",
       &needs_presumed_abort},
      {Mutant::recollect, "tp.recollect",
       "a restarted coordinator collects votes again for a transaction that it aborted",
       "ac2_irrevocable", "Bernstein, Hadzilacos and Goodman, 7.3: AC2", "coordinators that crash",
       &needs_written_aborts},
      {Mutant::presumed_commit_no_collect, "tp.presumed_commit_no_collect",
       "under presumed commit, the coordinator sends Prepare without logging the participants",
       "ac3_commit_validity", "Mohan, Lindsay and Obermarck, 1986, section 4",
       "coordinators that crash", &needs_presumed_commit},
      {Mutant::readonly_release_early, "tp.readonly_release_early",
       "a read-only participant releases its locks while others are still acquiring theirs",
       "strict_serializable", "Mohan, Lindsay and Obermarck, 1986, section 3",
       "transactions that read at one site and write at another", &needs_registers},
      {Mutant::replays_out_of_order, "tp.replays_out_of_order",
       "a restarted site replays committed transactions by age instead of in log order",
       "strict_serializable", "yugabyte-db issue 32163", "sites that crash", &needs_registers},
      {Mutant::no_resolution, "tp.no_resolution",
       "a participant in doubt never requests the decision, and keeps its locks", "ac5_termination",
       "horizontal-scaling-convex issue 158", "lost decisions", &needs_two_sites},
      {Mutant::locks_at_prepare, "tp.locks_at_prepare",
       "a participant releases its locks when it votes", "strict_serializable",
       "Bernstein, Hadzilacos and Goodman, 3.2: strict two-phase locking",
       "transactions that touch the same keys", &needs_registers},
      {Mutant::stale_incarnation, "tp.stale_incarnation",
       "a restarted site labels its work with its first incarnation, so it votes no on everything",
       "fresh_transaction_commits", "Bernstein, Hadzilacos and Goodman, 7.3: AC4 permits any no",
       "a site that restarts", &needs_two_sites},
      {Mutant::reader_keeps_locks, "tp.reader_keeps_locks",
       "a participant that votes read-only keeps its locks for a decision that it is never sent",
       "lock_tables_empty", "Mohan, Lindsay and Obermarck, 1986, section 3",
       "transactions that only read at a site", &needs_two_sites},
      {Mutant::presumes_while_voting, "tp.presumes_while_voting",
       "the coordinator answers an inquiry with abort while it is still collecting votes",
       "ac1_agreement", "citusdata/citus issue 1030", "an inquiry before the last vote",
       &needs_two_sites},
      {never_sent<Acknowledged>, "tp.no_acknowledgement",
       "a participant never acknowledges a decision, so the coordinator resends it forever",
       "becomes_idle", "Mohan, Lindsay and Obermarck, 1986, section 2",
       "transactions that span sites", &needs_two_sites},
      {Mutant::no_retry, "tp.no_retry",
       "a transaction that loses a lock conflict is neither retried nor answered",
       "requests_answered", "Rosenkrantz, Stearns and Lewis, 1978: wait-die",
       "transactions that touch the same keys, and no faults", &needs_two_sites},
  };
  return table;
}

}  // namespace ordain::two_phase
