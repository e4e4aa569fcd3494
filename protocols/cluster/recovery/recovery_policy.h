// The grace period of a cluster, and the verdict on one that does not recover in it.
#pragma once

#include <memory>

#include "sim/run/run_spec.h"

namespace ordain::cluster {

std::shared_ptr<const ordain::detail::RunPolicy> recovery_policy();

}  // namespace ordain::cluster
