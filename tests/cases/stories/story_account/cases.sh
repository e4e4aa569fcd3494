# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# outcomes FILE OUTCOME...: the run has these outcomes. An idle entry leaves it undecided, unless
# the run is disturbed.
outcomes() {
  local wanted=0
  if [[ $* == *not_exercised* ]] && ! grep -q disturbed "$1"; then wanted=4; fi
  exits "$wanted" "$ORDAIN" run "$1" --seed 1 --format json
  holds "[e['outcome'] for e in r['account']] == '${*:2}'.split()"
}

# A story that goes as written has its evidence in JSON, and no row.
case_quiet() {
  story '"drop": {"message": "AppendEntries", "first": 2}' '"put": {"x": 1}, "expect": "ok"' \
    '"at": "2s", "crash": "n3"' '"never": {"fact": "elected", "nth": 9}, "for": "1s"'
  outcomes s.json held held held held
  holds 'r["account"][0]["messages"] == 2 and r["account"][2]["servers"] == ["n3"]'
  holds '[r["account"][3][k] for k in ("servers", "from_ns", "until_ns")] == [["n1", "n2"], 2e9, 3e9]'
  exits 0 "$ORDAIN" run s.json --runs 3
  ! grep -E 'exercised|^story' stdout || fail 'the report is not quiet'
}

# A `never` on the paused servers checks nothing unless one has been paused.
case_nobody_paused() {
  never='"never": {"state": {"role": "leader"}, "node": "paused"}, "for": "1s", "required": true'
  story '"put": {"x": 1}' "$never"
  exits 4 "$ORDAIN" run s.json --seed 1; prints 'no server had been paused'
  story '"put": {"x": 1}' '"pause": "follower"' "$never"
  outcomes s.json held held held
}

# A fault that selects no message leaves every command undecided.
case_reversed_drop() {
  outcomes reversed_drop.json not_exercised held
  for command in run fuzz; do
    exits 4 "$ORDAIN" $command reversed_drop.json --runs 4
    prints 'was not exercised in any run: it selected no message'
  done
  exits 4 "$ORDAIN" run reversed_drop.json --runs 4 --format json
  holds 'r["story"]["runs_as_written"] == 4' # by rule 2, such a fault has happened
  exits 4 "$ORDAIN" explore reversed_drop.json --faults 1 --quiet; prints 'was not exercised'
}

# A campaign counts the runs in which a fault was idle, however it is split.
case_some_seeds() {
  story '"put": {"x": 1}' '"drop": {"message": "AppendEntries", "from": "n1"}, "for": "100ms"'
  idle=0
  for seed in {1..8}; do
    exits 0,4 "$ORDAIN" run s.json --seed "$seed"
    ((status == 0)) || idle=$((idle + 1))
  done
  exits 0 "$ORDAIN" run s.json --seeds 1..8 --jobs 2
  prints "not exercised in $idle runs"
  fuzz=("$ORDAIN" fuzz s.json --strategy random --format json)
  exits 0 "${fuzz[@]}" --runs 8
  same="r['scenarios'][0]['account'] == $(value 'r["scenarios"][0]["account"]')"
  exits 0,4 "${fuzz[@]}" --runs 3 --resume state
  exits 0 "${fuzz[@]}" --runs 8 --resume state; holds "$same"
  for shard in 0 1; do exits 0 "${fuzz[@]}" --runs 8 --shard $shard/2 --report reports/; done
  exits 0 "$ORDAIN" merge reports --format json; holds "$same"
}

# A state that is expected on `all` holds only in part while a server is down.
case_all_but_one() {
  outcomes all_but_one.json held held held in_part
  holds 'r["account"][3]["reason"] == "n3 was down"'
}

# A `never` that ends before the first action has watched nothing of the story.
case_never_at_the_top() {
  outcomes never_at_the_top.json not_exercised held held
  never='"never": {"fact": "elected", "nth": 9}, "for": "1s"'
  story "$never" '"put": {"x": 1}'; outcomes s.json in_part held
  story "$never"', "wait": false' '"put": {"x": 1}'; outcomes s.json held held
}

# A `never` watches a server only while it is up.
case_down_throughout() {
  never() { echo '"never": {"fact": "elected", "nth": 9, "node": '"$1"'}, "for": "1s"'; }
  story '"put": {"x": 1}' '"crash": "n3", "for": "3500ms"' "$(never '"n3"')" \
    "$(never '["n2", "n3"]')" "$(never '"n3"')"', "since": "start"' "$(never '"n3"')"
  outcomes s.json held held not_exercised in_part held held
}

# A paused server has a state, but no events. A majority needs enough running servers.
case_blind_never() {
  state='"never": {"state": {"current_term": 99}, "node": '
  story '"put": {"x": 1}' '"pause": "n1", "for": "12s"' "$state"'"n1"}' \
    '"never": {"sent": "InstallSnapshot", "from": "n1"}'{,}
  outcomes s.json held held held not_exercised held
  story '"put": {"x": 1}' '"crash": "n1"' "$state"'"majority"}' '"crash": "n2"' "$state"'"majority"}'
  outcomes s.json held held held held not_exercised
}

# A crash that finds its only server down has hit none.
case_crash_of_crashed() {
  keys='"disturbed": true,' story '"put": {"x": 1}' '"crash": "n1", "for": "1s"' '"crash": "n1"' \
    '"crash": ["n1", "n2"]'
  outcomes s.json held held not_exercised in_part
}

# `fuzz` shows the loss that breaks a required expectation, and names a mistake as `run` does.
case_fuzz_explains() {
  protocol=2pc story '"transaction": {"write": {"x": 1, "y": 2}}' \
    '"never": {"fact": "in_doubt"}, "for": "1s", "required": true'
  exits 1 "$ORDAIN" fuzz s.json --faults auto --runs 4; prints 'lost Prepare to n2'
  exits 0 "$ORDAIN" shrink ordain-failures/s-story-*[0-9a-f].json; prints 'without the other faults'
  story '"put": {"x": 1}' '"never": {"fact": "elected", "where": {"term": {">": 3, "<": 2}}}'
  exits 4 "$ORDAIN" fuzz s.json --runs 2; prints 'cannot match'
}

# A Byzantine server counts only if it deviates.
case_byzantine() {
  story '"byzantine": "n1"' '"put": {"x": 1}'; outcomes s.json not_exercised held
  lie='"lie": {"message": "Prepare", "from": "n1", "set": {"ballot.round": 7}}'
  keys='"expect": {"blocked": true},'
  protocol=paxos story '"byzantine": "n1"' "$lie" '"propose": "red", "to": "n1", "timeout": "9ms"'
  outcomes s.json held held held
  sed -i 's/"byzantine": "n1"/"byzantine": ["n1", "n2"]/' s.json
  outcomes s.json in_part held held
}

# A `drop` of a Byzantine server's messages is its omission.
case_silent_byzantine() {
  story '"byzantine": "n1"' '"drop": {"from": "n1"}' '"put": {"x": 1}'
  outcomes s.json held held held
}

# A `link` needs a message in its own direction while it lasts.
case_idle_link() {
  link() { echo '"link": {"from": "'"$1"'", "to": "n2", "delay": "20ms"}, "for": "1s"'; }
  protocol=2pc story "$(link n3)" '"wait": "2s"' "$(link n3)" "$(link n1)" \
    '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"'
  outcomes s.json not_exercised held held not_exercised held
}

# An expected violation may precede a fault, but not an expectation.
case_expected_violation() {
  keys='"expect": {"violates": "story"},' ends 4 '"get": "x", "expect": 1' '"wait": "1s"' \
    '"get": "y", "expect": 1'
  prints 'line 4 (get y) was not exercised'
  for command in run fuzz; do
    exits 4 "$ORDAIN" $command s.json --runs 2; prints 'line 4 (get y) was not exercised in any run'
  done
  keys='"expect": {"violates": "story"}, "faults": [{"at": "9s", "crash": "n2"}],' \
    ends 0 '"get": "x", "expect": 1' '"crash": "n1"'
}

# An expectation that was met in part counts among the runs in which it held.
case_held_in_part() {
  story '"put": {"x": 1}' '"crash": "n3"' \
    '"expect": {"state": {"machine": {"values": {"x": 1}}}, "node": "all"}'
  exits 0 "$ORDAIN" fuzz s.json --faults auto --runs 12 --format json
  met=$(value 'sum(o["runs"] for o in r["scenarios"][0]["account"][2]["outcomes"]
    if o["outcome"] in ("held", "in_part"))')
  exits 0 "$ORDAIN" fuzz s.json --faults auto --runs 12; prints "it held in $met "
}

# `fuzz` names an entry that every disturbed run skips, and a requirement below it is undecided.
case_skipped() {
  story '"put": {"x": 1}' '"crash": "n1"' '"wipe": "n1"' \
    '"never": {"fact": "elected", "nth": 99}, "for": "10ms"'
  exits 0 "$ORDAIN" fuzz s.json --faults auto --runs 4
  prints 'line 4 (wipe n1) was not exercised in 3 runs'
  exits 4 "$ORDAIN" fuzz s.json --faults auto --runs 4 --set /events/3/required=true
  prints 'was not exercised in any disturbed run'
}

# `explore` names the first placement that breaks an expectation, and fails there if it is required.
case_never_in_doubt() {
  explore=("$ORDAIN" explore never_in_doubt.json --faults 1 --seed 1)
  exits 0 "${explore[@]}"; prints 'first broken by'
  exits 0 "${explore[@]}" --format json
  first=$(value 'r["account"][1]["outcomes"][-1]["faults"]')
  exits 1 "${explore[@]}" --set /events/1/required=true --save-repro r.json --format json
  holds "[(v['property'], v['faults']) for v in r['violations']] == [('story', $first)]"
  exits 0,1 "$ORDAIN" replay r.json --strict --format json
  holds 'r["account"][1]["outcome"] == "failed"'
}

# Shrinking keeps the premises of a required expectation, above it and below it.
case_required_shrinks() {
  keys='"disturbed": true, "faults": [{"drop": {"message": "Decision"}}, {"at": "9ms", "pause": "n1", "for": "1ms"}],'
  put='"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"'
  expect='"expect": {"fact": "decided", "node": "n1"}, "timeout": "1s", "required": true'
  shrinks() {
    protocol=2pc story "$@"
    exits 1 "$ORDAIN" run s.json --save-repro r.json
    exits 0 "$ORDAIN" shrink r.json --jobs 1 --out shrunk.json
    exits 0 "$ORDAIN" run shrunk.json --set '/faults=[]' --set '/expect={"verdict": "pass"}'
    mv shrunk.json stdout
    holds 'len(r["events"]) == 2 and len(r["faults"]) == 1'
  }
  shrinks "$put" "$expect" '"wait": "1s"'
  shrinks "$expect"', "wait": false' "$put"
}

# A required expectation passes if it holds, and is undecided if it checks nothing.
case_required() {
  get='"at": "1s", "get": "x", "required": true, "expect": 1'
  keys='"disturbed": true,' ends 0 '"put": {"x": 1}' "$get"
  keys='"disturbed": true,' ends 1 '"put": {"x": 2}' "$get"
  keys='"disturbed": true,' ends 4 '"restart": "n1"' "$get"
  exits 4 "$ORDAIN" run never_at_the_top.json --set /events/0/required=true
  keys='"continuation": {"events": [{"at": "900ms", "crash": "all"}]},' ends 1 '"put": {"x": 1}' "$get"
  keys='"continuation": {"events": [{"at": "900ms", "put": {"x": 2}}]},' ends 0 '"put": {"x": 1}' "$get"
  prints 'excused line 3'
}

# Only an expectation can be required.
case_required_errors() {
  ends 2 '"get": "x", "required": true'; prints 'no expectation to require'
  ends 2 '"get": "x", "expect": 1, "required": "yes"'; prints 'true or false'
  ends 2 '"wait": "1s", "required": true'
  ends 2 '"get": "x"' '"crash": "n1", "required": true'
}

# A `vote_no` is exercised only if it changes a vote.
case_idle_vote_no() {
  write='"transaction": {"write": {"x": 1, "y": 2}}'
  for protocol in 2pc 3pc paxos_commit sharding; do
    story '"vote_no": "n2"' "$write" '"vote_no": "n2"'
    outcomes s.json held held not_exercised
  done
  protocol=2pc
  story '"vote_no": "n3"' "$write"
  exits 4 "$ORDAIN" run s.json
  prints 'was not exercised: n3 had no vote to change'
  story '"vote_no": "n2"' '"crash": "n2"' '"restart": "n2"' '"vote_no": "n2"' "$write"
  outcomes s.json not_exercised held held held held
  exits 4 "$ORDAIN" run s.json --seed 1
  prints 'a later entry repeated it'
  story '"vote_no": "n3"' "$write"', "expect": "aborted"'
  exits 1 "$ORDAIN" run s.json --seed 1
  prints 'n3 had no vote to change'
}

# The report of a single disturbed run names an expectation that its faults have excused.
case_excused_in_one_run() {
  story '"put": {"x": 1}' '"get": "x", "expect": 2'
  exits 0 "$ORDAIN" run s.json --faults partition,loss --seed 3
  prints 'excused line 3'
}

# A later entry keeps its server outside the cluster, so an earlier one for that server gets a warning.
case_not_joined_yet() {
  warns() {
    story "${@:2}"
    exits 0,4 "$ORDAIN" run s.json
    [[ $(grep -c 'has not joined yet' stderr) == "$1" ]] || fail "not $1 warnings for: ${*:2}"
  }
  warns 1 '"transfer": "n3"' '"learner": "n3"'
  prints 's.json:2:1'; prints 'n3 has not joined yet: it starts outside the cluster, and line 3'
  warns 1 '"at": "2s", "join": "n3"' '"at": "1s", "pause": "n3", "for": "1ms"'
  warns 0 '"at": "2s", "pause": "n3", "for": "1ms"' '"at": "1s", "join": "n3"'
  warns 0 '"transfer": "n3", "expect": "no response"' '"learner": "n3"'
  warns 1 '"partition": [["n1"], ["n2", "n3"]]' '"heal": "all"' '"join": "n3"'
  warns 0 '"join": "n3"' '"transfer": "n3"'
  warns 0 '"transfer": "n3"' '"leave": "n3"' '"join": "n3"'
  for protocol in multi_paxos hashing sharding; do
    story '"pause": "n4", "for": "1ms"' '"join": "n4"' '"put": {"x": 1}'
    exits 0 "$ORDAIN" run s.json --nodes 4; prints 'n4 has not joined yet'
  done
}
