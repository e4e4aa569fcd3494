# shellcheck shell=bash
. "$CASES/prelude.sh"

# The entries with "at" stage this in the playground, and the others check it.
case_split_vote() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/raft.json" --set "/events=$(cat split_vote.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_stale_leader() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/raft.json" \
    --set "/events=$(cat stale_leader.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_duelling_proposers() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/paxos.json" \
    --set "/events=$(cat duelling_proposers.events)" --set /config/back_off=0s
}

# The entries with "at" stage this in the playground, and the others check it.
case_minority_chooses_nothing() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/paxos.json" \
    --set "/events=$(cat minority_chooses_nothing.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_blocked_2pc() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/two_phase_commit.json" \
    --set "/events=$(cat blocked_2pc.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_inconsistent_3pc() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/three_phase_commit.json" \
    --set "/events=$(cat inconsistent_3pc.events)" --set /expect/violates=ac1_agreement
}

# The entries with "at" stage this in the playground, and the others check it.
case_join_moves_some_keys() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/ring_store.json" \
    --set "/events=$(cat join_moves_some_keys.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_shard_moves_during_write() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/sharded_store.json" \
    --set "/events=$(cat shard_moves_during_write.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_backup_task() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/mapreduce.json" \
    --set "/events=$(cat backup_task.events)"
}

# The entries with "at" stage this in the playground, and the others check it.
case_recomputed_partition() {
  exits 0 "$ORDAIN" run "$SCENARIOS/playgrounds/rdd.json" \
    --set "/events=$(cat recomputed_partition.events)"
}

# A run and a campaign say that a continuation cancels checks.
case_cancelled_checks() {
  cut=(raft/stale_leader --seed 1 --set /liveness=true --set /continuation/until=1s)
  exits 4 "$ORDAIN" run "${cut[@]}"
  tr -s ' \n' ' ' <stdout | grep -q 'ended before it checked the expectation'
  grep -q 'does not cover expectations or liveness' stdout
  exits 4 "$ORDAIN" run "${cut[@]}" --format json
  holds "r['cancelled_checks'] == ['expectations', 'liveness']"
  exits 0 "$ORDAIN" run raft/stale_leader --seed 1 --set /continuation/until=30s
  exits 4 "$ORDAIN" fuzz raft/leader_crash --runs 2 --seed 1 --set /continuation/until=3s
  tr -s ' \n' ' ' <stdout | grep -q 'cancelled the liveness check'
  exits 0 "$ORDAIN" fuzz raft/leader_crash --runs 2 --set /continuation/until=3s --set liveness=false
}

# An entry for which the cluster was not built is refused.
case_bad_entries() {
  exits 2 "$ORDAIN" run "$SCENARIOS/playgrounds/raft.json" \
    --set '/events=[{"at": "9ms", "crash": "n1"}, {"at": "5ms", "crash": "n2"}]'
  tr -s ' \n' ' ' <stderr | grep -q 'order of their times'
  exits 2 "$ORDAIN" run "$SCENARIOS/playgrounds/raft.json" --set '/events=[{"learner": "n1"}]'
  tr -s ' \n' ' ' <stderr | grep -q 'offers no learner'
  exits 2 "$ORDAIN" run "$SCENARIOS/playgrounds/raft.json" \
    --set '/events=[{"get": "x", "client": "c4"}]'
  tr -s ' \n' ' ' <stderr | grep -q 'no such client'
  exits 2 "$ORDAIN" run "$SCENARIOS/playgrounds/mapreduce.json" --set '/events=[{"submit": "grep"}]'
  tr -s ' \n' ' ' <stderr | grep -q 'another one'
  exits 2 "$ORDAIN" run "$SCENARIOS/playgrounds/mapreduce.json" \
    --set '/events=[{"submit": "word_count"}, {"submit": "word_count"}]'
  tr -s ' \n' ' ' <stderr | grep -q 'no further submit'
}

# `validate` reads a continuation.
case_validated_continuation() {
  for file in raft/stale_leader raft/default_swarm; do
    exits 0 "$ORDAIN" validate "$file" --set '/continuation/events/-={"at": "1s", "crash": "n1"}'
    exits 2 "$ORDAIN" validate "$file" --set '/continuation/events/-={"at": "1s", "crash": "n19"}'
    grep -q /continuation/events/0/crash stderr
  done
}

# The search for a mutant's effects accepts a step in which only some events belong to a node.
case_mutant_and_partition() {
  exits 0 "$ORDAIN" run mutants/raft/figure_8 --set '/expect={"blocked": true}' \
    --set '/continuation/events/-={"at": "98ms", "get": "k0", "client": "c1"}' \
    --set '/continuation/events/-={"at": "98ms", "partition": {"isolate": "n4"}}' --format json
}
