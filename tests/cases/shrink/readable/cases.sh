# shellcheck shell=bash
. "$CASES/prelude.sh"

# Counterexamples, verbose steps and states have no packed integers or elided records, and each
# failure names its values.
case_readable_in_every_system() { # slow cpu=30
  readable() {
    exits 1 "$ORDAIN" fuzz "$1" --mutant "$2" --until-failure --jobs 1 --shrink-replays 30 \
      --out "$2"
    tr -s ' \n' ' ' <stdout >text
    for found in "$2"/*.json; do
      "$ORDAIN" replay "$found" --unshrunk --save-repro found.json -q >/dev/null 2>&1
      "$ORDAIN" run found.json -q | sed 's/; digest.*//' >>text
    done
    grep -qE "$3" text || fail "$2 lacks $3"
    if grep -E '\{\.\.\.\}|life=1|id=\{\}|k[0-9]: nil' stdout; then fail "$2 has noise"; fi
    if grep -E '^ +[nc][0-9]+ [a-z_]+ [a-z_]+=' stdout; then
      fail "$2 has a fact without a sentence"
    fi
    local repros=("$2"/*.json)
    "$ORDAIN" replay "${repros[0]}" --verbose >>text
    "$ORDAIN" replay "${repros[0]}" --state n1 >>text
    sed -zi -E 's/seeds?\s+[0-9]+//g' text
    if grep -oE '.{0,20}(txn=[0-9]{5}|\b(42949[0-9]{5}|65536|131072)\b|'$'\xef\xb7\x90)' text; then
      fail "$2 has internals"
    fi
  }
  readable raft rf.apply_twice 'different states after index [0-9]+; n[0-9] had '
  readable paxos px.ignore_accepted 'ballot=[0-9]+\.n[0-9]'
  readable 2pc tp.locks_at_prepare "c[0-9]'s t[0-9]+ .* k[0-9] = "
  readable 3pc tp3.timeouts 'txn=t[0-9]'
  readable multi_paxos rx.dedup_last_seq_only 'for slot [0-9]+: (put|get|cas|read|write) k[0-9]'
  readable paxos_commit pc.free_means_commit 'promises ballot 1\.n[0-9]'
  readable paxos px.accept_volatile 'that vote is durable (only on n|nowhere)'
  readable hashing dy.last_write_wins 'it returns [0-9]'
  readable sharding sh.two_owners 'Configuration from n1: number [0-9]'
  readable mapreduce mr.split_boundary 'output lines (missing|unexpected): "'
  readable mapreduce mr.map_output_lost \
    'waits for the output of map task [0-9]+, which the master still expects'
  readable spark rd.acc_double '"words" is [0-9]+ instead of [0-9]+'
}

# A message to a node that the liveness check has stopped is not lost to a partition.
case_stop_is_no_partition() {
  echo '{"protocol": "raft", "nodes": 5, "duration": "1s", "clients": 1}' >calm.json
  exits 0 "$ORDAIN" run calm.json --seed 1 --trace calm.shiviz.log
  grep -q 'receiver stopped' calm.shiviz.log
  [[ $(grep -c partition calm.shiviz.log) == 0 ]]
}

# Makes a story fail at its end, and leaves the merged log of its page in the file `log`.
merged_log() {
  exits 1 "$ORDAIN" run "$@" --report page.html \
    --set '/events/-={"expect": {"fact": "halted"}, "timeout": "100ms"}'
  sed -n '/id=log/,/<\/ol>/p' page.html | grep -v 'will drop' | sed 's/<[^>]*>//g' >log
  if grep -E -m 3 '[0-9]{9}|\\u00|(first|last)=#' log; then fail "$1 has internals"; fi
}

# A page shows durations, ranges, pairs and generated values, but conditions still match numbers.
case_shown_values() {
  merged_log sessions.json
  grep -q 'expiry=1.544s' log
  exits 0 "$ORDAIN" run sessions.json --verbose
  grep -q 'value=1544796495' stdout
  grep -q '1 dropped message' stdout
  merged_log siblings.json
  grep -qE 'range=[0-9.]+%' log
  grep -qE 'put \w+ = auto[0-9]' log
  grep -qE 'get Cart = \[(Tea, Milk|Milk, Tea)\]' log
  merged_log mapreduce/short_story --seed 1
  grep -qE 'pairs=[^ ]+: [0-9]' log
  merged_log rdd/short_story --seed 1
}

# A proposal is no cas, and a coordinator that also takes part decides once.
case_operations_and_decisions() {
  merged_log paxos/red_and_blue --seed 1
  grep -q 'propose red ok' log
  echo '{"protocol": "2pc", "nodes": 1, "events": [{"transaction": {"write": {"a": 1}}}]}' >one.json
  merged_log one.json --seed 1
  [[ $(grep -c 'n1 decides to commit' log) == 1 ]]
}

# Only the cut to the leader meets a message.
case_idle_cuts() {
  exits 4 "$ORDAIN" run idle_cuts.json --format json
  holds "(r['faults']['partition'], r['faults']['hold']) == (1, 0)"
  holds "[each['rule'] for each in r['reasons']] == ['story']"
}
