# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./input.sh

# A list-append history that read committed allows is not reported as violating it.
case_read_committed_accused() {
  exits 0 "$ORDAIN" check read_committed_accused.edn --property read-committed --format json
  holds "r['operations'] > 0"
}

# A history that is linearizable from the initial value 0 is not refuted merely because 0 is also
# written later.
case_initial_value_also_written() {
  exits 0,4 "$ORDAIN" check initial_value_also_written.edn --format json
  holds "r['operations'] > 0"
}

# A legal bank history is not refuted when a transfer takes effect before its first read.
case_bank_first_read() {
  exits 0,4 "$ORDAIN" check bank_first_read.edn --format json
  holds "r['operations'] > 0"
}

# Two counters under different keys, each correct, are consistent.
case_workload_keys_legal() {
  exits 0 "$ORDAIN" check workload_keys_legal.edn --property workload --format json
  holds "r['operations'] > 0"
}

# A counter that received 2 and reads 5 is not consistent, whatever other keys received.
case_workload_keys_illegal() {
  exits 1 "$ORDAIN" check workload_keys_illegal.edn --property workload --format json
  holds "r['operations'] > 0"
}

# A bank whose reads all miss the total given by --initial is not consistent.
case_bank_total_ignored() {
  exits 1 "$ORDAIN" check bank_total_ignored.edn --property workload --initial '{0 50, 1 50}' \
    --format json
  holds "r['operations'] > 0"
}

# A read with a nil balance is not accepted as a balance of 0.
case_bank_nil_balance() {
  exits 1,2 "$ORDAIN" check bank_nil_balance.edn --property workload --format json
  or_refused 'nil'
  holds "r['operations'] > 0"
}

# A counter starts at the value given by --initial.
case_counter_initial() {
  exits 0,2 "$ORDAIN" check counter_initial.edn --initial 7 --format json
  or_refused '--initial'
  holds "r['operations'] > 0"
}

# Two consecutive increments that both return 2 are not called linearizable.
case_answer_ignored() {
  exits 1,4 "$ORDAIN" check answer_ignored.edn --format json
  holds "r['operations'] > 0"
}

# A history whose values are in a field that the checker does not read is not called linearizable.
case_unread_value_field() {
  exits 1,2,4 "$ORDAIN" check history_field.ndjson --format json
  or_refused '\bval(ue)?\b'
  holds "r['operations'] > 0"
}

# 1.5 and 1.50 are the same number, so the history is not refuted.
case_equal_decimals() {
  exits 0,2,4 "$ORDAIN" check equal_decimals.ndjson --format json
  or_refused '1\.[05]'
  holds "r['operations'] > 0"
}

# A write whose value appears only in its completion is not refuted; Knossos accepts it.
case_value_at_completion() {
  exits 0,2,4 "$ORDAIN" check value_at_completion.edn --format json
  or_refused 'value'
  holds "r['operations'] > 0"
}

# A search that stops at max_states before it finds the injected bug is undecided (status 4).
case_explore_gives_up() {
  exits 1,4 "$ORDAIN" explore explore_gives_up.json --format json
  holds "r['violations'] if $status == 1 else not r['complete']"
}

# A job that is still completing tasks when time runs out is undecided, not a violation.
case_slow_job() {
  exits 0,4 "$ORDAIN" run slow_job.json --format json
  holds "r['verdict'] != 'violation'"
}

# The exported history of a passing bank run is not refuted by check.
case_exported_bank_history() {
  for seed in 1 2 3 4 5 6; do
    exits 0 "$ORDAIN" run "$SCENARIOS/two_phase_commit/happy_path.json" --seed $seed --history h.edn
    exits 0,4 "$ORDAIN" check h.edn --format json
    holds "r['operations'] > 0"
  done
}

# The exported history of several independent stores keeps them apart, so check does not refute a
# passing run.
case_exported_groups_history() {
  exits 0,2 "$ORDAIN" run "$SCENARIOS/groups/multi_raft.json" --history h.edn
  or_refused 'history.*group|group.*history'
  exits 0 "$ORDAIN" check h.edn --format json
  holds "r['operations'] > 0"
}

# A run in which no transaction ever commits, even after healing, is not a plain pass.
case_nothing_commits() {
  exits 0,1,2,4 "$ORDAIN" run nothing_commits.json --format json
  or_refused 'clock_error'
  holds "r['verdict'] != 'pass' or r['probes']['committed'] > 0"
}

# A fault-free program that uses take() of an unordered dataset is not reported as a violation.
case_rdd_take_unordered() {
  exits 0,2,4 "$ORDAIN" run rdd_take_unordered.json --seeds 1..5 --format json
  or_refused take
  holds "r['runs'] == 5"
}

# A fuzz worker that is killed from outside, as by the OOM killer, is not reported as a failure of
# the protocol.
case_worker_killed() { # slow
  "$ORDAIN" fuzz small.json --time 2s --jobs 1 --no-shrink --out found --format json >stdout &
  fuzz=$!
  killed=0
  for _ in 1 2 3 4; do
    sleep 0.3
    workers=$(cat /proc/$fuzz/task/*/children 2>/dev/null) || continue
    if kill -KILL "${workers%% *}" 2>/dev/null; then killed=1; fi
  done
  ((killed)) || fail 'fuzz had no worker process'
  status=0
  wait $fuzz || status=$?
  holds "$status in (0, 3, 4) and not r['failures']"
}

# A campaign says if it injected no fault, and needs a success before healing only if it has faults.
case_campaign_without_faults() {
  echo '{"name": "s", "protocol": "raft", "nodes": 3, "duration": "80ms", "clients": {"count": 1}}' >s.json
  campaign() { exits "$1" "$ORDAIN" fuzz s.json --runs 1 --jobs 1 --seed 1 "${@:2}"; }
  campaign 0 --set '/faults=[]' --set /disk/latency=1ms
  tr -s ' \n' ' ' <stdout | grep 'the scenario has none; try --faults auto'
  campaign 0 --set /duration=1s --set /network/loss=10% --format json
  holds "r['reasons'] == []"
  for blocked in /network/loss=100% '/network/links=[{"from":"c1","to":"n1","loss":"100%"}]'; do
    campaign 4 --set "$blocked" --format json
    holds "r['reasons'][0]['rule'] == 'progress'"
  done
  exits 4 "$ORDAIN" run s.json --runs 3 --seed 1 --set /network/loss=100%
  grep -q ': 3 runs; no operation' stdout
}

# A search in which no operation succeeds is undecided, unless it has no operations or expects that.
case_explore_without_response() {
  echo '{"protocol": "raft", "nodes": 2, "clients": {"count": 1, "operations": 1, "think": "0ms"}, "explore": {"timeouts": 1, "timers": {"election": 0}}}' >s.json
  lacks_input explore s.json
  holds 'r["operations"] == {"invoked": 1, "ok": 0} and r["undecided"]'
  passes explore s.json --set /expect/blocked=true
  elect=(explore s.json --set /explore/timers/election=1)
  passes "${elect[@]}"
  holds 'r["operations"]["ok"] == 1'
  lacks_input "${elect[@]}" --depth 3
  lacks_input "${elect[@]}" --timeouts 0 --set /clients/think=1ms
  passes "${elect[@]}" --operations 0
}

# A commit protocol that never begins a transaction is undecided for every command, also under
# older rules.
case_crashes_without_transactions() {
  echo '{"protocol": "two_phase_commit", "nodes": 3, "faults": [{"every": "1s", "crash": "any", "for": "100ms"}]}' >s.json
  lacks_input run s.json
  lacks_input run s.json --set /protocol=paxos # its idle servers send messages
  lacks_input explore s.json --crashes 2
  lacks_input fuzz s.json --runs 4 --jobs 2 --resume r
  lacks_input fuzz s.json --runs 4 --resume r
  lacks_input run s.json --set '/fault_semantics="0.10"'
}

# A scenario that is only about elections or placement passes, even without a message, if a property
# checks them.
case_elections_and_placement() {
  echo '{"protocol": "raft", "nodes": 2, "duration": "1s"}' >s.json
  for verb in run explore; do
    passes $verb s.json
    passes $verb s.json --set /nodes=1
    lacks_input $verb s.json --set '/properties=["linearizable"]'
  done
  passes run ring_store/given_keys
}

# The default swarm gives groups their clients. The elections of replica groups do not test the
# store above them.
case_groups_without_clients() {
  echo '{"protocol": "sharded_store", "groups": {"controller": {"nodes": 1}, "shard": {"count": 2, "nodes": 3}}, "duration": "1s", "swarm": "default"}' >store.json
  echo '{"protocol": "raft", "groups": {"g": {"count": 2, "nodes": 3}}, "duration": "1s", "swarm": "default"}' >raft.json
  for file in store.json raft.json; do
    passes run $file --seed 1
    holds 'r["operations"]["ok"] > 0'
    exits 0,4 "$ORDAIN" run $file --seed 1 --set '/fault_semantics="0.10"' --format json
    holds 'r["operations"]["invoked"] == 0'
  done
  lacks_input run store.json --set /clients/count=0
}

# Strong snapshot isolation forbids a stale read, and allows write skew.
case_strong_snapshot_isolation() {
  exits 0 "$ORDAIN" check stale_transaction.edn --property strong-session-snapshot-isolation
  exits 1 "$ORDAIN" check stale_transaction.edn --property strong-snapshot-isolation
  exits 1 "$ORDAIN" check write_skew.edn --property serializable
  exits 0 "$ORDAIN" check write_skew.edn --property strong-snapshot-isolation
}

# A level with real-time order refuses a history that has none.
case_real_time_levels_need_times() {
  printf 'w(1,1,0,0)\nr(1,1,1,1)\n' >plume.txt
  for level in strong-snapshot-isolation strong-serializable strict-serializable; do
    exits 2 "$ORDAIN" check plume.txt --property $level
    grep -q 'no real-time order' stderr
  done
}

# A search for a sequential order that gives up names its limit.
case_sequential_names_its_limit() {
  for operation in '0 write 1' '0 write 2' '1 write 1' '1 write 2' '2 read 1'; do
    read -r process f value <<<"$operation"
    for type in invoke ok; do echo "{:process $process :type :$type :f :$f :value $value}"; done
  done >stale.edn
  exits 0 "$ORDAIN" check stale.edn --property sequential
  exits 4 "$ORDAIN" check stale.edn --property sequential --max-steps 1
  grep -q -- --max-steps stdout
}
