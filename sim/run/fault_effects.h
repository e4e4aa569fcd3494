// Counts what a run's faults did. The terminal, the pages and JSON all print these counts, whereas
// verdicts and shrinking use RunResult::faults, which counts every injection.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/run/run.h"

namespace ordain {

// Returns the counts by the keys of RunResult::faults, and "loss". A fault on nodes counts once if
// it acted on at least one, and a partition or a hold if it stopped a message.
// "loss", "drop", "delay", "duplicate" and "lie" count messages, and "byzantine" counts servers.
std::map<std::string, uint64_t> fault_effects(const RunResult& result);

// Sets StruckFault::met_no_message.
void mark_unused_cuts(const Cuts& cuts, std::vector<StruckFault>& struck);

// Returns the sites of the overrides whose messages the world has not sent.
std::vector<Site> unsent_overrides(World& world);

}  // namespace ordain
