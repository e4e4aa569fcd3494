// The results of the bug-finding benchmark, as Markdown.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ordain::bench {

// How one campaign ended.
struct Found {
  bool found = false;
  uint64_t runs = 0;   // up to the first violation, or the whole budget
  double seconds = 0;  // of CPU time, for those runs
};

struct Row {
  std::string mutant, protocol, property, scenario;
  std::string swarm;                      // the file, or empty if no swarm arms the mutant
  std::vector<std::string> settings;      // that the swarm needs for it, as for --set
  std::vector<std::vector<Found>> cells;  // by strategy, then by campaign
};

std::string mutants_table(const std::vector<Row>& rows, const std::vector<std::string>& strategies,
                          uint64_t budget);

}  // namespace ordain::bench
