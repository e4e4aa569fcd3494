# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# An expectation counts no event from above its place, and the report names the earlier one.
case_downwards() {
  put='"put": {"x": 1}' elected='"expect": {"fact": "elected"}' \
    never='"never": {"fact": "elected"}, "for": "1s"'
  ends 1 "$put" '"when": {"fact": "committed"}, "crash": ["n1", "n2"]' "$elected"
  prints 'the match at n'; prints '"since"'
  ends 0 '"at": "2s", '"$never"; prints 'the match at n'; prints '"since"'
  ends 1 '"at": "2s", '"$elected"
  ends 0 '"wait": "1s"' "$never"
  ends 0 '"after": "1s", '"$never"
  ends 0 '"wait": "1s"' "$elected"
  ends 1 '"wait": "1s"' "$never"', "since": "start"'
  ends 1 '"wait": "1s"' '"name": "p", '"$put" '"at": "1ms", "since": "p", '"$elected"
  ends 0 '"when": {"fact": "elected"}, '"$never"
  ends 4 '"at": "3s", "name": "p", '"$put" '"at": "1ms", "since": "p", '"$never"
  ends 4 "$put" '"when": {"fact": "committed"}, "crash": "follower"' '"name": "e", '"$elected" \
    '"at": "1s", "expect": {"sent": "*", "from": "e"}, "timeout": "1s"'
  prints '"since"'
  protocol=rdd ends 0 '"submit": "text().count()", "text": ["a"]' \
    '"at": "0s", "expect": {"fact": "stage_defined"}'
  prints '"since"'
  sent='"expect": {"sent": "AppendEntries"}'
  late=("$sent" '"name": "k", "crash": "leader"' '"at": "1ms", "restart": "k"'
    "$sent"', "timeout": "1ms"')
  ends 1 "${late[@]}"
  keys='"fault_semantics": "0.11",' ends 0 "${late[@]}"
}

# Equal expectations need an event each, and a plain never ignores those events.
case_required_events() {
  elected='"expect": {"fact": "elected"}'
  ends 1 "$elected" "$elected"; prints 'line 3'
  ends 0 "$elected" "$elected"', "since": "start"'
  ends 0 "$elected" '"never": {"fact": "elected"}, "for": "1s"'
  ends 1 "$elected" '"never": {"fact": "elected", "nth": 1}, "for": "1s"'
  ends 0 '"fire": "election", "node": "n1"' '"expect": {"sent": "RequestVote"}' \
    '"never": {"sent": "RequestVote"}, "for": "1s"'
  ends 1 '"fire": "election", "node": "n1"' '"expect": {"sent": "RequestVote", "to": "n2"}' \
    '"never": {"sent": "RequestVote"}'
  ends 1 '"when": {"fact": "elected", "times": 2}, "expect": {"fact": "committed", "where": {"term": 1}}' \
    '"at": "1s", "crash": "leader"' '"wait": "7s"'
  protocol=paxos ends 1 '"propose": "red", "to": "n1"' '"never": {"received": "Accept", "to": "n1"}'
  protocol=rdd ends 1 '"submit": "text().count()", "text": ["a"]' '"at": "100ms", "crash": "n1"' \
    '"name": "r", "restart": "n1"' '"fire": "ping", "node": "n1"' \
    '"never": {"sent": "TaskOrders", "to": "n3", "nth": 2}, "since": "r", "for": "1ms"'
}

# An entry affects all its targets, or the run is undecided and names its line.
case_as_written() {
  put='"put": {"x": 1}' get='"get": "x", "expect": 1'
  ends 4 "$put" '"restart": "all"' "$get"; prints 'line 3 (restart all)'
  ends 4 "$put" '"crash": "n1"' '"crash": ["n1", "n2"]'; prints 'n1 is down'
  ends 0 "$put" '"crash": "n1"' '"crash": "all"' '"restart": "all"' "$get"
  ends 4 "$put" '"restart": "n1"' '"at": "2s", "get": "x", "expect": 2'
  ends 4 "$put" '"drop": {"from": "n1", "to": ["n1", "n3"]}'; prints 'to itself'
  keys='"max_down": 1,' ends 4 "$put" '"crash": ["n1", "n2"]'; prints max_down
  protocol=hashing ends 1 "$put" '"crash": "all"' '"wipe": "all"' '"restart": "all"' "$get"
  keys='"disk": {"budget": 1},' ends 4 "$put" '"crash": "all"' '"wipe": "all"'; prints 'spared n2'
  keys='"duration": "3s",' ends 4 '"every": "2s", "times": 2, '"$put"
  story "$put" '"isolate": "follower"' '"isolate": "follower"' \
    "$put"', "expect": "no response", "timeout": "1s"'
  exits 0 "$ORDAIN" run s.json --seeds 1..10
}

# A waiting entry acts right after its event, and a crash ends its performer's action.
case_woken() {
  for delay in 0s 1ms; do
    keys='"network": {"delay": "'$delay'"},' ends 0 '"fire": "election", "node": "n2"' \
      '"drop": "n2>n1#7"' '"put": {"x": 1}'
  done
  ends 0 '"crash": "leader"' '"never": {"fact": "committed"}, "since": "start", "for": "50ms"'
  ends 0 '"put": {"x": 1}, "expect": "no response"' '"at": "1ms", "crash": "c1"'
  prints 'because c1 crashed'
}

# A name or role works wherever a server does.
case_names_and_roles() {
  old='"at": "1s", "name": "old", "crash": "leader"'
  ends 1 "$old" '"never": {"fact": "elected", "node": "old"}, "since": "start"'
  ends 1 "$old" '"never": {"fact": "voted", "where": {"candidate": {"=": "old"}}}, "since": "start"'
  ends 0 '"name": "w", "put": {"x": 1}' '"expect": {"fact": "committed", "node": ["w"]}'
  ends 4 '"name": "w", "put": {"x": 1}' '"when": {"fact": "committed", "node": "w"}, "crash": "w"'
  prints 'no server yet'
  ends 4 '"name": "quiet", "wait": "1s"' '"never": {"sent": "*", "from": "quiet"}'
  prints '"quiet" stood for no server'
  ends 0 '"name": "all three", "crash": ["leader", "follower", "follower"]' \
    '"restart": "all three"' '"expect": {"fact": "recovered", "nth": 3}'
  ends 0 '"name": "l", "expect": {"fact": "elected"}' '"partition": [["l"], ["followers"]]' \
    '"never": {"received": "*", "from": "l"}, "for": "1s"' '"restore": ["l", "leader"]'
  ends 0 '"at": "1s", "name": "f", "fire": "election", "node": "follower"' \
    '"expect": {"fact": "elected", "node": "f"}'
  ends 0 '"put": {"x": 1}' '"expect": {"fact": "committed", "node": "follower"}'
  ends 0 "$old" '"leave": ["old"], "expect": "ok"' '"restart": "old"' \
    '"join": ["old"], "expect": "ok"'
  ends 0 '"leave": ["follower", "follower"], "expect": "ok"' '"crash": "followers"' \
    '"put": {"x": 1}, "expect": "ok"'
  protocol=sharded_store ends 0 '"put": {"x": 1}' '"name": "p", "pause": "n3", "for": "1ms"' \
    '"move": "x", "to": "p"' '"expect": {"fact": "shard_arrived", "node": "n3"}'
  protocol=2pc ends 4 '"name": "leader", "crash": "n2"' '"never": {"sent": "*", "from": "leader"}'
  prints 'n2 was down throughout'
  ends 2 '"crash": ["n1", "nobody"]' '"wait": "1s"'
}

# A name gives the run of its servers, also where they change the shape of a list.
case_bound_as_written() {
  same() {
    local entry counts=()
    for entry in "$@"; do
      story '"name": "one", "pause": "n2", "for": "1ms"' '"put": {"x": 1}' \
        '"name": "two", "pause": ["n2", "n3"], "for": "1ms"' "$before" "$entry" \
        '"put": {"x": 2}, "to": "n1", "timeout": "1s"'
      exits 0 "$ORDAIN" run s.json --format json
      counts+=("$(value "r['events'], r['messages'], r['virtual_time_ns']")")
    done
    [[ ${counts[0]} == "${counts[1]}" ]] || fail "$1 differs from $2"
  }
  before='"wait": "1ms"'
  same '"crash": ["two", "n2", "one"]' '"crash": ["n3", "n2"]'
  same '"partition": {"groups": ["n1", "two"]}' '"partition": [["n1"], ["n2"], ["n3"]]'
  before='"partition": [["n1"], ["n2"], ["n3"]]' same '"restore": "two"' '"restore": ["n2", "n3"]'
  keys='"regions": {"east": {"nodes": ["n1", "c1"]}},' same '"isolate": ["east", "one"]' \
    '"isolate": ["east", "n2"]'
  lie='"lie": {"message": "Reply", "from": "n1", "set": {"leader":'
  before='"name": "first", "byzantine": "n1"' same "$lie"' "first"}}' "$lie"' "n1"}}'
}

# Servers that do not fit their place make the run undecided. If none could, the story is refused.
case_bound_and_refused() {
  named=('"put": {"x": 1}' '"name": "c", "pause": "c1", "for": "1ms"'
    '"name": "two", "pause": ["n1", "n2"], "for": "1ms"')
  refused() {
    ends "$1" "${named[@]}" "$2"
    prints "$3"
  }
  refused 4 '"fire": "election", "node": "two"' 'was n1, n2; "two" must be a single node here'
  refused 4 '"fire": "election", "node": "c"' 'c1 has no timer "election"'
  refused 4 '"byzantine": "c"' 'applies only to servers'
  refused 4 '"partition": [["n1"], ["two"]]' 'a node is in two groups'
  refused 4 '"byzantine": {"target": "n3", "twins": [["n1"], ["two"]]}' 'share no node'
  refused 4 '"restore": ["n3", "two"]' 'expected a link between two nodes'
  refused 4 '"lie": {"message": "Reply", "from": "n3", "set": {"leader": "two"}}' 'not n1, n2'
  refused 2 '"fire": "electon", "node": "leader"' 'did you mean "election"'
  refused 2 '"partition": [["n1", "n2", "n3"], ["leader"]]' '/partition: a node is in two groups'
}

# An entry ends a named fault.
case_end() {
  drop='"name": "lossy", "drop": "RequestVote"' quiet='"never": {"fact": "elected"}, "for": "1s"'
  ends 0 "$drop" "$quiet" '"end": "lossy"' '"expect": {"fact": "elected"}'
  ends 1 "$drop" "$quiet" '"heal": "all"' '"expect": {"fact": "elected"}'
  ends 4 "$drop" '"end": "lossy"' '"end": "lossy"'; prints 'not in force'
  ends 4 '"name": "k", "crash": "n2"' '"restart": "n2"' '"end": "k"'
  ends 2 '"name": "k", "every": "1s", "crash": "n2", "for": "1ms"' '"end": "k"'
  ends 2 "$drop" '"end": "drop"'
}

# Background clients do not excuse an abort.
case_own_abort() {
  protocol=2pc keys='"clients": {"operations": 5},' ends 1 '"at": "5s", "vote_no": "n1"' \
    '"transaction": {"write": {"x": 1}}, "expect": "committed"'
}

# A story checks the states of some or all servers, and a failure has the actual value.
case_states() {
  fire='"fire": "election", "node": "n1"' leads='{"state": {"role": "leader"}, "node":'
  ends 0 "$fire" '"expect": '"$leads"' "n1"}' '"never": '"$leads"' ["n2", "n3"]}, "for": "1s"'
  ends 1 "$fire" '"expect": '"$leads"' "all"}, "timeout": "1s"'; prints 'n2 has role = follower'
  ends 1 "$fire" '"never": '"$leads"' "all"}'; prints 'n1 has role = leader'
  ends 1 '"name": "old", "crash": "leader"' '"expect": '"$leads"' "old"}, "timeout": "1s"'
  prints 'is down'
  ends 0 "$fire" '"expect": {"state": {"voted_for": "leader"}, "node": "all"}'
  ends 2 '"never": {"state": {"role": "laeder"}}'
  ends 2 '"expect": {"state": {"role": "leader"}}, "since": "start"'
  protocol=2pc story '"put": {"x": 1}' '"vote_no": "n3"'
  exits 4 "$ORDAIN" run s.json --state n3; prints votes_no=true; prints 'no vote to change'
}

# A state counts its majority, and a message's majority or minority is that of 0.11.
case_collective_roles() {
  elected='"expect": {"fact": "elected"}' most='{"state": {"role": "follower"}, "node": "majority"}'
  story "$elected" '"expect": '"$most"
  exits 0 "$ORDAIN" run s.json --runs 8
  ends 1 "$elected" '"crash": "follower"' '"timeout": "100ms", "expect": '"$most"
  ends 0 "$elected" '"crash": "follower"' '"for": "100ms", "never": '"$most"
  ends 2 '"expect": {"state": {"role": "leader"}, "node": "minority"}'; prints majority
  ends 2 '"expect": {"fact": "elected", "node": "all"}'; prints 'an entry for each server'
  keys='"fault_semantics": "0.11",' ends 0 '"put": {"x": 1}' \
    '"expect": {"received": "RequestVote", "to": "majority"}'
  story '"put": {"x": 1}' \
    '"when": {"received": "AppendEntries", "to": "minority"}, "crash": "reporter"' '"wait": "1s"'
  exits 0 "$ORDAIN" run s.json --nodes 5 --format json; prints 1a92b60074cf20527b074fc8a06ce986
}

# Campaigns and a run's JSON also name the event that a never did not count.
case_since_in_every_report() {
  story '"at": "1s", "never": {"fact": "elected"}, "for": "100ms"'
  for verb in run fuzz; do
    exits 0 "$ORDAIN" "$verb" s.json --runs 3; prints 'the match at n'; prints '"since"'
  done
  exits 0 "$ORDAIN" run s.json --format json
  holds '"since" in r["story"]["ignored_events"][0]["text"]'
}

# A list in which no node can report the fact is refused, as a single such node is.
case_listed_reporters() {
  protocol=mapreduce job='"submit": "word_count", "text": ["a", "b"]'
  ends 2 "$job" '"never": {"fact": "map_completed", "node": ["n2", "n3"]}'; prints 'only n1 reports'
  ends 1 "$job" '"never": {"fact": "map_completed", "node": ["n2", "n1"]}'
}

# Where no server fits, the error quotes the role as it was written.
case_misplaced_role() {
  for entry in '"heal": "leader"' '"expect": "leader"' '"crash": "n2", "for": "leader"' \
    '"drop": {"message": "leader", "to": "follower"}'; do
    ends 2 "$entry"; prints '"leader"'
    if grep -q '^error.*follower' stderr; then fail 'a role in the right place was refused'; fi
  done
  exits 2 "$ORDAIN" run s.json --nodes 40; prints '"leader"'
}

# One mistake in a pattern gives one error, which names that mistake.
case_one_error_for_a_pattern() {
  only_error() {
    ends 2 '"name": "old", "pause": "n1", "for": "1ms"' "\"expect\": {$2}"; prints "$1"
    [[ $(grep -c /events/ stderr) == 1 ]] || fail "several errors for $2"
  }
  only_error 'only a client reports' '"fact": "admin_asked", "node": "old"'
  only_error '"typo"' '"fact": "elected", "node": "typo"'
  protocol=mapreduce only_error /task '"fact": "map_completed", "node": "old", "where": {"task": "x"}'
}

# A name may stand for a server that the same entry writes, in a cluster of any size.
case_name_of_a_written_server() {
  protocol=mapreduce story '"name": "old", "pause": "n1", "for": "1ms"' \
    '"never": {"fact": "map_completed", "node": "old", "where": {"worker": "n1"}}'
  for nodes in 3 32 33 64 65 200; do exits 0 "$ORDAIN" run s.json --nodes $nodes; done
}
