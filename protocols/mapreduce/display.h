// Short names for the numbers that a master or a driver issues (sim/base/json_writer.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ordain::mapreduce {

// Returns "a5", or "a5@2" for an attempt that the master's second incarnation has started.
std::string attempt_name(uint64_t attempt);
// Names the attempts, and the versions of orders and directories ("v7"), in every struct.
std::string display_number(const void* owner, std::string_view field, uint64_t number);
std::string_view display_pattern(const void* owner, std::string_view field);

}  // namespace ordain::mapreduce
