#include "protocols/replicated/registration.h"

#include "sim/base/quirks/protocols.h"
#include "sim/scenario/mutants.h"

namespace ordain::replicated {

raft::Config log_config(const ClusterPlan& plan) {
  raft::Config out = plan.config_as<raft::Config>();
  out.application = kv::Application(DiskImage{});
  out.mutants = planted_mutants(raft::mutants(), plan);
  out.stored_rules = plan.rules();
  // No client would commit the first entry.
  if (!plan.rules().has(quirk::replicas_omit_no_op)) out.no_op = true;
  return out;
}

}  // namespace ordain::replicated
