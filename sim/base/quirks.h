// The tables of the behaviours of old engines that a saved true failure or a seed token needs.
//
// Add a row only if the failure would otherwise not recur, or if the token would give another
// schedule or another violation. A digest, a fingerprint, a plain seed's run, a false pass and a
// false alarm get no row, and neither does a system call that was merely unsupported.
// Nor does a behaviour that a setting or a mutant expresses: see sim/scenario/migration.h.
//
// To add one, raise kEngineVersion, append it to kRuleVersions, and describe the old behaviour.
//
// Include only the table that you use, so that a new row recompiles only its own area.
#pragma once

#include "sim/base/quirks/campaigns.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/quirks/stories.h"
