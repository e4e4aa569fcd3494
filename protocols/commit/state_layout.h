// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::commit {

inline StateLayout site_layout() {
  return {.has = "doubts",
          .main = R"(^(?!log|site\.(seen|coordinated|versions)))",
          .routine = "coordinated|versions|log",
          .items = {{"values", "k"}, {"by_key", "k"}, {.collection = "fates", .member = "txn"}},
          .words = {{R"(^site\.)", ""},
                    {"^fates", "outcome"},
                    {"^shares", "work"},
                    {"^doubts", "in doubt"},
                    {"^(ballots|leads)", "coordinating"},
                    {R"(^locks\.by_key)", "lock"}}};
}

}  // namespace ordain::commit
