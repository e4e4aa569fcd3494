// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::raft {

inline StateLayout server_layout() {
  return {
      .has = "lease_forfeited",
      .main = R"(^(role|current_term|voted_for|votes|log|commit_index|last_applied|)"
              R"(configuration|snapshot\.(last_\w+|configuration)|)"
              R"(progress\.\w+\.(next|match)_index|transfer_to|reads|halted)\b)",
      .routine = "hash|heard_at|election_timeout|log|^halt",
      .items = {
          {"values", "k"},
          {.collection = "log", .prefix = "index ", .first = 1, .offset = "snapshot.last_index"}}};
}

}  // namespace ordain::raft
