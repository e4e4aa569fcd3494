# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# A transaction is written as the timeline prints it, in facts and in messages.
case_transaction_names() {
  protocol=2pc ends 1 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"txn": "t1"}}'
  protocol=2pc ends 0 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"txn": "t2"}}'
  protocol=2pc ends 1 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"sent": "Prepare", "where": {"txn": "t1"}}'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"txn": 1}}'
  prints 'such as "t1"'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"sent": "Prepare", "where": {"txn": 1}}'
  prints 'such as "t1"'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"txn": "t1.0"}}'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"txn": {">": "t1"}}}'
  prints 'an order'
}

# Servers and their sets are written by name.
case_servers() {
  protocol=2pc ends 0 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"expect": {"fact": "votes_requested", "where": {"participants": ["n2", "n1"]}}'
  protocol=2pc ends 1 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"expect": {"fact": "votes_requested", "where": {"participants": ["n1"]}}'
  protocol=2pc ends 1 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "votes_requested", "where": {"participants": 3}}'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "votes_requested", "where": {"participants": true}}'
  prints 'a list such as'
  protocol=2pc keys='"expect": {"blocked": true},' ends 0 \
    '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"when": {"fact": "votes_requested", "where": {"participants": 3}}, "crash": "n3"'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "voted", "where": {"candidate": 3}}'
  prints 'did you mean "n3"?'
}

# A value that a field cannot have is an error, and no reason to pass.
case_other_types_are_refused() {
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": "red"}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": "x"}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": "n1"}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": "1s"}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": true}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "where": {"term": -1}}'
  prints 'term is a whole number'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "committed", "where": {"leading": 2}}'
  prints 'true or false'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "decided", "where": {"outcome": 9}}'
  prints 'abort, commit'
  protocol=2pc ends 2 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"never": {"fact": "doubt_ended", "where": {"lasted": {">": "x"}}}'
  prints 'a duration'
  ends 2 '"put": {"x": "red"}' \
    '"never": {"sent": "Request", "where": {"command": {"function": "putt"}}}'
  prints 'did you mean "put"?'
  ends 2 '"put": {"x": "red"}' \
    '"never": {"sent": "AppendEntries", "where": {"entries": {"term": 1}}}'
  ends 4 '"put": {"x": "red"}' '"never": {"sent": "AppendEntries", "where": {"entries": ["red"]}}'
  prints 'cannot check'
  protocol=paxos ends 2 '"propose": "red", "to": "n1"' \
    '"never": {"sent": "Prepare", "where": {"ballot": 1}}'
  prints '"1.n1"'
}

# A hash is not the value, and a `never` is undecided with a condition that no record in a payload meets.
case_hashes_and_payloads() {
  protocol=multi_paxos ends 2 '"put": {"x": "red"}' \
    '"never": {"fact": "chosen", "where": {"value": "red"}}'
  prints 'is a hash'
  protocol=multi_paxos ends 2 '"put": {"x": 5}' '"never": {"fact": "chosen", "where": {"value": 5}}'
  prints 'is a hash'
  protocol=multi_paxos ends 2 '"put": {"x": 0}' '"never": {"fact": "chosen", "where": {"value": 0}}'
  prints 'is a hash'
  protocol=2pc ends 4 '"put": {"x": 1}' \
    '"never": {"sent": "Execute", "where": {"parts": {"key": "x"}}}'
  prints 'cannot match'
  ends 4 '"put": {"x": 1}' \
    '"never": {"sent": "AppendEntries", "where": {"entries": [{"leader_commit": 1}]}}'
  prints 'cannot check'
  ends 1 '"put": {"x": 1}' '"never": {"sent": "AppendEntries", "where": {"entries": {"!=": []}}}'
}

# A key or value means the story's word, whatever else it looks like.
case_words_in_conditions() {
  protocol=ring_store ends 1 '"put": {"a": 1}' '"put": {"n1": "n1"}' \
    '"never": {"fact": "held", "where": {"key": "n1", "value": "n1"}}'
  protocol=ring_store ends 1 '"put": {"a": 1}' '"put": {"1s": "1s"}' \
    '"never": {"fact": "held", "where": {"key": "1s", "value": "1s"}}'
  protocol=ring_store ends 1 '"put": {"a": 1}' '"put": {"007": "007"}' \
    '"never": {"fact": "held", "where": {"key": "007", "value": "007"}}'
  protocol=ring_store ends 1 '"put": {"a": 1}' '"put": {"-3": "-3"}' \
    '"never": {"fact": "held", "where": {"key": "-3", "value": "-3"}}'
  protocol=ring_store ends 2 '"put": {"x": "red"}' '"never": {"fact": "held", "where": {"key": 0}}'
  prints 'did you mean "x"?'
  protocol=ring_store ends 0 '"put": {"x": -3}' '"put": {"x": "red"}' \
    '"never": {"fact": "held", "where": {"value": {">": 0}}}, "since": "start"'
  ends 1 '"put": {"x": "red"}' '"never": {"sent": "Request", "where": {"command": {"key": "x"}}}'
}

# A story cannot wait for a fact at a node that never reports it.
case_reporters() {
  protocol=mapreduce ends 2 '"submit": "word_count", "text": ["a b"]' \
    '"never": {"fact": "map_completed", "node": "n2"}'
  prints '{"worker": "n2"}'
  protocol=mapreduce ends 1 '"submit": "word_count", "text": ["a b"]' \
    '"never": {"fact": "map_completed", "node": "n1"}'
  ends 2 '"put": {"x": "red"}' '"never": {"fact": "elected", "node": "c1"}'; prints 'only a server'
}

# A list of faults takes both the stored numbers and the printed names.
case_faults_keep_stored_numbers() {
  protocol=2pc keys='"expect": {"blocked": true}, "faults": [{"when": {"fact": "votes_requested", "where": {"txn": 65536, "participants": 3}}, "crash": "n1"}],' \
    ends 0 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"'
  prints 'n1 crashes'
  protocol=2pc keys='"expect": {"blocked": true}, "faults": [{"when": {"fact": "votes_requested", "where": {"txn": "t1", "participants": ["n1", "n2"]}}, "crash": "n1"}],' \
    ends 0 '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"'
  prints 'n1 crashes'
}

# Two keys are equal only if their texts are.
case_keys_are_their_texts() {
  protocol=2pc ends 0 '"transaction": {"write": {"101": 5}}' \
    '"transaction": {"read": ["101"]}, "expect": {"101": 5}'
  protocol=2pc ends 1 '"transaction": {"write": {"101": 5}}' \
    '"transaction": {"read": ["101"]}, "expect": {"101": null}'
  puts=() gets=()
  for k in x 01 001 1 k1 k01 0x10 16 0 20241001; do
    puts+=("\"put\": {\"$k\": \"v$k\"}")
    gets+=("\"get\": \"$k\", \"expect\": \"v$k\"")
  done
  for protocol in raft multi_paxos 2pc 3pc ring_store sharded_store; do
    ends 0 "${puts[@]}" "${gets[@]}"
  done
}

# A word that the story writes is a value, wherever it is expected.
case_status_or_value() {
  ends 1 '"put": {"s": "pending"}' '"get": "s", "expect": "ok"' '"put": {"s": "ok"}'
  ends 0 '"put": {"s": "pending"}' '"get": "s", "expect": "ok"'
}

# A story's history has its keys and values, and can be checked.
case_history_has_the_words() {
  for protocol in raft multi_paxos 2pc sharded_store; do
    for file in h.edn h.ndjson; do
      ends 0 '"put": {"colour": "crimson"}' '"cas": {"colour": ["crimson", "teal"]}' \
        '"put": {"7": 1}' '"get": "colour"'
      exits 0 "$ORDAIN" run s.json --history $file
      exits 0 "$ORDAIN" check $file
      grep -q '"colour".*"teal"' $file
      ! grep -q 71400000 $file || fail "$protocol: $file has numbers"
    done
  done
  protocol=ring_store ends 0 '"get": "x"' '"put": {"x": "red"}' '"get": "x"'
  exits 0 "$ORDAIN" run s.json --history h.edn
  exits 0 "$ORDAIN" check h.edn
  protocol=paxos ends 0 '"propose": "red"' '"propose": "blue"'
  exits 0 "$ORDAIN" run s.json --history h.edn
  exits 0 "$ORDAIN" check h.edn
  grep -q '"red"' h.edn
}

# A fact's servers are ordered by their numbers, as in 0.11.
case_order_of_servers() {
  ends 0 '"expect": {"fact": "voted", "where": {"candidate": {">=": "n1"}}}, "timeout": "1s"'
  ends 1 '"expect": {"fact": "voted", "where": {"candidate": {"<": "n1"}}}, "timeout": "1s"'
}
