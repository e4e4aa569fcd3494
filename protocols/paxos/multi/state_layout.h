// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::multi_paxos {

inline StateLayout server_layout() {
  return {.has = "pulses",
          .main = R"(^(role|promised|ballot|adopted|log|slot_in|slot_out|configurations|)"
                  R"(snapshot\.slot|lease_\w+|waiting|lost)\b)",
          .routine = "hash|heard(_at)?|reported|log|_record",
          .items = {{"values", "k"}, {"log", "slot ", "slot", 1, "snapshot.slot"}},
          .words = {{"^slot_out", "next slot to execute"}, {"^slot_in", "next free slot"}}};
}

}  // namespace ordain::multi_paxos
