# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# follows LABEL: the command in this row of the last report passes.
follows() {
  command=$(sed -n "s/^$1  *ordain //p" stdout)
  [[ -n $command ]] || fail "no row $1"
  eval "exits 0 \"\$ORDAIN\" $command"
}

# A liveness failure names the timeout that a round trip reaches, with the value that was sampled.
case_slow_network() { # slow
  exits 1 "$ORDAIN" run raft --seed 1 --delay 100ms --faults none
  prints 'A round trip takes 200ms even without faults, which reaches election_timeout (150ms to 180ms).'
  follows passes
  # This seed elects a leader by luck if it has no faults.
  exits 1 "$ORDAIN" run raft --seed 620 --delay 150ms --loss 10%
  prints 'A round trip takes 300ms'
}

# A failure that needs its mutant is not blamed on the network.
case_bug_on_a_slow_network() { # slow
  exits 1 "$ORDAIN" run raft/happy_path --seed 1 --nodes 3 --delay 80ms --mutant rf.fixed_timeout
  prints leader_elected_in_core
  ! grep -E '^(timeouts|passes)' stdout || fail 'the report blames the network'
}

# The network explains only the properties that it violates without the mutant and the faults.
case_bug_beside_a_slow_network() { # slow cpu=30
  exits 1 "$ORDAIN" run 2pc --delay 100ms --mutant tp.no_resolution --seed 4
  ! grep -E '^(timeouts|passes)' stdout || fail 'the report blames the network'
  exits 1 "$ORDAIN" fuzz 3pc/swarm --loss 0.001% --faults crash --mutant tp3.backup_aborts --runs 100 \
    --until-failure --no-shrink --jobs 1
  ! grep '^network' stdout || fail 'the report blames a loss'
}

# That also holds if the run without the mutant takes too many steps to reach its usual end.
case_bug_beside_a_busy_slow_network() { # slow cpu=60
  exits 1 "$ORDAIN" run 2pc --delay 100ms --mutant tp.no_resolution --seed 4 --set repeat=1ms \
    --set decision_timeout=1ms
  prints ac5_termination
  ! grep -E '^(timeouts|passes)' stdout || fail 'the report blames the network'
}

# Undecided runs and an interval as long as a timeout do not prevent the advice.
case_timeouts_of_odd_runs() { # slow cpu=60
  exits 4 "$ORDAIN" run raft/happy_path --set liveness=false --delay 300ms --runs 3
  grep -q '^timeouts' stdout
  exits 1 "$ORDAIN" run raft/follower_reads --seed 1 --delay 150ms --set 'faults=[]'
  grep -q '^passes.*election_timeout' stdout
}

# A comparison says if its protocols get different requests, and which protocols fit a scenario.
case_unlike_protocols() {
  exits 0,1,4 "$ORDAIN" run paxos --compare paxos,raft --faults crash --seed 1
  grep -q '^workloads' stdout
  exits 2 "$ORDAIN" run raft --compare raft,paxos
  [[ $(grep -c '^error' stderr) == 1 ]]
  grep -q multi_paxos stderr
  exits 2 "$ORDAIN" run raft --compare nodes=3,5
  grep -q -- '--sweep nodes=3,5' stderr
  exits 2 "$ORDAIN" run raft --compare raft,nodes=3
  grep -q -- '--sweep nodes=3$' stderr
}

# The sharded store commits across distant shards if its timeouts allow that.
case_far_shards() {
  protocol=sharding story '"transaction": {"write": {"x": 1, "y": 2}}, "expect": "committed"'
  exits 1 "$ORDAIN" run s.json --delay 120ms
  exits 0 "$ORDAIN" run s.json --delay 120ms --set vote_timeout=1s --set work_timeout=1s \
    --set clients.timeout=5s
}

# A scripted request of Raft waits as long as its own timeout says.
case_request_timeout() {
  for pair in 1ms:0 2s:1; do
    echo '{"protocol": "raft", "nodes": 1, "seed": 1, "duration": "3s", "config": {"requests": [
      {"at": "1s", "to": "n1", "value": 1, "timeout": "'${pair%:*}'"}]}}' >s.json
    exits 0,4 "$ORDAIN" run s.json --format json
    holds "r['operations']['ok'] == ${pair#*:}"
  done
}

# The advice raises the timeout of a scripted request, and keeps the time at which it is sent.
case_timeout_in_a_script() {
  echo '{"protocol": "raft", "nodes": 3, "seed": 1, "duration": "3s", "config": {"requests": [
    {"at": "1s", "to": "n1", "value": 1, "timeout": "30ms"}]}}' >s.json
  exits 4 "$ORDAIN" run s.json --delay 20ms
  grep -q '^passes.*config.requests.0.timeout=' stdout
  ! grep 'requests.0.at' stdout || fail 'the advice moves the request'
  follows passes
}

# The heading shows a sampled single server, and the sampled settings that options are laid over.
case_sampled_heading() {
  exits 0 "$ORDAIN" run raft --seed 4
  prints 'This seed sampled a cluster of only one server'
  exits 0 "$ORDAIN" run raft --seed 1 --faults none --duration 1s
  prints 'election timeout (150ms, 180ms)'
  exits 0 "$ORDAIN" run raft --seed 4 --nodes 1 --duration 1s
  ! grep 'only one server' stdout || fail 'the size was not sampled'
}

# A comparison over a swarm says so and names a calm scenario. Its rows add up.
case_compared_swarm() {
  exits 0 "$ORDAIN" run 2pc --seed 1 --compare 2pc,3pc --format json
  ok=$(value '" ".join(str(c["operations"]["ok"]) for c in r["contenders"])')
  exits 0 "$ORDAIN" run 2pc --seed 1 --compare 2pc,3pc
  prints "of these, succeeded $ok of these, failed"; prints '2pc is a swarm'
  follows calm
  ! grep swarm stdout || fail 'the calm scenario is a swarm'
  exits 2 "$ORDAIN" run raft --compare raft,multi_paxos
  prints 'ordain run raft/happy_path --compare raft,multi_paxos'
}
