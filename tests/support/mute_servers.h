// Tests a protocol's liveness verdict with servers whose messages to clients are dropped.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/run/run_spec.h"

namespace ordain::test {

// Makes a run of at least two seconds, with clients, from these `--set` options.
using SpecWith = std::function<RunSpec(const std::vector<std::string>&)>;

// Varies the bound, the duration and the clients. Returns the settings with which servers pass that
// never answer or that stop answering at their first restart, or with which correct ones fail.
std::vector<std::string> wrong_liveness_verdicts(const SpecWith& spec_with);

}  // namespace ordain::test
