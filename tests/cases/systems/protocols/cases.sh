# shellcheck shell=bash
. "$CASES/prelude.sh"

# Raft with ReadIndex serves no stale read when a refusal from an earlier term arrives late.
case_raft_read_index_late_refusal() { # slow cpu=30
  exits 0 "$ORDAIN" run read_index_late_refusal.json --seeds 1..500 --format json
  holds "r['runs'] == 500"
}

# A Raft follower catches up by snapshot even if a chunk takes longer on the link than a heartbeat
# interval.
case_raft_resend_floods_link() {
  exits 0 "$ORDAIN" run resend_floods_link.json --seeds 1..8 --format json
  holds "r['runs'] == 8"
}

# With local reads, Multi-Paxos resumes writing once the read lease of a crashed follower has
# expired.
case_multi_paxos_local_reads() {
  exits 0 "$ORDAIN" run local_reads_dead_follower.json --format json
  holds "r['operations']['ok'] >= 150"
}

# A MapReduce job with re-replication ends after healing; a stale clone order does not hide a
# block's live holders.
case_mapreduce_stale_clone() { # slow cpu=20
  exits 0 "$ORDAIN" run mapreduce_stale_clone.json --seeds 1..2000 --format json
  holds "r['runs'] == 2000"
}

# A MapReduce master that finds a corrupt commit record halts or recovers safely; it does not commit
# a task twice.
case_mapreduce_rotten_commit() {
  exits 0,4 "$ORDAIN" run mapreduce_rotten_commit.json --seeds 1..40 --format json
  holds "r['runs'] == 40"
}

# Accumulators of a finished job keep their values when a later job rolls back a repartition.
case_rdd_accumulators() {
  exits 0 "$ORDAIN" run rdd_accumulators.json --seeds 1..10 --format json
  holds "r['runs'] == 10"
}

# The driver does not cut the lineage of a checkpoint that has lost a partition, so the program
# ends.
case_rdd_lost_checkpoint() {
  exits 0 "$ORDAIN" run rdd_cut_after_loss.json --seeds 1..30 --format json
  holds "r['runs'] == 30"
}

# The function gradient on a blank line gives a result or an input error, not a segmentation fault.
case_rdd_gradient_blank_line() {
  exits 0,2 "$ORDAIN" run rdd_gradient_blank_line.json --format json
  or_refused 'gradient|program'
  holds "r['events'] > 0"
}

# The function contributions on a page without links gives a result or an input error, not a
# segmentation fault.
case_rdd_page_without_links() {
  exits 0,2,4 "$ORDAIN" run rdd_page_without_links.json --format json
  or_refused 'contributions|program'
  holds "r['events'] > 0"
}

# The function mean on an element without a value gives a result or an input error, not a
# segmentation fault.
case_rdd_mean_without_value() {
  exits 0,2 "$ORDAIN" run rdd_mean_without_value.json --format json
  or_refused 'mean|program'
  holds "r['events'] > 0"
}

# A client that never retries must still reach the backups, or nobody replaces a dead primary.
case_pbft_without_retries() {
  exits 0 "$ORDAIN" run pbft/swarm --set /clients/attempts=1 --set '/swarm={}' \
    --set '/faults=[{"at": "0s", "byzantine": "n1"}]'
}

# With the default period, the high water mark is 8. The next view fills the gap below it.
case_pbft_water_marks() {
  local start='{"byzantine": "n1"}, {"lie": {"message": "PrePrepare", "from": "n1", "set":'
  local put='{"put": {"x": 1}, "expect": "ok"}'
  for pair in 8:8 9:1; do
    exits 0 "$ORDAIN" run pbft/normal_case --set "/events=[$start {\"sequence\": ${pair%:*}}}}, $put,
      {\"expect\": {\"state\": {\"view\": 1, \"last_executed\": ${pair#*:}}, \"node\": \"n3\"}}]"
  done
}

# The ring store needs at most fifteen times the memory for ten times the clients.
case_ring_memory_scales() { # slow cpu=30
  echo '{"protocol": "ring_store", "nodes": 5, "duration": "30s", "seed": 1,
    "clients": {"count": 10, "operations": 1000000}}' >ring.json
  few=$(python3 peak.py "$ORDAIN" run ring.json)
  many=$(python3 peak.py "$ORDAIN" run ring.json --set /clients/count=100)
  ((many <= 15 * few)) || fail "$few MB for 10 clients, $many MB for 100"
}
