# shellcheck shell=bash
. "$CASES/prelude.sh"

# Liveness does not wait for a server that healing stops during a write.
case_stopped_while_writing() {
  exits 0 "$ORDAIN" replay stopped_while_writing.json --expect-pass
}

# A run in which no operation is ever answered does not pass.
case_nothing_answered() {
  exits 0,1,4 "$ORDAIN" run nothing_answered.json --seed 1 --format json
  holds 'r["verdict"] != "pass" or r["operations"]["ok"] > 0'
}

# A cluster is not accused because its client is still waiting to retry.
case_client_backs_off() {
  exits 0 "$ORDAIN" fuzz client_backs_off.json --runs 100 --until-failure --no-shrink --jobs 1 \
    --format json
}

# Raft without no-op entries is not accused because the clients have finished.
case_idle_without_no_op() {
  exits 0 "$ORDAIN" fuzz idle_without_no_op.json --runs 100 --until-failure --no-shrink --jobs 1 \
    --format json
}

# Retries of a command that is already in the log do not keep a healthy cluster from answering.
case_retry_storm() {
  exits 0 "$ORDAIN" run retry_storm.json --seed 1 --format json
  holds 'r["operations"]["ok"] > r["operations"]["indeterminate"]'
}

# A bank history with dozens of indeterminate transfers is decided without a search.
case_bank_outage() { # cpu=2
  exits 0 "$ORDAIN" run bank_outage.json --seed 1 --format json
  holds 'r["operations"]["indeterminate"] > 40'
}

# A run without a liveness property does not claim to have checked liveness.
case_no_liveness_property() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/happy.json" --set '/properties=["answers_are_prompted"]'
  grep -q '^liveness   not checked' stdout
}

# fuzz and merge report the operations that succeeded, the runs without any, and the faults without
# effect.
case_evidence() {
  fuzz() {
    exits 4 "$ORDAIN" fuzz evidence.json --runs 8 --seed 1 --strategy random --jobs 1 \
      --set /clients/cas=0% "$@"
  }
  fuzz
  grep -q '64 of 64 succeeded; 0 runs had no success' stdout
  grep -q 'never took effect: /faults/1 (restart)$' stdout
  fuzz --set /network/corrupt=5%
  grep -q 'never took effect: /faults/1 (restart)$' stdout
  exits 0 "$ORDAIN" fuzz evidence.json --runs 8 --strategy random --set /clients/cas=0% \
    --shard 0/1 --report shards/
  exits 4 "$ORDAIN" merge shards --format json
  holds 'r["operations"]["ok"] == 64 and r["liveness"]["recovered_runs"] == 8'
  holds 'r["scenarios"][0]["faults_without_effect"] == ["/faults/1 (restart)"]'
  fuzz --set /expect/blocked=true --set /network/loss=100% --format json
  holds 'r["operations"]["runs_ok_only_after_healing"] == 8'
  fuzz --set /expect/blocked=true --set /network/loss=100% --set /liveness=false --format json
  holds 'r["operations"]["runs_without_ok"] == 8'
}

# Without a liveness property, no run counts as recovered, and a merged campaign says so too.
case_no_recovery_without_property() {
  unchecked=(raft/leader_crash --set '/properties=["election_safety"]')
  exits 0 "$ORDAIN" run "${unchecked[@]}" --format json
  holds 'r["liveness"]["outcome"] == "unchecked"'
  exits 0 "$ORDAIN" fuzz "${unchecked[@]}" --runs 2 --shard 0/1 --report shards/
  exits 0 "$ORDAIN" merge shards --format json
  holds 'r["liveness"] == {"recovered_runs": 0, "late_runs": 0, "longest_recovery_ns": 0}'
  exits 0 "$ORDAIN" merge shards
  grep -q 'not checked: 2 runs had no liveness property' stdout
  ! grep recovered stdout || fail 'a run counts as recovered'
}

# A campaign counts the runs that end before a restarted server reports its recovery fact.
case_still_recovering() {
  recovering() {
    rm -rf shards
    exits 0 "$ORDAIN" fuzz raft/leader_crash --runs 2 --shard 0/1 --report shards/ \
      --set /faults='[{"at": "1s", "crash": "follower", "for": "10ms"}]' --set /duration=3s \
      --set /shutdowns=false --set /max_down="{\"nodes\": 1, \"recovering_until\": \"$1\"}"
    exits 0 "$ORDAIN" merge shards --format json
  }
  recovering halted
  holds 'r["liveness"]["runs_still_recovering"] == 2'
  exits 0 "$ORDAIN" merge shards
  grep -q '2 runs ended with a server still recovering' stdout
  recovering applied
  holds '"runs_still_recovering" not in r["liveness"]'
}

# A late run passes and is counted, also under a strategy that moves the bound.
case_late_in_a_campaign() {
  exits 0 "$ORDAIN" fuzz client_backs_off.json --set /duration=10s --set /liveness/grace=90s \
    --set /expect/blocked=true --runs 20 --seed 1 --strategy aimed --jobs 1 \
    --set '/config/election_timeout=["25s", "30s"]' --format json
  holds 'r["liveness"]["late_runs"] > 0'
}

# Fresh operations do not count in a comparison's totals or throughput.
case_measurements() {
  exits 0 "$ORDAIN" run evidence.json --compare raft,multi_paxos --seeds 1..1 --format json \
    --set /faults/1/restart=n1 --set /faults/1/at=1005ms
  holds 'all(v["operations"]["invoked"] == 4 and v["active_ns"] < 4e9 for v in r["contenders"])'
}

# A run in whose grace period an operation succeeds is reported as it is after that period.
case_success_in_the_grace_period() {
  exits 1 "$ORDAIN" run slow_replies.json --format json
  holds 'r["operations"]["ok"] > 0 and "no response" not in r["violations"][0]["reason"]'
}

# The steps show the restart, then the state, the first request and the time waited; --why does not
# repeat them.
case_steps_after_healing() { # slow
  steps() {
    exits 1 "$ORDAIN" run slow_replies.json --set /network/links/0/delay=1000s \
      --save-repro r.json "$@"
    exits 0 "$ORDAIN" shrink r.json --replays 1 --steps 0 --out s.json
    exits 0 "$ORDAIN" replay s.json --why
    tr -s ' \n' ' ' <stdout >words
  }
  steps
  grep -q 'n1 restarts .* healed n1.* receives [A-Za-z]* from c1.* cycle ' words
  grep -q 'never holds: Ordain waited 100s after healing (events after 10.002s are not shown)' words
  [[ $(grep -c '^ *failure  ' stdout) == 1 ]]
  steps --set /liveness/bound=5s
  grep -q 'misses the deadline, 5s after healing' words
}

# run --seeds reports the same evidence as fuzz, and says where the rules of a swarm are.
case_evidence_of_seeds() {
  seeds() { exits 4 "$ORDAIN" run evidence.json --seeds 1..8 --set /clients/cas=0% "$@"; }
  seeds --set '/swarm={"faults": [{"every": "1s", "restart": "n3"}]}'
  grep -q '64 of 64 succeeded; 0 runs had no success' stdout
  grep -q 'one fault rule, which .validate --print. shows' stdout
  seeds --format json
  holds 'r["liveness"]["recovered_runs"] == 8
    and r["faults_without_effect"] == ["/faults/1 (restart)"]'
}
