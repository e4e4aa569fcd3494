# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./story.sh

# A story shows each result, and gets no background clients or healing.
case_put_crash_get() {
  exits 0 "$ORDAIN" run "$SCENARIOS/raft/put_crash_get.json" --verify
  prints 'c1: put x = 1 -> ok'; prints 'c1: get x -> 1 from'; ! grep -q '^liveness' stdout || fail 'it speaks of liveness'
  exits 0 "$ORDAIN" run "$SCENARIOS/raft/put_crash_get.json" --format json
  holds 'r["operations"]["invoked"] == 2 and r["faults"] == {"crash": 1}'
  exits 0 "$ORDAIN" fuzz "$SCENARIOS/raft/stale_leader.json" --runs 20
}

# Each key-value protocol has put, get and cas, also with a repeated value.
case_every_store() {
  for protocol in raft multi_paxos caspaxos 2pc sharded_store; do
    ends 0 '"get": "x", "expect": null' '"put": {"x": "a"}' '"put": {"k0": 0}' \
      '"cas": {"x": ["b", 3]}, "expect": "failed"' '"cas": {"x": ["a", -3]}, "expect": "ok"' \
      '"get": "x", "expect": -3' '"put": {"x": "a"}' '"get": "x", "expect": "a"' \
      '"get": "k0", "expect": 0'
  done
}

# A wrong expectation is a violation that names its line.
case_wrong_results() {
  ends 1 '"put": {"x": "red"}' '"get": "x", "expect": "blue"'
  prints 'line 3 (get x): expected blue, but got red'
  ends 1 '"put": {"x": 0}' '"get": "x", "expect": null'
  ends 1 '"put": {"x": 1}, "expect": "no response"'
  ends 1 '"crash": "majority"' '"get": "x", "expect": null'; prints 'no response within 5s'
  keys='"expect": {"violates": "story"},' ends 0 '"get": "x", "expect": 1'
}

# Expected facts count from the latest action or fault, unless "since" names another entry.
case_facts() {
  ends 0 '"crash": "leader"' '"expect": {"fact": "elected"}' '"restart": "crashed"' \
    '"expect": {"fact": "recovered"}'
  ends 1 '"put": {"x": 1}' '"crash": "follower"' '"expect": {"fact": "elected"}'
  prints 'counting from line 3'
  ends 0 '"put": {"x": 1}' '"crash": "follower"' '"expect": {"fact": "elected"}, "since": "start"' \
    '"never": {"sent": "RequestVote"}, "for": "1s"'
  ends 1 '"crash": "leader"' '"never": {"fact": "elected"}'
}

# An entry that never fired, or was not checked, makes the run undecided.
case_never_fired() {
  ends 4 '"put": {"x": 1}' '"when": {"fact": "halted"}, "get": "x"'
  prints 'line 3 (get x) never fired'
  ends 4 '"crash": "majority"' '"crash": "leader"' '"get": "x"'
  prints 'line 3 (crash leader) never fired'
  ends 4 '"crash": "c1"' '"get": "x"'
  keys='"duration": "2s",' ends 4 '"crash": "all"' '"get": "x", "expect": "no response"'
  prints 'did not end'
}

# Entries can overlap, recur, react to a message and name an earlier entry's server.
case_order() {
  ends 0 '"put": {"x": 1}, "wait": false' '"put": {"y": 2}'; prints 'c2: put y = 2 -> ok'
  ends 0 '"every": "6s", "times": 2, "put": {"x": 1}' '"after": "1s", "get": "x"'
  grep -q '13\.0.*get x' stdout
  ends 0 '"put": {"x": 1}' '"put": {"x": "two"}, "expect": "ok"' \
    '"name": "old", "when": {"received": "Request", "where": {"command": {"value": "two"}}}, "crash": "reporter"' \
    '"wait": "2s"' '"restart": "old"' '"get": "x", "to": "old", "expect": "two"'
}

# An entry's name stands for its server in patterns too.
case_names() {
  old='"name": "old", "partition": {"isolate": "leader"}'
  ends 0 "$old" '"never": {"fact": "elected", "node": "old"}, "for": "1s"' \
    '"expect": {"sent": "RequestVote", "to": "old"}' '"heal": "all"' \
    '"when": {"fact": "stepped_down", "node": "old"}, "crash": "old"'
  ends 1 "$old" '"expect": {"fact": "voted", "where": {"candidate": "old"}}'
  ends 0 '"name": "new", "expect": {"fact": "became_candidate"}' \
    '"expect": {"fact": "voted", "where": {"candidate": "new"}}'
}

# Clients, healing and swarms are added if the file asks for them.
case_on_request() {
  keys='"clients": {"count": 2, "operations": 6}, "liveness": true,' ends 0 '"put": {"x": 1}' \
    '"crash": "all"'
  prints 'c3: put x'; prints 'the cluster served clients'
  keys='"clients": 2,' ends 0 '"put": {"x": 1}, "client": "c2"'; prints '1 operation:'
  exits 0 "$ORDAIN" fuzz s.json --faults auto --runs 5; prints '1 had no random faults'
}

# A swarm excuses every expectation, so some seeds run without it.
case_swarm() {
  keys='"swarm": {"chance": "100%", "faults": [{"every": "2s", "crash": "all"}]},'
  ends 0 '"put": {"x": 1}' '"at": "3s", "get": "x", "expect": 1'
  prints 'excused line 3 (get x): expected 1, but got no response'
  ends 0 '"put": {"x": 1}' '"get": "x", "expect": 2'
  exits 1 "$ORDAIN" run s.json --seed 2; prints 'this seed has no random faults'
}

# The checkers see a story's operations, and use its words.
case_checkers() {
  exits 1 "$ORDAIN" run "$SCENARIOS/raft/stale_leader.json" --set /config/reads=read_index \
    --mutant rx.read_no_round --set '/properties=["linearizable"]'
  prints 'c1 read colour = red after the write of blue'
}

# A list that "faults" accepts keeps that meaning: a drop without a trigger begins at once.
case_released_meaning() {
  story '"at": "1s", "crash": "n1"' '"drop": "RequestVote", "first": 3'
  sed s/events/faults/ s.json >f.json
  exits 0 "$ORDAIN" run f.json --format json
  digest=$(value 'r["digest"]')
  exits 0 "$ORDAIN" run s.json --format json
  holds "r['digest'] == '$digest'"
}

# The shrinker removes entries, but not one on which the expectation rests.
case_shrinking() {
  story '"put": {"x": 1}' '"put": {"y": 5}' '"crash": "leader"' '"put": {"x": 2}' \
    '"get": "x", "expect": 1' '"get": "y"'
  exits 0,1 "$ORDAIN" shrink s.json --out small.json
  cp small.json stdout
  holds 'r["events"]
    == [{"put": {"x": 1}}, {"crash": "leader"}, {"put": {"x": 2}}, {"get": "x", "expect": 1}]'
  exits 0,1 "$ORDAIN" replay small.json; prints 'expected 1, but got 2'
}

# The story on each system's page passes.
case_manual() {
  awk '/^{"protocol".*"events": \[$/ {file = "recipe" ++n ".json"} file {print >file} /^\]}/ {file = ""}' \
    "$SCENARIOS"/../tools/docs/systems/*.md
  test -f recipe8.json
  for file in recipe*.json; do exits 0 "$ORDAIN" run "$file" --seeds 1..3; done
}

# An expectation that an expected violation leaves unchecked is named, and a checked one is not.
case_expectation_after_a_violation() {
  exits 4 "$ORDAIN" run 3pc/split_brain \
    --set '/events/2={"expect": {"fact": "voted"}, "since": "start"}' \
    --set '/events/-={"expect": {"fact": "decided", "node": "n2", "where": {"outcome": "commit"}}}'
  tr -s ' \n' ' ' <stdout | grep -q 'UNDECIDED: [^;]*decided[^;]* was not exercised'
  ! grep -q 'either' stdout || fail 'a checked expectation is named'
}

# Bad input gets its line, what is allowed and status 2.
case_errors() {
  ends 2 '"at": "1s", "putt": {"x": 1}'; prints 's.json:2:'; prints 'did you mean "put"'
  ends 2 '"get": "x", "to": "n4"'; prints 'n1 to n3'
  ends 2 '"get": "x", "expects": 1'; prints 'did you mean "expect"'
  for entry in '' '"put": "x"' '"put": {"x": 1.5}' '"put": {"x": 1}, "expect": 1' \
    '"get": "x", "crash": "n1"' '"cas": {"x": [1]}' '"wait": true' '"expect": "elected"' \
    '"expect": {"fact": "none"}' '"crash": "n1", "expect": 1' '"get": "x", "client": "n1"'; do
    ends 2 "$entry"
  done
  keys='"clients": {"workload": "queue"},' ends 2 '"get": "x"'
  exits 0 "$ORDAIN" list raft actions; prints '{"cas": {"x": [1, 2]}'
}

# An entry changes one timer, message or direction of a link.
case_interventions() {
  ends 0 '"fire": "election", "node": "n1"' '"after": "1us", "hold": "n1>n2#1"' \
    '"never": {"received": "RequestVote", "to": "n2"}, "for": "15ms"' '"release": "n1>n2#1"' \
    '"expect": {"received": "RequestVote", "to": "n2"}, "timeout": "100ms"'
  ends 0 '"fire": "election", "node": "n1"' '"after": "1us", "hold": "n1>n2#1"' \
    '"hold": "n1>n3#1"' '"release": "n1>n3#1"' \
    '"never": {"received": "RequestVote", "to": "n2"}, "for": "15ms"' '"release": "all"' \
    '"expect": {"received": "RequestVote", "to": "n2"}, "timeout": "100ms"'
  ends 0 '"fire": "election", "node": "n1"' '"after": "1us", "drop": "n1>n2#1"' \
    '"never": {"received": "RequestVote", "to": "n2"}, "for": "15ms"' \
    '"expect": {"fact": "elected", "node": "n1"}, "timeout": "100ms"'
  ends 0 '"partition": {"isolate": "n1"}' \
    '"restore": {"to": "n2", "from": "n1"}' '"fire": "election", "node": "n1"' \
    '"expect": {"received": "RequestVote", "to": "n2"}, "timeout": "100ms"' \
    '"never": {"received": "*", "from": "n2", "to": "n1"}, "for": "15ms"' \
    '"never": {"received": "*", "from": "n1", "to": "n3"}, "for": "15ms"'
  ends 0 '"cut": ["n1", "n2"]' '"fire": "election", "node": "n1"' \
    '"expect": {"received": "*", "from": "n3", "to": "n1"}, "timeout": "100ms"' \
    '"never": {"received": "*", "from": "n1", "to": "n2"}, "for": "15ms"' \
    '"restore": ["n2", "n1"]' \
    '"expect": {"received": "*", "from": "n2", "to": "n1"}, "timeout": "100ms"'
  ends 0 '"cut": {"from": "n2", "to": "n1"}' '"fire": "election", "node": "n1"' \
    '"expect": {"received": "RequestVote", "to": "n2"}, "timeout": "100ms"' \
    '"never": {"received": "*", "from": "n2", "to": "n1"}, "for": "15ms"'
  ends 4 '"drop": "n1>n2#99999"'; prints 'not in flight'
}

# A wrong timer, node, message or link is an error with its place.
case_bad_interventions() {
  ends 2 '"fire": "elction", "node": "n1"'; prints 'did you mean "election"'
  ends 2 '"fire": "election"'; prints 'needs "node"'
  ends 2 '"hold": "n1>n9#1"'; prints 'expected a node'
  ends 2 '"drop": "n1>n2#x"'
  ends 2 '"cut": ["n1", "n1"]'; prints 'between two nodes'
  ends 2 '"restore": {"from": "n1"}'
  ends 2 '"cancel": 7'
}
