# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A search adds up the progress of its runs, and its budget fixes their number.
case_progress_of_all_runs() { # slow
  graded 0 correct --test visible
  graded 1 refuses --test visible
  says 'no generate succeeded after healing'
  sed -i 's/"rate"/"closing_operations": false, &/' counter.json
  graded 1 refuses --test visible
  says 'in a search of [0-9]+ runs, 0 of'
  holds 'r["tests"][0]["repro"] and r["tests"][0]["page"]'
  says 'only .grade. checks this rule'
}

# A search finds a reply before the save. Its repro fails until the bug is fixed, and a hidden run
# is not shown.
case_failure_replays() { # slow cpu=30
  graded 1 early
  holds '[t["rule"] for t in r["tests"]] == ["unique_ids"] * 2 and not r["tests"][1]["repro"]'
  repro=$(value 'r["tests"][0]["repro"]')
  exits 1 "$ORDAIN" replay "$repro" --expect-pass --bin python3 counter.py early
  exits 0 "$ORDAIN" replay "$repro" --expect-pass --bin python3 counter.py correct
}

# A search needs a budget and a known strategy, and has no seeds.
case_bad_search() {
  sed -i 's/{"events": 1200}/{"strategy": "aimd"}, "seeds": 2/' lab.json
  graded 2 correct
  says 'unknown strategy.*aimed'; says 'has no budget'; says 'chooses its own seeds'
}

# Distinct ids do not suffice for a counter. A request without a reply may use an id up.
case_counter() {
  counts() {
    exits "$1" "$ORDAIN" run counter.json --set /swarm/chance=0 "${@:3}" \
      --bin python3 counter.py "$2"
  }
  counts 0 forgets
  counts 1 skips; says 'got id 2, but .* counter to 1'
  counts 1 swaps; says 'got id 1 for a request that began after c1 got id 2'
  counts 1 text; says 'a counter returns'
  counts 0 skips --set /config/counter=false
}

# A Raft that saves the snapshot's data and its index in two steps loses points for snapshots.
case_snapshot_in_second_file() { # slow cpu=60
  solved raft
  edit lab/raft.py 'self.save("raft", {' \
    'if self.snapshot_index != getattr(self, "saved_index", 0):\n            self.save("image", self.snapshot_data)\n            self.saved_index = self.snapshot_index\n        self.save("raft", {'
  edit lab/raft.py 'self.entries = saved["entries"]' \
    'self.entries = saved["entries"]\n            self.snapshot_data = self.load("image")'
  loses 'half-saved snapshot' unique_ids
}

# A store that checks its sessions when it proposes, and not when it applies, loses points for
# sessions.
case_duplicates_filtered_before_the_log() { # slow cpu=60
  solved kv-raft raft
  edit lab/node.py 'if client not in self.sessions or self.sessions[client][0] < msg_id:' 'if True:'
  edit lab/node.py 'def apply(self, command):' \
    'def propose(self, command):\n        if command and self.sessions.get(command["client"], [-1])[0] >= command["msg_id"]:\n            return self.answer_client(command["client"])\n        super().propose(command)\n\n    def apply(self, command):'
  loses 'search: slow commits' linearizable
}

# A store whose cas always reports another value loses points.
case_false_mismatch() {
  solved at-most-once
  edit lab/node.py 'self.data[key] != operation["from"]' True
  loses 'search: basic' linearizable
}

# A server that executes a failed cas again loses points.
case_error_not_cached() { # slow
  solved at-most-once
  edit lab/node.py 'if seq > last_seq:' \
    'if seq > last_seq or seq == last_seq and result.get("code") == 22:'
  loses 'late duplicates of write and cas' linearizable
}

# A server that acknowledges a cas without saving it loses points.
case_cas_not_saved() { # slow
  solved at-most-once
  edit lab/node.py 'self.save("state", ' 'if result["type"] != "cas_ok": self.save("state", '
  loses 'registers survive restarts' linearizable
}

# A clerk that retransmits every 20 ms loses points.
case_hasty_retransmission() { # slow
  solved at-most-once
  edit lab/node.py 'RETRY = 0.2' 'RETRY = 0.02'
  loses 'a long partition' limits
}

# A run that never recovers loses the points of a search, although other runs make enough progress.
case_stuck_run() { # slow
  sed -i 's/"duration"/"liveness": {"bound": "60s"}, &/' counter.json
  graded 0 correct --test visible
  graded 1 stuck --test visible
  says 'n0 is stuck or too slow'
}

# A bundled lab's search notices a server that never answers after a restart.
case_stuck_server() { # slow
  solved at-most-once
  edit lab/node.py 'self.data = state["data"]' \
    'self.data = state["data"]\n        if self.data: self.on_request = lambda message: None'
  loses 'search: crashes' progress
}

# One request without a reply loses points, and the feedback says so.
case_unanswered_request() { # slow
  solved two-phase-commit
  edit lab/node.py 'self.reply_error(' 'print('
  exits 1 "$ORDAIN" grade lab --jobs 1 --test 'a long outage' --bin python3 lab/node.py
  says 'request was still unanswered'
}

# The runs of a search cannot make up for a fact that one of them lacks.
case_fact_in_each_run() { # slow
  edit counter.json '"counter": true' '"counter": true, "facts": {"counted": {"number": "integer"}}'
  edit counter.py 'self.save(' 'self.report("counted", {"number": number}); self.save('
  edit lab.json '1200' '1200, "each_run": {"counted": 1}'
  graded 0 correct --test visible
  edit lab.json '"counted": 1' '"counted": 25'
  graded 1 correct --test visible; says 'the minimum is 25'
}

# A store that replies put_ok after a fixed wait loses points in the part on requests. The trace has
# only the failing key, and no message of the driver.
case_ring_without_confirmations() { # slow
  solved ring
  mv lab/node.py lab/solution.py
  cp ring_without_confirmations.py lab/node.py
  exits 1 "$ORDAIN" grade lab --jobs 1 --no-shrink --test 'lost messages' --bin python3 lab/node.py
  says 'enough_copies.*events of key .*copy from n. to n. is lost'
  [[ $(grep -oE '(k|user:|cart/)[0-9]+[" ,]' stdout | tr -d '" ,' | sort -u | wc -l) == 1 ]] ||
    fail 'the trace has other keys'
  if grep -E 'driver receives|from driver' stdout; then
    fail 'the trace has a message of the driver'
  fi
}

# Without shrinking, the feedback shows the vote on the transaction that never ends.
case_events_of_a_stuck_transaction() { # slow
  solved two-phase-commit
  edit lab/node.py 'TIMEOUT, ask)' '3600, ask)'
  exits 1 "$ORDAIN" grade lab --jobs 1 --no-shrink --test 'a late decision' \
    --bin python3 lab/node.py
  says 'voted yes on transaction "([^"]+)".*events of txn \1; others omitted:.*votes yes on "\1"'
  edit lab/node.py 'txn = f"' 'txn = f"a-name-as-long-as-a-uuid-'
  exits 1 "$ORDAIN" grade lab --jobs 1 --no-shrink --test 'a late decision' \
    --bin python3 lab/node.py
  says 'decision from n. to n. is lost'
}

# The feedback shows the timer that has led to a fact of the evidence.
case_timer_of_the_evidence() { # slow
  solved two-phase-commit
  edit lab/node.py 'self.rounds.pop(txn)' 'self.rounds[txn]' # a late vote decides again
  exits 1 "$ORDAIN" grade lab --jobs 1 --test 'a late decision' --bin python3 lab/node.py
  says "timer fires [0-9.]+s n. aborts .* commits"
}

# If a leader never lowers nextIndex, the feedback ends with its exchange with the lagging server.
case_exchange_with_a_lagging_server() { # slow
  solved raft
  edit lab/raft.py 'elif not message["success"] and' 'elif False and'
  for seed in $(seq "$((${ORDAIN_THOROUGH:-0} ? 4 : 1))"); do
    echo '{"protocol": "maelstrom", "nodes": 3, "seed": '"$seed"', "duration": "3s",
      "config": {"reports": "raft", "counter": true, "rate": 5, "start_seeds": 1, "timeout": "200ms"},
      "clients": {"count": 3, "workload": "unique-ids", "operations": 30},
      "faults": [{"at": "1s", "partition": {"isolate": "follower"}, "for": "1500ms"}],
      "liveness": {"bound": "2s"}}' >lag.json
    echo '{"lab": 1, "name": "lag", "tests": [{"name": "lag", "points": 1, "scenario": "lag.json"}]}' \
      >lab.json
    exits 1 "$ORDAIN" run lag.json --trace run.ndjson --bin python3 lab/node.py
    exits 1 "$ORDAIN" grade lab.json --jobs 1 --no-shrink --bin python3 lab/node.py
    says 'times. n. receives append_entries_reply from n. term=[0-9]+ success=false'
    python3 recount_exchange.py stdout run.ndjson
  done
}

# An invariant's feedback shows one of two overlapping transactions, with its late message. A
# missing message is named, and correct code passes that repro.
case_events_of_a_transaction() { # slow
  solved three-phase-commit
  edit lab/node.py ' and own.order.index(message.src) >= own.leader' ''
  exits 1 "$ORDAIN" grade lab --jobs 1 --no-shrink --test 'late messages' --bin python3 lab/node.py
  says 'events of txn 1; others omitted:.*late. n. receives precommit from n0: txn=1 '
  if grep txn=101 stdout; then fail 'the trace has another transaction'; fi
  edit lab/node.py '"vote", {' '"ballot", {'
  edit lab/node.py '"vote", self' '"ballot", self'
  edit lab/node.py on_vote on_ballot
  exits 1 "$ORDAIN" grade lab --jobs 1 --test 'participants crash' --bin python3 lab/node.py
  says 'there was no vote from n2'
  cp "$SCENARIOS/../tests/labs/three-phase-commit/python/node.py" lab/
  exits 0 "$ORDAIN" replay "$(find . -name '*-protocol_followed.json')" --expect-pass \
    --driver lab/driver.py --bin python3 lab/node.py
}

# The feedback for a stuck job names the task that it waits for, and shows that task's events.
case_waiting_task() { # slow
  solved mapreduce
  edit lab/mapreduce.py 'for name in missing:' 'for name in []:'
  exits 1 "$ORDAIN" grade lab --jobs 1 --no-shrink --test 'one worker restarts' \
    --bin python3 lab/node.py
  says 'of map2.0 on n1 is lost.*events of task map2.0; others omitted:.*evicted: worker=n1 task=map2.0'
}
