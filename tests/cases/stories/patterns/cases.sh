# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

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
  keys='"expect": {"blocked": true},'"\"faults\": [{\"when\": $when, \"crash\": \"n1\"}],"
  protocol=2pc ends 0 "$transaction"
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

# A pattern that cannot match is undecided, and `validate` refuses it.
case_impossible_patterns() {
  for pattern in '"fact": "elected", "node": "crashed"' '"fact": "elected", "node": "any_client"' \
    '"fact": "elected", "where": {"term": {">": 3, "<": 4}}' '"state": {"current_term": {"<": 0}}' \
    '"sent": "AppendEntries", "node": "n1", "from": "n2"' \
    '"state": {"role": "leader"}, "node": "any_client"' \
    '"state": {"role": {"=": "leader", "!=": "leader"}}'; do
    ends 4 "$put" "\"never\": {$pattern}, \"for\": \"1s\""
    prints 'cannot match'
    prints 'was not exercised: its pattern cannot match'
    exits 2 "$ORDAIN" validate s.json
  done
  ends 1 "$put" '"expect": {"sent": "AppendEntries", "where": {"entries": [{"trem": 1}]}}'
  prints 'did you mean "term"?'
  ends 4 "$put" '"never": {"sent": "AppendEntries", "where": {"entries": [{"<": "a"}]}}'
  prints 'was not exercised: its pattern cannot match'
  quietly 0 "$put" '"never": {"fact": "elected", "where": {"term": {">": 3, "<": 6, "!=": 4}}}'
}

# A required "never" that cannot match is undecided.
case_impossible_requirement() {
  ends 4 "$put" '"never": {"fact": "elected", "where": {"term": {"<": 0}}}, "required": true'
  ends 2 '"never": {"fact": "elected", "required": true}'
  prints 'move it beside'
}

# required WHERE: prints an entry that forbids such an AppendEntries.
required() { echo "\"never\": {\"sent\": \"AppendEntries\", \"where\": $1}, \"required\": true"; }

# A required "never" whose condition does not fit the message is undecided.
case_requirement_that_does_not_fit() {
  for where in '{"entries": [{"trem": 1}]}' '{"entries": [{"command": {"kye": "x"}}]}' \
    '{"entries": [{"term": {"<": "a"}}]}' '{"entries": [{"term": true}]}' \
    '{"entries": [{"command": {">": 1}}]}' '{"signed_by": "n1"}'; do
    ends 4 "$put" "$(required "$where")"
    prints 'cannot match'
  done
  ends 4 "$put" "$(required '{"term": 99, "entries": {"!=": [{"trem": 1}]}}')"
}

# The manual's forms of a condition get no warning, also inside a payload or a signature.
case_correct_conditions_are_quiet() {
  for where in '{"entries": [{"term": 8}, {"term": 9}]}' '{"entries": {"term": [8, 9]}}' \
    '{"entries": {"contains": {"term": 9, "command": {"key": "x"}}}}'; do
    quietly 0 "$put" "$(required "$where")"
  done
  protocol=2pc quietly 0 "$transaction" \
    '"never": {"sent": "Execute", "where": {"parts": {"key": ["x", "x", "x"]}}}'
  story "$put" '"never": {"sent": "Commit", "where": {"signed_by": "n2", "forged": true}}'
  exits 0 "$ORDAIN" run s.json --set /protocol=pbft --set /nodes=4
  [[ ! -s stderr ]] || fail "it warns: $(cat stderr)"
}

# "any" leaves out clients, so it differs from an omitted end, and a Reply never goes there.
case_any_is_a_server() {
  protocol=2pc quietly 0 "$transaction" '"expect": {"sent": "Prepare"}' \
    '"expect": {"sent": "Prepare", "to": "any"}'
  protocol=2pc ends 0 "$transaction" '"expect": {"sent": "Prepare", "to": ["any", "c1"]}' \
    '"expect": {"sent": "Prepare", "to": "any"}'
  protocol=2pc ends 1 "$transaction" '"expect": {"sent": "Prepare", "to": ["n1", "n2", "n3"]}' \
    '"expect": {"sent": "Prepare", "to": "any"}'
  for pattern in '"sent": "Reply", "from": "old", "to": "any"' '"received": "Reply", "node": "n1"' \
    '"sent": "AppendEntries", "to": "c1"'; do
    ends 4 "$put" "\"never\": {$pattern}"
    prints 'none of its receivers handles'
  done
  quietly 1 "$put" '"never": {"sent": "Reply", "to": "any_client"}'
}

# Under the rules of 0.12, only the order of keys and nodes, and names, make no difference.
case_spellings_in_saved_runs() {
  export keys='"fault_semantics": "0.12",'
  for row in '0 3 ["n1","n2"]' '0 ["n2","n1"] ["n1","n2"]' '1 3 3'; do
    read -r wanted first second <<<"$row"
    protocol=2pc ends "$wanted" "$transaction" \
      "\"expect\": {\"fact\": \"votes_requested\", \"where\": {\"participants\": $first}}" \
      "\"expect\": {\"where\": {\"participants\": $second}, \"fact\": \"votes_requested\"}"
  done
  ends 0 '"expect": {"fact": "elected", "where": {"term": 1}}' \
    '"expect": {"fact": "elected", "where": {"term": "1"}}'
  ends 1 "$put" '"expect": {"fact": "elected", "node": ["old", "n1"]}' \
    '"expect": {"fact": "elected", "node": ["n1", "n2"], "nth": 1}'
}

# Two patterns with a name stay equal when a recurring entry gives it another server.
case_name_changes_its_server() {
  commit='"expect": {"fact": "committed", "node": ["p", "leader"],
    "where": {"index": 2, "leading": true}}, "since": "start"'
  ends 1 '"every": "1s", "times": 2, "pause": "any", "for": "1ms", "name": "p"' \
    "\"at\": \"1500ms\", $put" "$commit" '"at": "2100ms", "put": {"y": 1}' "$commit"
  prints 'an equal expect above'
}

# Inside a list or payload, a key's stored number matches without a warning.
case_stored_key() {
  for key in 1 '{">": 0}'; do
    protocol=2pc quietly 0 "$transaction" \
      "\"expect\": {\"sent\": \"Execute\", \"where\": {\"parts\": [{\"key\": $key}]}}"
  done
  appends 0 '[{"command": {"key": 0}}]'
  appends 1 '[{"command": {"key": 1}}]'
}

# A server is not compared with itself.
case_same_on_one_server() {
  same='"state": {"self": {"same": true}}'
  ends 4 "$put" "\"expect\": {$same, \"node\": [\"old\", \"leader\"]}, \"required\": true"
  ends 1 "$put" "\"expect\": {$same, \"node\": [\"n1\", \"follower\"]}"
  for verb in expect never; do
    ends 4 "$put" '"crash": ["n1", "n2"]' "\"$verb\": {$same}"
    prints 'no two servers to compare'
  done
}

# A role that means fewer servers than it seems to is undecided, and a report names its server.
case_misleading_roles() {
  ends 4 "$put" '"expect": {"state": {"role": "follower"}, "node": ["follower", "follower"]}'
  prints 'one server satisfies each "follower"'
  ends 4 "$put" '"get": "x"' '"never": {"fact": "voted", "where": {"candidate": "follower"}}'
  prints 'one random choice'
  ends 1 "$put" '"partition": {"isolate": "leader"}' \
    '"never": {"state": {"leader": {"!=": "leader"}}, "node": "leader"}'
  prints '"leader" had chosen n2'
}
