// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::mapreduce {

inline StateLayout master_layout() {
  return {
      .has = "clones",
      .main = R"(^(round|finished|\w+_counters|clones)|\.(tasks|lost))",
      .routine = R"(hash|heard|issued|version|took|timed|idle|completed|moved|_record|pings\w*)",
      .items = {{"tasks", "task "}, {.collection = "seats", .prefix = "n", .first = 2}},
      .words = {{"^seats", "worker"}, {R"(^(map|reduce)s\.tasks\[(.*)\])", "$1 $2"}}};
}

inline StateLayout worker_layout() {
  return {.has = "fetching",
          .main = "^(maps|reduces|attempts|results|fetching)",
          .routine = "hash|heard|reported|version|directory|_record"};
}

}  // namespace ordain::mapreduce
