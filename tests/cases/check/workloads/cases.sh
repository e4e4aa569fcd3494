# shellcheck shell=bash
. "$CASES/prelude.sh"

# A broadcast history is valid if every acknowledged message is in every final read, however late it
# arrived, and invalid if one is missing.
case_broadcast() {
  exits 1,2 "$ORDAIN" check broadcast_lost.edn --property workload --format json
  ((status == 1)) || exits 1 "$ORDAIN" check broadcast_lost.edn --format json
  holds "r['operations'] > 0"
  exits 0,2 "$ORDAIN" check broadcast_late.edn --property workload --format json
  ((status == 0)) || exits 0 "$ORDAIN" check broadcast_late.edn --format json
  holds "r['operations'] > 0"
}

# A unique-ids history is valid if all returned IDs differ, and invalid if one is returned twice.
case_unique_ids() {
  exits 1,2 "$ORDAIN" check unique_ids_duplicate.edn --property workload --format json
  ((status == 1)) || exits 1 "$ORDAIN" check unique_ids_duplicate.edn --format json
  holds "r['operations'] > 0"
  exits 0,2 "$ORDAIN" check unique_ids_distinct.edn --property workload --format json
  ((status == 0)) || exits 0 "$ORDAIN" check unique_ids_distinct.edn --format json
  holds "r['operations'] > 0"
}

# A queue history that ends with :drain is valid if every acknowledged element comes out, and
# invalid if one is lost.
case_queue_drain() {
  exits 1,2 "$ORDAIN" check drain_lost.edn --property workload --format json
  ((status == 1)) || exits 1 "$ORDAIN" check drain_lost.edn --format json
  holds "r['operations'] > 0"
  exits 0,2 "$ORDAIN" check drain_complete.edn --property workload --format json
  ((status == 0)) || exits 0 "$ORDAIN" check drain_complete.edn --format json
  holds "r['operations'] > 0"
}

# In a Maelstrom g-counter history earlier reads may be stale, and reads marked :final? must be
# correct.
case_eventual_counter() {
  exits 1 "$ORDAIN" check eventual_counter_wrong.edn --property workload --format json
  exits 0 "$ORDAIN" check eventual_counter.edn --property workload --format json
  holds "r['operations'] > 0"
}
