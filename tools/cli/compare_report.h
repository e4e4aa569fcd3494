// What `run --compare` prints: a table for people, a column a contender, or one JSON object.
#pragma once

#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "tools/cli/document_text.h"
#include "tools/cli/figures.h"

namespace ordain::cli {

struct CompareReport {
  std::string scenario;
  uint64_t first = 0;
  uint64_t last = 0;
  Duration outage;
  const std::vector<Contender>& contenders;
  bool interrupted = false;
  int64_t wall_ms = 0;
  Conclusion conclusion{};
};

// Returns "raft ignores these settings: /config/retry".
std::string left_out_text(const std::string& name, const Contender& contender);
// Writes the members of a contender's JSON object.
void write_measurements(JsonWriter& out, const Contender& c);

Blocks compare_blocks(const CompareReport& report);
void write_members(JsonWriter& out, const CompareReport& report);

}  // namespace ordain::cli
