// Random programs for swarm testing. The text depends only on the seed, uses the shipped functions,
// and reads all inputs with text(), so it runs in any scenario.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ordain::rdd {

// Returns the lines of a program (parse.h) in which every dataset reaches an action that exposes
// its elements. Saved repros name the seed, so a seed must keep giving the same program.
std::vector<std::string> generate_program(uint64_t seed);

}  // namespace ordain::rdd
