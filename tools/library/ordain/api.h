// Everything that the `ordain` program does, as functions that return values.
//
//   ordain::Registry registry;
//   my::register_protocol(registry);
//   const ordain::Scenario scenario = ordain::api::load(registry, "crashes.json");
//   const ordain::api::RunOutcome run = ordain::api::run(registry, scenario, {.seed = 7});
//   if (const ordain::Violation* violation = run.violation()) std::cout << violation->reason;
//
// builtin_registry() returns the bundled protocols; copy it to add your own. A registry must
// outlive the calls that use it.
//
// No function prints to stdout, ends the process or handles Ctrl-C. Invalid input throws
// InputError. Warnings about files go to set_warning_handler(), or else to stderr. Functions that
// neither read nor write files may be called from several threads at once.
#pragma once

#include <ordain/check.h>
#include <ordain/compare.h>
#include <ordain/control.h>
#include <ordain/explore.h>
#include <ordain/fuzz.h>
#include <ordain/load.h>
#include <ordain/replay.h>
#include <ordain/run.h>
#include <ordain/sweep.h>

#include "protocols/builtin.h"
