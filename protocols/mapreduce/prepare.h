// What all runs of a scenario share: its program cut into tasks, and what one machine makes of it.
#pragma once

#include <memory>
#include <vector>

#include "protocols/mapreduce/config.h"

namespace ordain::mapreduce {

// Null where the job is not known.
const JobEntry* find_job(const Config& config);

// Makes the configuration's plan, and what is expected of it. Requires a job that is known, and
// that no run has begun. Without any files the text is made up. Throws InputError.
void prepare(const Config& config, std::vector<InputFile> files, EngineRules rules = {});

// The plan with those planted bugs that lie in what the nodes are given.
std::shared_ptr<const Plan> with_mutants(const Config& config);

}  // namespace ordain::mapreduce
