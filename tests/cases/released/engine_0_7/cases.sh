# shellcheck shell=bash
. "$CASES/prelude.sh"

# The repros of a Maelstrom program replay.
case_programs() { # slow
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  for f in programs/*.json; do
    IFS=/. read -r _ workload _ <<<"$f"
    "$ORDAIN" replay "$f" --quiet --bin /usr/bin/python3 programs/node.py \
      "$workload" >stdout 2>stderr || fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
}

# The repros of a cluster replay, and its file passes without faults.
case_cluster() { # slow
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  for f in cluster/repro*.json; do
    "$ORDAIN" replay "$f" --quiet --cluster cluster/cluster.json >stdout 2>stderr ||
      fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
  exits 0 "$ORDAIN" test --cluster cluster/cluster.json --nemesis none --no-store
}

# The text and the JSON of a report say when old rules applied, and only then.
case_old_rules_are_reported() {
  for verb in run 'run --runs 2' 'fuzz --runs 2'; do
    read -ra argv <<<"$verb"
    for format in text json; do
      echo '{"name": "x", "nodes": 2, "protocol": "ping", "duration": "1s", "fault_semantics": "0.4"}' >s.json
      exits 0 "$ORDAIN" "${argv[@]}" s.json --format $format
      grep -qE 'old rules apply .*0.4|"old_rules":"0.4"' stdout
      echo '{"name": "x", "nodes": 2, "protocol": "ping", "duration": "1s"}' >s.json
      exits 0 "$ORDAIN" "${argv[@]}" s.json --format $format
      if grep -qE 'old rules|"old_rules"' stdout; then fail "$verb names old rules"; fi
    done
  done
}

# A changed server may use a feature that the engine of its repro did not support.
case_fix_with_newer_calls() {
  cp -r "$SCENARIOS/../tests/released/0.7/cluster/." .
  sed -i 's|^import json|&, os; os.makedirs("/dev/shm/x", exist_ok=True)|' server.py
  exits 0,1 "$ORDAIN" replay repro.original.json --cluster cluster.json --expect-pass
  if grep -qE 'Errno|/dev/shm' stdout; then fail 'the server crashed'; fi
  grep -q 'old rules apply .*0.4' stdout
}

# The saved runs of a Maelstrom program that calls fsync keep their verdicts.
case_fsync_programs() { # slow
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  for f in fsync/bin.*.json; do
    IFS=. read -r _ mode _ <<<"$f"
    "$ORDAIN" replay "$f" --quiet --bin /usr/bin/python3 -- \
      -SB fsync/node.py "$mode" >stdout 2>stderr || fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
  exits 1 "$ORDAIN" replay fsync/bin.early_ack.crash.json \
    --bin /usr/bin/python3 -- -SB fsync/node.py correct
}

# The saved runs of a server that calls fsync keep their verdicts.
case_fsync_clusters() { # slow
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  for f in fsync/cluster.*.json; do
    IFS=. read -r _ mode _ <<<"$f"
    "$ORDAIN" replay "$f" --quiet --cluster fsync/cluster.json \
      --var "mode=$mode" >stdout 2>stderr || fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
  exits 1 "$ORDAIN" replay fsync/cluster.early_ack.crash.json --cluster fsync/cluster.json
}

# The repros of libraft replay.
case_libraft() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 0,2 "$ORDAIN" replay libraft/match_truth.json
  if grep -q libraft-dev stderr; then fail "libraft is not installed"; fi
  for f in libraft/*.json; do
    "$ORDAIN" replay "$f" --quiet >stdout 2>stderr ||
      fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
}

# A lab's feedback file replays with the submission and its copy of the labs' library.
case_feedback() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  cd submission
  for f in feedback/*.json; do
    "$ORDAIN" replay "$f" --quiet --bin /usr/bin/python3 -- -SB node.py >stdout 2>stderr ||
      fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
}

# The resume file and the shard reports keep their runs and failures.
case_campaign_files() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 1 "$ORDAIN" fuzz campaign.json --seed 1 --runs 160 --no-shrink --resume campaign.resume \
    --format json
  holds "r['runs'] == 160 and len(r['failures']) == 2"
  cmp campaign.resume "$SCENARIOS/../tests/released/0.7/campaign.resume"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160 and len(r['failures']) == 2"
  for f in ordain-failures/*.json; do
    "$ORDAIN" replay "$f" --quiet >stdout 2>stderr ||
      fail "$f: $(cat stdout stderr | xargs -d '\n')"
  done
}

# The live recording replays.
case_recording() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 0 "$ORDAIN" replay recording
  grep -q 'n3: ' stdout
}

# A teacher's lab gives the same marks.
case_own_lab() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 1 "$ORDAIN" grade lab --format json --bin /usr/bin/python3 programs/node.py
  holds "(r['score'], r['max_score']) == (2.5, 7.5)"
}

# A copy of a bundled lab accepts its skeleton answers, and gives them no points.
case_bundled_lab() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 1 "$ORDAIN" grade bundled_lab --format json
  holds "(r['score'], r['max_score']) == (0, 100)
    and all(t['rule'] == 'expose' for t in r['tests'])"
}

# The exported histories keep their verdicts.
case_histories() {
  cp -r "$SCENARIOS/../tests/released/0.7/." .
  exits 0 "$ORDAIN" check history1.edn
  exits 1 "$ORDAIN" check history2.edn
}
