# shellcheck shell=bash
. "$CASES/prelude.sh"

# A ring of one or two servers runs without further settings.
case_small_rings() {
  for n in 1 2; do exits 0 "$ORDAIN" fuzz hashing --nodes $n --seed 1 --runs 5; done
  exits 2 "$ORDAIN" run hashing --nodes 2 --set n=3 --seed 1
}

# The idle swarms find endless retransmission, a lost request and a log that is never cut.
case_swarms_find_mutants() { # slow
  exits 1 "$ORDAIN" fuzz 2pc/swarm_idle --mutant tp.no_acknowledgement --seed 1 --runs 30 \
    --until-failure --no-shrink
  grep -q '^violated  *becomes_idle' stdout
  exits 1 "$ORDAIN" fuzz 2pc/swarm_idle --mutant tp.no_retry --seed 1 --runs 30 --until-failure \
    --no-shrink
  grep -q '^violated  *requests_answered' stdout
  exits 1 "$ORDAIN" fuzz raft/swarm_idle --mutant rx.snap_keeps_prefix --seed 1 --runs 30 \
    --until-failure --no-shrink
  grep -q '^violated  *log_bounded' stdout
}

# A MapReduce worker stops requesting map output although it never learns that the job has ended.
case_lost_last_orders() {
  exits 0 "$ORDAIN" run lost_last_orders.json
  exits 1 "$ORDAIN" run lost_last_orders.json --set '/fault_semantics="0.11"'
  grep -q '^violated  *becomes_idle' stdout
}

# A 3PC coordinator retries a transaction whose local part is wounded as it completes.
case_wounded_coordinator() {
  exits 0 "$ORDAIN" run wounded_coordinator.json --seed 61
  exits 1 "$ORDAIN" run wounded_coordinator.json --seed 61 --set '/fault_semantics="0.11"'
  grep -q '^violated  *requests_answered' stdout
}

# If only idle clusters are checked, healing keeps every server, so that each run checks them.
case_only_idle_goals() {
  exits 0 "$ORDAIN" run mutants/raft/snap_keeps_prefix --set max_down=3 \
    --set 'properties=["log_bounded"]' --seed 1 --runs 8
}

# A change that repeats without limit is not required to complete.
case_endless_schedule() {
  exits 0 "$ORDAIN" run sharding --seed 1 --set 'properties=["all", "admin_completes"]'
}
