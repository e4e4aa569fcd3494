# shellcheck shell=bash
. "$CASES/prelude.sh"
python=$(python3 -c "import sys; print(sys.executable)")

says() { cat stdout stderr | tr -s "\n " " " | grep -E -- "$1" >/dev/null || fail "no /$1/"; }

odd() { "$ORDAIN" test --time-limit 4 --no-shrink "${@:2}" --bin "$python" -- -SB odd.py "$1"; }

# Writes that are lost in a 2 s outage are found at a high rate as well as at a low one.
case_writes_lost_in_failover() { # slow
  node() {
    "$ORDAIN" test --no-store --no-shrink -w lin-kv --node-count 1 --concurrency 2n \
      --time-limit 20 --test-count 3 --rate "${rate:?}" --bin "$python" -- -SB "$@"
  }
  rate=60 exits 0 node failover.py control
  rate=5 exits 1 node failover.py
  rate=60 exits 1 node failover.py
}

# Nodes do not start in the same nanosecond, so generators that are seeded from the clock differ.
case_clock_seeded_random() { # slow
  node() {
    "$ORDAIN" test --no-store --no-shrink -w unique-ids --node-count 3 --time-limit 3 --runs 3 \
      --bin "$python" -- -SB "$@"
  }
  exits 0 node clock_seeded_ids.py control
  exits 0 node clock_seeded_ids.py
}

# A lin-kv store that refuses every one of over 100 cas requests does not pass.
case_cas_never_succeeds() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w lin-kv --node-count 1 --concurrency 2n \
      --time-limit 10 --rate 50 --bin "$python" -- -SB "$@"
  }
  exits 0 node register.py control
  exits 1,4 node register.py no-cas
}

# The workload starts after every node has answered init and topology.
case_slow_init() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w broadcast --node-count 3 --topology line \
      --time-limit 5 --rate 10 --bin "$python" -- -SB "$@"
  }
  exits 0 node slow_init.py 0
  exits 0 node slow_init.py 1.5
}

# Replies that Maelstrom rejects do not pass: an extra field in topology_ok, a null msg_id, 3.0 for
# 3.
case_schema_as_in_maelstrom() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w broadcast --node-count 1 --time-limit 4 \
      --bin "$python" -- -SB "$@"
  }
  exits 0 node replies.py control
  exits 1 node replies.py returns-topology
  exits 1 node replies.py null-msg-id
  exits 1 node replies.py floats
}

# A log that returns no acknowledged message, even to the final polls, fails as it does in
# Maelstrom.
case_kafka_nothing_polled() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w kafka --node-count 1 --concurrency 2n --time-limit 3 \
      --rate 50 --bin "$python" -- -SB "$@"
  }
  exits 0 node log.py control
  exits 1 node log.py empty-polls
}

# A log that reports committed offsets which no client committed does not pass.
case_kafka_invented_commit() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w kafka --node-count 1 --concurrency 2n --time-limit 3 \
      --rate 50 --bin "$python" -- -SB "$@"
  }
  exits 0 node log.py control
  exits 1 node log.py invented-offsets
}

# Some seeds have a partition when the first requests arrive, as Maelstrom's runs do.
case_partition_at_start() { # slow
  node() {
    read -ra argv <<<"${faults-}"
    "$ORDAIN" test --no-store --no-shrink -w g-set --node-count 2 --time-limit 20 --rate 4 \
      "${argv[@]}" --bin "$python" -- -SB "$@"
  }
  exits 0 node greets_once.py
  faults="--nemesis partition --nemesis-interval 0.5 --test-count 20" exits 1 node greets_once.py
  faults="--nemesis partition --test-count 20" exits 1 node greets_once.py
}

# The nodes have the names that --nodes gives.
case_node_names() {
  node() {
    "$ORDAIN" test --no-store --no-shrink -w echo --time-limit 2 --nodes "$2" \
      --bin "$python" -- -SB "$@"
  }
  exits 0 node named.py n0,n1
  exits 0 node named.py n1,n2
}

# Envelopes that Maelstrom rejects fail.
case_envelopes() { # slow
  exits 0 odd integer-id -w echo --node-count 1
  for variant in null-id unknown-key empty-line; do
    exits 1 odd $variant -w echo --node-count 1
  done
}

# A node or function that stops answering does not pass, but a follower may refuse every request.
case_success_after_healing() { # slow
  exits 0 odd control -w lin-kv --node-count 2
  exits 4 odd hangs -w lin-kv --node-count 2; says 'n1 is stuck or too slow'
  exits 4 "$ORDAIN" check store/latest/history.edn
  exits 4 odd hangs -w echo --node-count 2
  exits 4 odd omits-cas_ok -w lin-kv --node-count 1 --rate 50; says 'did not answer cas'
  exits 4 odd cas-differs -w lin-kv --node-count 1
}

# A start-up that is longer than the time limit costs no operation.
case_time_limit_follows_init() {
  exits 0 odd slow -w echo --node-count 1 --availability total; says '20 ok'
}

# Generators that are seeded from the clock in the init handler differ.
case_clocks_differ_at_init() {
  exits 0 odd control -w unique-ids --node-count 3
}

# Logs, reports, faults, saved histories and repros use the nodes' names.
case_names_in_reports() { # slow
  exits 0 odd control -w echo
  test -e store/latest/node-logs/n5.log
  exits 1 odd control -w g-set --nodes east,west --nemesis partition --save-repro r.json
  says "(east|west)'s final read"
  exits 0 "$ORDAIN" replay r.json --bin "$python" -- -SB odd.py control
  exits 2 odd control -w echo --nodes c1; says 'that of a client'
  exits 2 odd control -w echo --node-count 2 --set '/config/node_names=["a"]'
}

# What a test would not do is refused, and a limited interval gets a warning.
case_flags_without_effect() {
  exits 2 odd –-nemesis -w echo --node-count 1; says 'typographic dash'
  exits 2 odd plain -w echo --node-count 1 --nemesis partition; says 'a single node'
  exits 2 odd plain -w kafka --key-count 17; says 'at most 16'
  exits 2 odd plain -w echo --nodes n1,n1; says 'choose other names'
  exits 2 odd plain -w echo --env ASAN_OPTIONS=detect_leaks=1; says 'LeakSanitizer cannot run'
  exits 0 odd plain -w echo --node-count 1 --nemesis pause --nemesis-interval 7
  says 'half of the time limit'
}

# Faults select a node's messages by the type and fields of their bodies. Each must select one.
case_selected_messages() {
  exits 4 "$ORDAIN" run selected.json --bin "$python" -- -SB register.py control
  grep -q ' 2 dropped' stdout
  grep -q 'n0 pauses' stdout
  tr -s ' \n' ' ' <stdout | grep 'faults/1 (drop) .*selected no message'
}

# The verdicts of generated stories agree with a model, for each workload.
case_generated_stories() { # slow
  exits 0 "$python" generated_stories.py "$ORDAIN" 3
  story '{"send": {"x": 1}}' '"nodes": 1, "liveness": true'
  exits 0 on_story run kafka
}

story() { echo "{\"protocol\": \"maelstrom\", \"seed\": 1, ${2:-\"nodes\": 1}, \"events\": [$1]}" >story.json; }
on_story() { "$ORDAIN" "$1" story.json "${@:3}" --bin "$python" -- -SB any_workload.py "$2" "${bug:-none}"; }

# A failing story is reported in its own words, and can be fuzzed and shrunk.
case_story_finds_lost_write() { # slow
  story '{"put": {"x": "red"}}, {"get": "y"}, {"put": {"x": "blue"}}, {"get": "x"}'
  exits 0 on_story fuzz lin-kv --runs 3 --jobs 1
  bug=forgetful exits 1 on_story run lin-kv
  says 'get x -> red from n0'
  bug=forgetful exits 0 on_story shrink lin-kv --out small.json
  if grep -q '"y"' <(run_of small.json); then fail "the needless get is kept"; fi
}

# `explore` injects the faults that the scenario lists: this store survives no restart.
case_explored_story() { # slow
  story '{"put": {"x": 1}}, {"wait": "2s"}, {"get": "x"}'
  exits 0 on_story explore lin-kv --jobs 1
  exits 1 on_story explore lin-kv --faults 1 --jobs 1 --set '/config/tolerates=["crashes"]'
  says 'n0 crashes'
}

# A client avoids a crashed server, and a violation names the servers that were asked.
case_servers_of_a_story() {
  story '{"crash": "n0"}, {"generate": true}, {"generate": true, "to": "n2"}' '"nodes": 3'
  exits 1 on_story run unique-ids
  says 'n2 generated the id 1, which n1 had generated'
  story '{"put": {"x": "red"}}, {"expect": {"received": "write", "where": {"key": "x", "value": "red"}}}'
  exits 0 on_story run lin-kv
  story '{"put": {"x": 1}}, {"never": {"sent": "WriteOk"}, "for": "1s"}'
  exits 4 on_story run lin-kv
  says 'calls that message write_ok'
  story '{"put": {"x": 1}}, {"crash": "leader"}'
  exits 4 on_story run lin-kv
  says 'has not reported the fact "elected"'
}

# A story that could accuse a correct program is refused.
case_unsound_stories() {
  story '{"append": {"x": 1}}, {"append": {"x": 1}}'
  exits 2 on_story run txn-list-append
  says 'choose another value'
  story '{"transaction": {"read": ["x", "y"]}}' '"nodes": 1, "config": {"max_txn_length": 1}'
  exits 2 on_story run txn-list-append
  says 'only one part'
  story '{"generate": true, "expect": 1}' '"nodes": 1, "clients": {"operations": 5}'
  exits 2 on_story run unique-ids
  says 'may change this result'
  story '{"put": {"x": 9}}, {"wait": "5s"}, {"get": "x", "expect": 9}' '"nodes": 1, "clients": {"operations": 30}'
  exits 0 on_story run lin-kv
}

# A set may repeat an element, a log can be polled twice, and unanswered polls are no success.
case_results_of_a_story() {
  story '{"broadcast": 1, "every": "100ms", "times": 2}, {"at": "1s", "read": true, "expect": [1]}'
  exits 0 on_story run broadcast
  story '{"send": {"x": 1}}, {"poll": "x"}, {"poll": "x", "expect": [1]}'
  exits 0 on_story run kafka
  story '{"crash": "n0"}, {"poll": "x"}, {"poll": "x"}'
  exits 4 on_story run kafka
  says 'no operation succeeded'
}

# As under Maelstrom, a kill keeps written data. The next process gets no second topology, and the
# first ten messages that have arrived meanwhile. After a power loss, it gets the topology.
case_kill() { # slow
  node() {
    exits "$1" "$ORDAIN" test --no-shrink --jobs 1 -w broadcast --time-limit 4 "${@:3}" \
      --bin "$python" -- -SB restarts.py "$2"
  }
  node 0 topology --node-count 1 --nemesis kill
  node 1 topology --node-count 1 --nemesis power-loss; says 'status 3'
  node 0 backlog --node-count 2 --set '/properties=["-set_converges"]' \
    --set '/faults=[{"at": "1s", "kill": "n0", "for": "2s"}]'
  grep -A 1 'follow init: 10$' store/latest/node-logs/n0.log | grep -q 'old tick'
}

# A node's name is no keyword or arrow in Mermaid.
case_names_in_mermaid() {
  exits 0 "$ORDAIN" test -w echo --nodes end,a-x1 --time-limit 1 --no-store --trace t.mmd \
    --bin "$python" -- -SB any_json.py 1
  grep -qx '  participant end_ as end' t.mmd
  grep -q '^  end_->>a_x1: ' t.mmd
}

# Servers may exchange any JSON, and the services keep numbers of any size.
case_any_json() { # slow
  node() {
    exits "$1" "$ORDAIN" test --no-store --no-shrink -w echo --node-count 2 --time-limit 1 \
      --bin "$python" -- -SB any_json.py "${@:2}"
  }
  large=$(printf '7%.0s' {1..700})
  node 0 "[$large, -$large, $large.5, 1e999, \"$large\"]" lin-kv
  node 0 '"\ud800"'
  node 1 "0$large"; says 'not JSON'
}
