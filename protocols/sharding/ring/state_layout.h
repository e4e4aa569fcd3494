// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::ring_store {

inline StateLayout server_layout() {
  return {.has = "handed_over",
          .main = R"(^(ring|ready|store|peers\.suspected))",
          .routine = "hash|heard(_at)?|versions|_record",
          .items = {{"store", "k", "key"}}};
}

}  // namespace ordain::ring_store
