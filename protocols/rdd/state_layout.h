// The fields that a failure's page shows first, and their names.
#pragma once

#include "protocols/mapreduce/state_layout.h"

namespace ordain::rdd {

inline StateLayout driver_layout() {
  return {.has = "stages",
          .main = R"(^(ended|tallies|cut|directory\.(shuffled|kept))|\.(tasks|lost))",
          .routine = mapreduce::master_layout().routine + "|reported|directory|ready_since|log",
          .items = {{"tasks", "partition "},
                    {"stages", "stage "},
                    {.collection = "seats", .prefix = "n", .first = 2}},
          .words = {{"^seats", "worker"},
                    {"^tallies", "accumulators"},
                    {R"(^stages\[(.*)\]\.tasks\[(.*)\])", "$2 of $1"}}};
}

}  // namespace ordain::rdd
