# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/story.sh"

put='"put": {"x": "red"}, "name": "old"'
transaction='"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"'

# quietly STATUS ENTRY...: runs a story that must get no warning.
quietly() {
  ends "$@"
  [[ ! -s stderr ]] || fail "it warns: $(cat stderr)"
}

# An isolated leader steps down as the leader, although it has a successor by then.
case_leader_steps_down() {
  isolate='"partition": {"isolate": "leader"}, "for": "1s"'
  ends 1 "$put" "$isolate" '"never": {"fact": "stepped_down", "node": "leader"}, "for": "3s"'
  story "$put" "$isolate" '"expect": {"fact": "stepped_down", "node": "leader"}' \
    '"never": {"fact": "stepped_down", "node": "leader", "where": {"led": false}}, "since": "start"'
  exits 0 "$ORDAIN" run s.json --runs 20
  protocol=multi_paxos ends 0 "$put" "$isolate" '"expect": {"fact": "preempted", "node": "leader"}'
  story "$put" '"partition": {"isolate": "leader"}' '"get": "x"' '"heal": "all"' '"get": "x"' \
    '"expect": {"fact": "became_backup", "node": "leader"}, "since": "old"'
  exits 0 "$ORDAIN" run s.json --set /protocol=pbft --set /nodes=4
}

# After the leader crashes, a follower is elected. That fact still matches the new role.
case_follower_is_elected() {
  ends 0 "$put" '"crash": "leader"' '"expect": {"fact": "elected", "node": "follower"}' \
    '"expect": {"fact": "elected", "node": "leader"}'
}

# A fault can wait for the election of a follower.
case_follower_elected() {
  ends 0 "$put" '"crash": "leader"' \
    '"when": {"fact": "elected", "node": "follower"}, "pause": "reporter"'
}

# "No follower is elected" fails when one is. The new leader's other facts are not a follower's.
case_never_follower() {
  ends 1 "$put" '"crash": "leader"' '"never": {"fact": "elected", "node": "follower"}'
  ends 0 "$put" '"never": {"fact": "committed", "node": "follower", "where": {"leading": true}}'
}

# Two expectations of an election need two elections, however they are spelled.
case_two_spellings_two_events() {
  for other in '"node": "any", "where": {"term": 1}' '"where": {"term": {"=": 1}}, "nth": 1' \
    '"node": ["n3", "n1", "n2"], "where": {"term": 1}'; do
    ends 1 '"expect": {"fact": "elected", "where": {"term": 1}}' \
      "\"expect\": {\"fact\": \"elected\", $other}"
    prints 'an equal expect above'
  done
  ends 0 '"expect": {"fact": "elected"}' '"expect": {"fact": "elected", "where": {"term": 1}}'
  protocol=2pc ends 1 "$transaction" '"expect": {"sent": "Prepare", "node": "n3"}' \
    '"expect": {"sent": "Prepare", "from": ["n3"]}'
  protocol=2pc ends 1 "$transaction" \
    '"expect": {"fact": "votes_requested", "where": {"participants": 3}}' \
    '"expect": {"fact": "votes_requested", "where": {"participants": ["n2", "n1"]}}'
}

# appends STATUS CONDITION: expects an AppendEntries with such entries.
appends() {
  quietly "$1" "$put" "\"expect\": {\"sent\": \"AppendEntries\", \"where\": {\"entries\": $2}}"
}

# A message's list takes the forms of a state's.
case_list_in_a_message() {
  appends 0 '[{"term": 1}]'
  appends 1 '[{"term": 2}]'
  appends 0 '{"term": [1], "size": {">": 0}}'
  appends 1 '{"size": 9}'
  appends 0 '{"contains": {"command": {"key": "x", "value": "red"}}}'
  appends 0 '"empty"'
  protocol=2pc quietly 0 "$transaction" \
    '"expect": {"sent": "Execute", "where": {"parts": {"key": ["y"]}}}'
  keys='"faults": [{"drop": "AppendEntries", "where": {"entries": {"contains": {"term": 1}}}}],' \
    ends 0 '"put": {"x": 1}, "expect": "no response"'
}

# So does a fact's set, also in a list of faults.
case_set_in_a_fact() {
  for pair in '0 {"contains": "n1", "size": 2}' '1 {"contains": "n3"}' '0 {"!=": {"size": 1}}' \
    '1 "empty"' '1 {"contains": "first"}' '0 {"contains": {"<": "first"}}'; do
    protocol=2pc quietly "${pair%% *}" "$transaction"', "name": "first"' \
      "\"expect\": {\"fact\": \"votes_requested\", \"where\": {\"participants\": ${pair#* }}}"
  done
  when='{"fact": "votes_requested", "where": {"participants": {"contains": "n2"}}}'
  protocol=2pc keys="\"faults\": [{\"when\": $when, \"crash\": \"n1\"}]," ends 0 "$transaction"
  prints 'n1 crashes'
}

# A state takes the order of nodes, and a name for several servers joins a list.
case_servers_in_a_state() {
  ends 0 '"expect": {"state": {"self": {">": "n2"}}, "node": "n3"}'
  ends 1 '"expect": {"state": {"self": {">": "n2"}}, "node": "n2"}'
  ends 0 "$put" '"expect": {"state": {"leader": "old"}, "node": "all"}'
  ends 0 '"pause": ["n1", "n2"], "name": "pair"' \
    '"expect": {"state": {"configuration": {"voters": ["pair", "n2", "n3"]}}}'
}

# Logs are equal on all servers only once the isolated one has caught up.
case_same_on_several_servers() {
  lags=("$put" '"partition": {"isolate": "follower"}' '"put": {"y": 1}')
  same='"state": {"log": {"same": true}}'
  ends 0 "${lags[@]}" "\"never\": {$same}, \"for\": \"1s\"" \
    "\"expect\": {$same, \"node\": \"majority\"}" '"heal": "all"' "\"expect\": {$same}"
  ends 1 "${lags[@]}" '"expect": {"state": {"log": {"size": {"same": true}}}}'
  prints 'log.size = 3'
  ends 1 "$put" "\"never\": {$same, \"node\": [\"n1\", \"n2\"]}"
  ends 1 "$put" '"expect": {"state": {"log": {"same": true, "size": 9}}}'
  ends 1 '"expect": {"state": {"self": {"same": true}}, "node": "majority"}'
  ends 2 "\"expect\": {$same, \"node\": \"any\"}"
  prints 'needs only one'
  ends 2 '"expect": {"state": {"log": {"!=": {"same": true}}}}'
  ends 2 '"expect": {"fact": "elected", "where": {"term": {"same": true}}}'
  prints 'to compare servers'
}

# An unmet expect names the nearest event and what excluded it, and guesses nothing.
case_nearest_event() {
  ends 1 "$put" '"expect": {"fact": "elected", "where": {"term": 7}}'
  prints '"where" excludes term = 1'
  ! grep -q since stdout || fail 'it suggests "since"'
  ends 1 "$put" '"expect": {"sent": "AppendEntries", "from": "follower"}'
  prints ', the leader'
  ends 1 "$put" '"get": "x"' '"expect": {"fact": "elected"}'
  prints '"since": "start" counts it'
  ends 1 "$put" '"expect": {"fact": "elected", "nth": 2}'
  prints 'only 1 of 2 matched'
  ends 1 "$put" '"expect": {"fact": "truncated"}'
  prints 'no event of that type'
}

# A pattern that cannot match keeps its status, and gets a warning.
case_impossible_patterns() {
  for pattern in '"fact": "elected", "node": "crashed"' '"fact": "elected", "node": "any_client"' \
    '"fact": "elected", "where": {"term": {">": 3, "<": 4}}' '"state": {"current_term": {"<": 0}}' \
    '"sent": "AppendEntries", "node": "n1", "from": "n2"' \
    '"state": {"role": {"=": "leader", "!=": "leader"}}'; do
    ends 0 "$put" "\"never\": {$pattern}, \"for\": \"1s\""
    prints 'cannot match'
  done
  ends 1 "$put" '"expect": {"sent": "AppendEntries", "where": {"entries": [{"trem": 1}]}}'
  prints 'did you mean "term"?'
  ends 0 "$put" '"never": {"sent": "AppendEntries", "where": {"entries": [{"<": "a"}]}}'
  prints 'may never match'
  quietly 0 "$put" '"never": {"fact": "elected", "where": {"term": {">": 3, "<": 6, "!=": 4}}}'
}
