// The tables of all behaviours of old engines on which a saved failure or verdict can depend.
//
// To change such a behaviour, raise kEngineVersion, append it to kRuleVersions, and add a row that
// describes the old behaviour. A system call that was merely unsupported needs no row.
//
// Include only the table that you use, so that a new row recompiles only its own area.
#pragma once

#include "sim/base/quirks/campaigns.h"
#include "sim/base/quirks/playgrounds.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/quirks/stories.h"
