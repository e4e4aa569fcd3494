# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A run of a Maelstrom node ends soon after its violation, and `check` agrees.
case_workloads() { # slow
  for workload in echo unique-ids g-set kafka txn-list-append; do
    tested 1 '< 50' -w $workload --node-count 1 --rate 20 --time-limit 20 \
      --bin /usr/bin/python3 -- -S "$PWD/node.py"
  done
}

# A run of a cluster ends soon after a stale read, and `check` agrees.
case_clusters() { # slow
  read='[0, "read", null, 1]'
  stops '' '[0, "write", 1, 1], [0, "write", 2, 2]' "$read" "$read"
  stops '"model": "counter", "property": "workload", "initial": 0' '[0, "add", 2, 2]' "$read" \
    "$read"
}

# A run goes on if later events can explain its history.
case_later_events_explain() { # slow
  read='[0, "read", null, 1]'
  passes '"model": "register"' '[0, "write", 2, 2], [1, "write", 1]' "$read" "$read"
  passes '"model": "register", "property": "sequential"' '[0, "write", 2, 2]' "$read" \
    '[1, "write", 1, 1], '"$read"
  for model in set set-full; do
    passes '"model": "'$model'"' '[0, "add", 1, 1]' '[0, "read", null, []]' '[0, "read", null, [1]]'
  done
  passes '"model": "queue"' '[0, "enqueue", 1, 1]' '[0, "dequeue", null, null]' \
    '[0, "drain", null, [1]]'
  read='[0, "txn", [["r", 1, null]], [["r", 1, 5]]]'
  passes '"property": "serializable", "initial": 0' '' "$read" \
    '[1, "txn", [["w", 1, 5]], [["w", 1, 5]]], '"$read"
}
