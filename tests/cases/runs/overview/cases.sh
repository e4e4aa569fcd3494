# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./screen.sh

# A pass of each system fits a screen, with a chart, events and the checked properties.
case_eight_systems() {
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark; do
    fits $system --seed 7
    grep -qE '^ +n1  [^ ]{55}' stdout
    grep -q '^checked ' stdout
    (($(grep -cE '^ +[0-9.]+s  ' stdout) >= 4))
  done
  fits 3pc --seed 105
  [[ ! -s stderr ]]
}

# Of 50 servers, the chart keeps the leader and the one that crashed.
case_many_servers() {
  echo '{"protocol": "raft", "nodes": 50, "duration": "1s", "liveness": false, "faults": [{"at": "0.5s", "crash": "n47"}]}' >s.json
  fits s.json --seed 1
  grep -q 'n47  .*###' stdout
  grep -q LLL stdout
  grep -q 'and 41 more servers' stdout
}

# A partitioned leader and its successor overlap, and the legend has only the used symbols.
case_stale_leader() {
  exits 0 "$ORDAIN" run raft/stale_leader --seed 1
  grep -qE '^ +n2  .{30}l' stdout
  grep -qE '^ +n3  .{30}L' stdout
  grep -q 'l partitioned leader' stdout
  if grep crashed stdout; then fail 'an unused symbol is explained'; fi
}

# A story shows all of its operations, however many they are.
case_long_story() {
  story raft "$(seq -s, -f '{"put": {"x": %g}}' 45)"
  exits 0 "$ORDAIN" run s.json
  [[ $(grep -c 'put x = .* -> ok' stdout) == 45 ]]
}

# A crash of three servers is reported as such, and drawn at its time.
case_crash_of_several() {
  story raft '{"put": {"x": 1}}, {"at": "1s", "crash": "all", "for": "1s"}'
  exits 0 "$ORDAIN" run s.json
  grep -q '1 crash of 3 nodes' stdout
  [[ $(grep -cE '^ +n.  [^#]{26}#{26}[^#]' stdout) == 3 ]]
  grep -qE '^.{37}[|]1s' stdout
}

# A `never` is a check, so a story needs nothing else.
case_only_a_never() {
  story paxos '{"never": {"fact": "learned"}, "for": "1s"}'
  exits 0 "$ORDAIN" run s.json
  grep -qx 'PASSED: no property is violated' stdout
}

# A violated `never` has the time of its match, and its repro replays.
case_time_of_never() {
  story raft '{"wait": "1s"}, {"never": {"fact": "elected"}, "since": "start"}'
  exits 1 "$ORDAIN" run s.json --format json --save-repro r.json
  holds 'r["violations"][0]["virtual_time_ns"] // 10**6 == 252'
  exits 0 "$ORDAIN" replay r.json
  exits 0 "$ORDAIN" shrink r.json
}

# The full statistics have no JSON and no identifiers.
case_statistics_in_words() {
  exits 0 "$ORDAIN" run 2pc --seed 7 --timeline
  sed -n '/^sampled/,$p' stdout >rows
  grep -q 'a transaction committed' rows
  if grep -E '["{_]|config/|ppm' rows; then fail 'this line is not in words'; fi
}

# An undecided run fits a screen, and does not claim a complete check.
case_undecided_run() {
  exits 4 "$ORDAIN" run raft --seed 7 --set /limits/events=500
  (($(wc -l <stdout) <= 40))
  grep -q '^checked    only in part' stdout
  [[ $(grep -c UNDECIDED stdout) == 1 ]]
}

# Abandoned tasks do not stretch the chart beyond the job.
case_tasks_end_with_their_job() {
  fits mapreduce --seed 114
  grep -qE '[|]2s$' stdout
  fits spark --seed 115
  grep -q 'job 1: the result is 0' stdout
  if grep -F '|1.4s' stdout; then fail 'the chart outlasts the program'; fi
}

# A restart of the program comes with the crash of its driver.
case_cause_of_an_event() {
  fits spark --seed 116
  sed '/restarts the program/q' stdout | grep -q '2.286s  n1, n3 crash'
}

# A sharded store shows a transaction, and no repetition reads as a first time.
case_work_beside_moves() {
  fits sharding --seed 111
  grep -q 'commits transaction' stdout
  [[ $(grep -c 'n1 announces configuration 2' stdout) == 1 ]]
}

# The overview names the options and the sampled quorums that change its meaning.
case_options_and_quorums() {
  fits paxos --faults none --loss 100% --seed 5
  grep -q 'override this description.*--faults none' stdout
  grep -q 'The acceptors are only n3, n4, n5' stdout
  grep -q '3.000s  faults end' stdout
}

# A line for several workers does not give the loss of one as their total.
case_merged_quantities() {
  fits mapreduce --seed 213
  tr -s ' \n' ' ' <stdout | grep -q 'as failed; map outputs lost per worker: 4 '
}

# The events follow a program that runs again after its completion.
case_repeated_program() {
  fits spark --seed 215
  grep -q 'restarts the program' stdout
  grep -q '0.635s  n1 completes' stdout
  grep -q '10.263s  n1 completes' stdout
  tr -s ' \n' ' ' <stdout | grep -q 'finished (again, after a crash)'
}

# A crash of all servers is listed, and a crash of a server that is down is not counted.
case_largest_faults() {
  fits raft --seed 202
  grep -q '5.062s  all 7 servers crash' stdout
  fits hashing --seed 209
  grep -q '^faults  *34 crashes' stdout
  [[ $(grep -c 'n1 has 34 crashes' stdout) == 1 ]]
}

# The chart marks the servers that reach no majority, whichever partitions cause that.
case_overlapping_partitions() {
  story raft '{"at": "1s", "partition": {"groups": [["n1"], ["n2", "n3"]]}}, {"at": "2s", "partition": {"groups": [["n1", "n2"], ["n3"]]}}, {"at": "3s", "restore": ["n2", "n3"]}, {"wait": "1s"}'
  exits 0 "$ORDAIN" run s.json
  grep -qE '^ +n2  [^l~]{20,}l{10,}[^l~]{10,}$' stdout
  grep -qE '^ +n1  [^~]{10,}~{40,}$' stdout
}

# A drop that selects no message, and a crash of a server that is down, count in no output.
case_faults_without_effect() {
  echo '{"protocol": "raft", "nodes": 3, "duration": "1s", "faults": [{"at": "0s", "drop": {"message": "InstallSnapshot"}}, {"every": "100ms", "times": 5, "crash": "n1", "for": "2s"}]}' >s.json
  for flags in "--seed 1" "--seed 1 --timeline"; do
    read -ra argv <<<"$flags"
    exits 4 "$ORDAIN" run s.json "${argv[@]}"
    grep -qx "faults  *1 crash" stdout
  done
  exits 4 "$ORDAIN" run s.json --seed 1 --format json
  holds "r['faults'] == {'crash': 1, 'drop': 0}"
}

# The rows count Paxos's proposals and an RDD's cache hits, and tell 3PC's partitions from full
# ones.
case_counts_in_a_protocols_terms() {
  exits 0 "$ORDAIN" run paxos/bound_by_a_vote
  [[ $(grep ^clients stdout) == *' 2 proposals: 1 succeeded, 1 lost to another value' ]]
  exits 0 "$ORDAIN" run rdd/lost_partition
  grep -q "3 partitions stored, 2 hits, 1 cached again" stdout
  fits 3pc --seed 7
  grep -q 'partitions (one-way)' stdout
}

# Two servers with a cut link are marked if the third is down, and the end of the cut names both.
case_cut_beside_a_crash() {
  story raft '{"at": "1s", "crash": "n3"}, {"cut": ["n1", "n2"], "for": "1s"}, {"wait": "1s"}'
  exits 0 "$ORDAIN" run s.json
  grep -qE '^ +n1  .*~{15}' stdout
  exits 0 "$ORDAIN" run s.json --timeline
  grep -q 'between n1 and n2 heals' stdout
}

# A doubt at a restart comes with the crash, and a site that has just decided is not shown in doubt.
case_doubt_has_its_cause() {
  fits 3pc --seed 23
  sed '/is in doubt/q' stdout | grep -c '0.074s  n3 crashes'
  fits sharding --seed 23
  if grep '0.336s  n2 is' stdout; then fail 'n2 has decided'; fi
}

# A written fault names its trigger in the key events and the timeline.
case_written_trigger() {
  echo '{"protocol": "raft", "nodes": 3, "duration": "1s", "faults": [{"when": {"fact": "elected"}, "pause": "reporter", "for": "400ms"}]}' >s.json
  for flags in "--seed 1" "--seed 1 --timeline"; do
    read -ra argv <<<"$flags"
    exits 0 "$ORDAIN" run s.json "${argv[@]}"
    grep -q 'pauses (triggered by the fact elected' stdout
  done
}

# Without --why, a liveness failure says who is down and which request is stuck.
case_story_without_progress() {
  story raft '{"at": "1s", "put": {"x": 1}}, {"crash": "leader"}'
  exits 1 "$ORDAIN" run s.json --set '/liveness={"bound": "10ms"}'
  grep -q '^down  *n1 (shut down' stdout
  grep -q "^stuck  *c1's put for the liveness check" stdout
}

# A fact's declared sentence has the story's key and value as they were written.
case_words_in_declared_sentences() {
  story ring_store \
    '{"put": {"Cart": "Äpfel"}}, {"get": "Cart", "client": "c2"}, {"put": {"Cart": "Milk"}, "client": "c2"}, {"get": "Cart"}'
  exits 1 "$ORDAIN" run s.json --mutant dy.context_ignored --report page.html
  grep -q 'reads Cart = Äpfel' page.html
}

# Restoring one link keeps the count of each partition that has dropped a message.
case_restored_partitions_count() {
  story raft '{"cut": ["n1", "n2"]}, {"cut": ["n1", "n3"]}, {"at": "2s", "restore": ["n1", "n2"]}'
  exits 0 "$ORDAIN" run s.json --format json
  holds "r['faults'].get('partition') == 2"
}

# Quorums other than majorities are explained above the events that use them.
case_flexible_quorums_come_first() {
  fits paxos --seed 42
  sed '/with promises from n5$/q' stdout | tr -s ' \n' ' ' |
    grep -c 'a ballot needs 1 promise, and then 3 accepts'
  for protocol in fast_paxos cas_paxos; do
    echo "{\"protocol\": \"$protocol\", \"nodes\": 5, \"config\": {\"q2\": 2}, \"clients\": 1}" >s.json
    exits 0 "$ORDAIN" run s.json --seed 1
    grep -q 'a ballot needs 4 promises' stdout
  done
  exits 0 "$ORDAIN" run paxos/happy_path
  if grep 'ballot needs' stdout; then fail 'these are majorities'; fi
}

# A system's run in which most operations fail names the option for a calm one.
case_stress_is_named() {
  fits 2pc --seed 7
  grep -q 'stress test; --faults none' stdout
  exits 0 "$ORDAIN" run 2pc --seed 7 --faults none --format json
  holds '2 * r["operations"]["ok"] > r["operations"]["invoked"]'
  fits raft --seed 7
  if grep 'stress test' stdout; then fail 'nearly all operations succeeded'; fi
}

# The table of the hashing methods has each count of the trace, and no key event repeats one.
case_table_of_methods() {
  fits hashing/methods --trace t.ndjson
  grep -qE '^methods +ring +bounded +jump +rendezvous +maglev +modulo$' stdout
  grep -qE '^n11 joins +moved +734 .* 9102$' stdout
  for row in 'moved:moved:7' 'needlessly:needless:7' 'max load:most:1'; do
    IFS=: read -r heading field first <<<"$row"
    traced=$(grep -oP "\"$field\": ?\K\d+" t.ndjson | tail -n "+$first" | xargs)
    [[ -n $traced && $(grep -oP "$heading\K[ \d]+$" stdout | xargs) == "$traced" ]]
  done
  if grep tries stdout; then fail 'the table has this result'; fi
  exits 0 "$ORDAIN" run ring_store/swarm_placement --seed 4
  if grep 'further changes' stdout; then fail 'there is no table'; fi
  exits 1 "$ORDAIN" run hashing/methods --set tokens=1
  grep -qE '^ +max load +3519 ' stdout
}

# A small job shows its only map task, and says that the crashes came too late for it.
case_small_input() {
  echo 'the cat and the dog' >small.txt
  exits 0 "$ORDAIN" run mapreduce --input small.txt
  grep -qE '^ +n[2-5]  \.*m' stdout
  if grep 'no crash hit' stdout; then fail 'n4 crashes during the job'; fi
  exits 0 "$ORDAIN" run spark --input small.txt
  grep -q 'no crash hit a task' stdout
}

# A trigger and a `never` read as sentences.
case_patterns_in_words() {
  exits 0 "$ORDAIN" run 2pc/blocked
  grep -q 'waiting for 2 reports of "voted" -> seen, the last at n1' stdout
  grep -q 'expect not to see a report of "decided" -> not seen' stdout
}

# "any" accepts each of its values and no other, and the failure of a plain list points to it.
case_one_of_several_results() {
  expects() {
    story raft "{\"put\": {\"x\": 1}}, {\"get\": \"x\", \"expect\": $2}"
    exits "$1" "$ORDAIN" run s.json --save-repro r.json
    cat stdout stderr | tr -s ' \n' ' ' | grep -cF "$3"
  }
  expects 0 '{"any": [1, 2]}' 'as expected'
  expects 0 '{"any": [null, "red", 1]}' 'as expected'
  expects 1 '{"any": [2, null]}' 'expected 2 or null, but got 1'
  exits 0 "$ORDAIN" replay r.json
  expects 1 '[1, 2]' '{"any": [...]}'
  expects 2 '{"any": []}' 'at least one value'
  expects 2 '{"any": [1, "no response"]}' 'not a status'
}

# The overview is the same whether or not the run keeps all events, as it does for --trace.
case_overview_without_traffic() { # slow cpu=30
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark pbft; do
    exits 0 "$ORDAIN" run $system --seed 3 --trace t.ndjson
    mv stdout traced
    exits 0 "$ORDAIN" run $system --seed 3
    diff traced stdout
  done
}

# The overview of a run with thousands of commits has its last one.
case_end_of_a_long_run() { # slow cpu=30
  echo '{"protocol": "raft", "nodes": 3, "seed": 1, "clients": {"count": 3, "operations": 3000}, "duration": "40s"}' >s.json
  exits 0 "$ORDAIN" run s.json --verbose
  last=$(tr -s ' \n' ' ' <stdout | grep -oP 'commits entry \K\d+' | tail -n 1)
  ((last > 1000))
  fits s.json
  grep -q "commits entry $last " stdout
}

# The order of the values in "any" does not decide whether a background write excuses a read.
case_order_of_choices() {
  for choices in '[7, 8], 9' '9, [7, 8]'; do
    story ring_store '{"after": "2s", "get": "x"}, {"put": {"x": 1}},
      {"get": "x", "expect": {"any": ['"$choices"']}}'
    exits 4 "$ORDAIN" run s.json --set '/clients={"count": 1, "operations": 6, "keys": 1}'
    grep -q '^excused' stdout
  done
}

# A program's overview counts its log lines, quotes them unless the story passes, and names the
# assertions that were not reached. Its last step is a whole handler, which may wait for the disk.
case_evidence_of_a_program() { # slow cpu=30
  exits 0 "$ORDAIN" lab new kv-raft --lang python --out store
  cp talkative.py store
  plays() {
    echo '{"protocol": "maelstrom", "nodes": 1, "clients": {"workload": "lin-kv", "count": 0},
      "disk": {"latency": "5ms"}, "events": ['"$2"']}' >s.json
    exits "$1" "$ORDAIN" run s.json --seed 1 "${@:3}" --bin /usr/bin/python3 store/talkative.py
  }
  plays 0 '{"put": {"x": 1}}'
  grep -q '^logs  *1 line' stdout
  grep -q 'not reached: .*a second write' stdout
  plays 1 '{"put": {"x": 1}, "expect": "no response"}'
  grep -q 'n0 logs: .*about to save' stdout
  plays 4 '{"put": {"x": 1}}, {"crash": "leader"}'
  grep -q 'n0 logs: .*about to save' stdout
  plays 0 '{"put": {"x": 1}}' --state n0
  grep -q 'writes: 0 -> 1' stdout
}

# A commit never seems to follow a single vote. A story that omits nothing has no mark.
case_omissions_are_marked() {
  local write='{"transaction": {"write": {"a": 1, "b": 2, "c": 3}}}'
  story two_phase_commit "$write, $write, {\"get\": \"a\"}"
  fits s.json
  grep -qF '[...] marks omitted ones' stdout
  grep -qF 'n1 votes yes on t2 [...]' stdout
  story two_phase_commit '{"get": "a"}'
  fits s.json
  grep -q '^Key events (--timeline' stdout
}
