# shellcheck shell=bash
. "$CASES/prelude.sh"
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR" # as root, the grader runs the program as another user
python=$(PATH=/usr/bin:$PATH command -v python3)
node=(--bin "$python" node.py)
solution=$SCENARIOS/../tests/labs/raft/python/raft.py

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/"; }

# bounded STATUS BOUNDS [MODE]: runs gossip.json, and saves repro.json.
bounded() {
  exits "$1" "$ORDAIN" run gossip.json --set "/config/bounds=$2" --save-repro repro.json \
    --format json "${node[@]}" "${@:3}"
}

# grade_gossip STATUS KEYS [MODE]: grades node.py by one test with these keys.
grade_gossip() {
  echo '{"lab": 1, "name": "gossip",
    "tests": [{"name": "all", "points": 1, "scenario": "gossip.json", '"$2"'}]}' >lab.json
  exits "$1" "$ORDAIN" grade lab.json --jobs 1 "${node[@]}" "${@:3}"
}

# grade_raft TEST EDIT: grades the Raft lab's solution after this edit by sed.
grade_raft() {
  exits 0 "$ORDAIN" lab new raft --lang python
  cd raft || fail 'there is no lab'
  sed "$2" "$solution" >raft.py
  exits 1 "$ORDAIN" grade lab.json --test "$1" --jobs 1 "${node[@]}"
}

# Each bound agrees with a recount of the trace, and does not change the run.
case_recount() { # slow cpu=60
  "$python" oracle.py "$ORDAIN"
}

# Another violation takes precedence over an earlier excess, and shrinks without the bounds.
case_other_violation_first() { # slow cpu=60
  bounded 1 '{"limits": {"messages": 0}, "progress": {"ok": 20}}' crashes
  holds '[v["property"] for v in r["violations"]] == ["no_crash"]'
  exits 0 "$ORDAIN" shrink repro.json --out small.json --replays 10 "${node[@]}" crashes
  [[ -s small.json ]]
  ! grep '"bounds"' <(run_of small.json) || fail 'the shrunk run keeps the bounds'
}

# A missed bound is not shrunk.
case_shrinking() { # slow cpu=30
  for bounds in '{"progress": {"ok": 99}}' '{"limits": {"messages": 2}}'; do
    bounded 1 "$bounds"
    exits 1 "$ORDAIN" shrink repro.json --out small.json "${node[@]}"
    says 'concerns the whole run'
  done
}

# The repro still fails if the code exceeds the limit later than the graded code did.
case_half_a_fix() { # slow cpu=30
  grade_gossip 1 '"limits": {"messages": 3}'
  sed -i 's/in peers:/in peers * (len(values) > 6):/' node.py
  exits 1 "$ORDAIN" replay feedback/1-limits.json --expect-pass "${node[@]}"
}

# A passing run lists its bounds among its checks.
case_checked() { # slow
  exits 0 "$ORDAIN" run gossip.json --set '/config/bounds={"limits": {}}' "${node[@]}"
  grep '^checked.*limits' stdout
}

# A lab's scenario may name its only group.
case_named_group() { # slow cpu=30
  echo '{"protocol": "maelstrom", "duration": "1s", "groups": {"a": {"nodes": 1, "clients":
    {"count": 1, "workload": "broadcast"}, "config": {"rate": 30, "facts": {"stored": {}}}}}}' >gossip.json
  grade_gossip 1 '"progress": {"ok": 99}'
  exits 1 "$ORDAIN" replay feedback/1-progress.json --expect-pass "${node[@]}"
  grade_gossip 1 '"progress": {"ok": 99}' crashes
  [[ -s feedback/1-no_crash.json ]]
}

# Bounds alone give no points, and "properties" cannot turn them off.
case_selected_properties() { # slow cpu=30
  grade_gossip 4 '"set": ["/properties=[]"]'
  says nothing_to_check
  sed -i 's/"seed"/"properties": ["-limits"], &/' gossip.json
  bounded 2 '{"limits": {}}'
  says 'remove it from "bounds"'
}

# A bound on an unknown fact is refused.
case_unknown_fact() {
  bounded 2 '{"limits": {"facts": {"storred": 1}}}'
  says '/config/bounds/limits/facts/storred.*did you mean "stored"'
}

# The repro of an exceeded limit fails until the code is fixed, and then has no trace of the verdict.
case_replay_of_a_missed_limit() { # slow cpu=40
  grade_raft 1 '/"follower", message.src/{n;d}'
  says 'candidate in term [0-9]+ .election timer'
  exits 1 "$ORDAIN" replay feedback/1-limits.json --expect-pass "${node[@]}"
  says '"elected" [0-9]+ times, and the limit is 3'
  says "heartbeat timer fires"
  ! grep 'wake timer' stdout || fail 'a timer lacks its name'
  cp "$solution" raft.py
  exits 0 "$ORDAIN" replay feedback/1-limits.json --expect-pass "${node[@]}"
  ! grep '"elected"' stdout || fail 'the old verdict remains'
}

# Feedback and replays use the student's name for a timer, also if its handler waits for the disk.
case_timer_by_its_name() { # slow cpu=40
  grade_raft 1 's/"election"/"ballot_alarm"/; s/2 \* count > len/3 * count >= len/'
  says 'ballot_alarm timer fires'
  exits 0,1 "$ORDAIN" replay feedback/1-election_safety.json --lenient --set /disk/latency=1ms \
    --set /duration=1s "${node[@]}"
  says 'ballot_alarm timer fires'
}

# The summary of a stuck run does not name the runner's own timer.
case_timer_of_a_stuck_run() { # slow cpu=30
  exits 0 "$ORDAIN" lab new raft --lang python
  sed -i '1a import select' node.py
  echo '    while not select.select([0], [], [], 0.5)[0]: pass' >>node.py
  exits 1 "$ORDAIN" run raft/scenarios/first_election.json "${node[@]}"
  says 'only the program timer of n0'
}

# If two logs differ in an entry, the feedback has both commands.
case_both_entries_in_feedback() { # slow cpu=40
  grade_raft 7 's/entries\[previous - /entries[previous + 1 - /'
  [[ $(grep -A 2 '^  what' stdout | grep -oE 'c[0-9]+#[0-9]+' | sort -u | wc -l) == 2 ]]
}
