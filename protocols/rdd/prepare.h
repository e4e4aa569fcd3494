// What all runs of a scenario share: its program as datasets and stages, and what comes of it
// without a cluster.
#pragma once

#include <vector>

#include "protocols/rdd/config.h"

namespace ordain::rdd {

// Makes the configuration's plan, and what is expected of it. Without any files the text is made
// up. Throws InputError; requires that no run has begun.
void prepare(const Config& config, ProgramInputs inputs, EngineRules rules = {});

// Evaluates a prepared program only to check its data, where "compare" is off and a function may
// meet data that it cannot read. Throws InputError.
void check_uncompared(const Config& config, ProgramInputs inputs, EngineRules rules = {});

}  // namespace ordain::rdd
