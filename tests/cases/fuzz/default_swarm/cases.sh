# shellcheck shell=bash
. "$CASES/prelude.sh"

# Each shipped protocol passes under its default swarm, which injects faults.
case_shipped_protocols_pass() { # slow
  for p in raft multi_paxos paxos fast_paxos cas_paxos two_phase_commit three_phase_commit \
    paxos_commit ring_store sharded_store; do
    exits 0 "$ORDAIN" run clients.json --set /protocol=$p --seeds 1..8
  done
  for p in ping placement mapreduce rdd; do
    exits 0 "$ORDAIN" run servers.json --set /protocol=$p --seeds 1..3
  done
  exits 0 "$ORDAIN" run clients.json --set /swarm/chance=1 --format json
  holds "{'crash', 'partition', 'pause', 'link'} <= set(r['faults'])"
}

# A protocol that takes clients gets some, so that it cannot pass by doing nothing.
case_brings_clients() {
  exits 0 "$ORDAIN" run servers.json --set /protocol=two_phase_commit --seed 3 --format json
  holds "r['operations']['invoked'] > 0"
}

# The default swarm finds a mutant, and its repro stands alone.
case_finds_mutants() { # slow
  exits 1 "$ORDAIN" fuzz clients.json --set /protocol=cas_paxos --set '/mutants=["cp.local_read"]' \
    --runs 10 --jobs 1 --shrink-replays 20
  if grep -q '"default"' <(run_of ordain-failures/*.json); then fail "a repro names the default swarm"; fi
  for f in ordain-failures/*.json; do exits 0,1 "$ORDAIN" replay "$f"; done
}

# The scenario's own settings win over the default swarm.
case_own_settings_win() {
  exits 0 "$ORDAIN" validate clients.json --print --set /network/duplicate=0 --set /swarm/loss=30% \
    --set '/swarm/without=["pauses"]' --set /max_down=1
  holds "r['swarm']['loss'] == '30%' and 'duplicate' not in r['swarm'] and r['max_down'] == 1"
  holds "'pause' not in str(r['swarm']) and 'leader' in str(r['swarm'])"
}

# Leases rule out clock drift, and membership changes rule out bit rot.
case_follows_the_configuration() {
  exits 0 "$ORDAIN" run membership.json --seed 6
  exits 0 "$ORDAIN" validate clients.json --print --set /protocol=multi_paxos
  holds "'drift_ppm' in r['swarm']"
  exits 0 "$ORDAIN" validate clients.json --print --set /protocol=multi_paxos \
    --set /config/reads=lease
  holds "'drift_ppm' not in str(r['swarm'])"
}

# A wrong name is refused with a suggestion.
case_mistakes() {
  exits 2 "$ORDAIN" validate clients.json --set /swarm=defualt
  grep -q 'did you mean "default"' stderr
  exits 2 "$ORDAIN" validate clients.json --set '/swarm/without=["pause"]'
  grep -q '/swarm/without/0' stderr
}

# The default swarm injects no clock fault that breaks a correct lease.
case_lease_default_swarm() {
  exits 0 "$ORDAIN" fuzz lease_default_swarm.json --runs 60 --until-failure --no-shrink --jobs 1 \
    --format json
}

# A correct protocol is not accused when damaged disks leave fewer servers than its quorums need.
case_quorum_after_bit_rot() {
  exits 0 "$ORDAIN" fuzz quorum_after_bit_rot.json --runs 60 --until-failure --no-shrink --jobs 1 \
    --format json
}

# Servers that crash before their first write is durable do not cause a violation.
case_crash_before_identity() {
  exits 0 "$ORDAIN" run crash_before_identity.json --seeds 1..20
  for p in mapreduce rdd; do
    exits 0 "$ORDAIN" run servers.json --set /protocol=$p --set '/swarm={}' \
      --set /config/identity=true --set /disk/latency=5ms \
      --set '/faults=[{"at": "1ms", "crash": "all", "for": "100ms"}]'
    if grep -q halts stdout; then fail "a node of $p halted"; fi
  done
}

# Clocks that jump or freeze break no lease.
case_lease_clock_jumps() {
  for p in '/protocol=raft' '/config={"reads": "lease"}' '/config={"reads": "local"}'; do
    exits 0 "$ORDAIN" run lease_clock_jumps.json --set /protocol=multi_paxos --set "$p" --seeds 1..8
  done
}

# Replicated sites work with reads that bypass the log, and with no_op off.
case_replicated_settings() {
  for s in reads=read_index no_op=false; do
    exits 0 "$ORDAIN" run replicated.json --seed 1 --set /groups/site/config/$s
  done
}

# The swarm for moves finds a bug that needs a retry, a restart and a move.
case_retry_during_move() {
  exits 1 "$ORDAIN" fuzz "$SCENARIOS/sharded_store/swarm_moves.json" \
    --set '/mutants=["sh.forgets_done"]' --runs 30 --until-failure --no-shrink --jobs 1
}

# With a large q1, a fast quorum may be smaller than q2.
case_small_fast_quorum() {
  echo '{"name": "x", "protocol": "fast_paxos", "swarm": "default", "nodes": 3, "config": {"q1": 3, "q2": 3}}' >fast.json
  exits 0 "$ORDAIN" fuzz fast.json --runs 40 --seed 10470000 --jobs 1 --no-shrink
}

# Each way to bound clock drift also bounds the default swarm's faults, but not the scenario's own.
case_drift_bound() {
  drifts() {
    exits 0 "$ORDAIN" validate clients.json --print "${@:2}"
    holds "[f['clock']['drift_ppm'] for f in r['swarm']['faults'] if 'drift_ppm' in str(f)] == $1"
  }
  drifts '[[-200000, 200000]]'
  drifts '[[-200000, 200000]]' --set /swarm/drift_ppm=500000
  drifts '[[-100, 100]]' --set '/swarm/drift_ppm=[1, 100]'
  drifts '[[-5, 70]]' --set '/clocks/drift_ppm=[-5, 70]'
  drifts '[[-20, 70]]' --set 'clocks.drift_ppm=[-5, 70]' --set /swarm/drift_ppm=20
  drifts '[]' --set /clocks/drift_ppm=0
  drifts '[[-9, 30]]' --set '/swarm/config={"/clocks/drift_ppm": {"any": [[-9, 9], [0, 30]]}}'
  holds "'drift_ppm' not in r['swarm']"
  drifts '[900, [-20, 20]]' --set /swarm/drift_ppm=20 \
    --set '/swarm/faults=[{"every": "1s", "clock": {"target": "any", "drift_ppm": 900}}]'
  exits 2 "$ORDAIN" validate clients.json --set '/swarm/drift_ppm=[100, 1]'
  grep -q /swarm/drift_ppm stderr
}

# Under a bound on drift, a wall clock stops only if it may also jump.
case_bounded_clocks_stop_with_skew() {
  exits 0 "$ORDAIN" validate drift.json --print
  holds "'freeze' in str(r['swarm'])"
  exits 0 "$ORDAIN" validate drift.json --print --set '/swarm/without=["clock_skew"]'
  holds "'freeze' not in str(r['swarm'])"
}

# A token of 0.12 keeps the drift that exceeded its scenario's bound.
case_token_of_unbounded_drift() {
  read -r token digest <"$SCENARIOS/../tests/released/0.12/quirks/default_drift_unbounded.txt"
  exits 1 "$ORDAIN" run drift.json --mutant rf.no_uptodate --seed "$token" --format json \
    --trace t.ndjson
  holds "r['digest'] == '$digest' and any(abs(e.get('drift_ppm', 0)) > 100 for e in trace('t.ndjson'))"
}
