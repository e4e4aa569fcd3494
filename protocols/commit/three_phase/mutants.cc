#include "protocols/commit/three_phase/mutants.h"

namespace ordain::three_phase {
namespace {

std::string_view needs_two_sites(const Config&, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  return setting.servers < 2 ? "it needs at least two sites" : "";
}
std::string_view needs_three_sites(const Config& config, const MutantSetting& setting) {
  if (config.termination != Termination::all) return "set termination to all";
  if (setting.servers < 3) return "it needs at least three sites";
  return needs_two_sites(config, setting);
}

}  // namespace

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::timeouts, "tp3.timeouts",
       "a participant that times out decides alone: abort if uncertain, commit if pre-committed",
       "ac1_agreement", "Skeen, Nonblocking Commit Protocols, 1981: timeout transitions",
       "a link that is slower than the timeouts", &needs_two_sites},
      {Mutant::termination_wrong, "tp3.termination_wrong",
       "a backup coordinator commits as soon as one site is pre-committed, while others are still "
       "uncertain",
       "ac1_agreement", "Bernstein, Hadzilacos and Goodman, 7.5: rule TR4",
       "coordinators that crash one after another", &needs_three_sites},
      {Mutant::coord_abort_in_precommit, "tp3.coord_abort_in_precommit",
       "the coordinator aborts after sending pre-commit if an acknowledgement is missing",
       "ac1_agreement", "Bernstein, Hadzilacos and Goodman, 7.5",
       "a participant crash followed by a coordinator crash", &needs_two_sites},
      {Mutant::backup_aborts, "tp3.backup_aborts",
       "a backup coordinator aborts without requesting the states of the other sites",
       "ac1_agreement", "Lamport, 2PCwithBTM.tla: a backup that may abort",
       "coordinators that crash", &needs_two_sites},
  };
  return table;
}

}  // namespace ordain::three_phase
