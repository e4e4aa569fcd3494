# shellcheck shell=bash
. "$CASES/prelude.sh"

# follow STATUSES [WORD...] runs the command of the last warning, which must need no further one.
follow() {
  local words
  words=$(sed -n 's/^  .*: ordain //p' stderr | tail -n 1)
  [[ -n $words ]] || fail 'no warning has a command'
  eval "exits $1 \"\$ORDAIN\" $words ${*:2}"
  ! grep ': ordain ' stderr || fail 'the printed command gets advice too'
}

# A size that selects another scenario says so. In the printed command, servers join the ring.
case_size_selects_a_plain_cluster() { # slow
  exits 0 "$ORDAIN" run hashing --nodes 7 --seed 1 --format json
  grep -q -- 'hashing does not fit --nodes 7, .* no server joins' stderr
  follow 0
  holds 'r["probes"]["keys_taken_over"] > 0'
  exits 0 "$ORDAIN" validate paxos --nodes=3 --loss 25% --print
  grep -q 'does not fit --nodes 3, so' stderr
  follow 0
  holds 'r["network"]["loss"] == "25%" and r["config"] == {"answer_learned": False}'
  exits 0 "$ORDAIN" validate raft --set heartbeat=120ms
  grep -q 'raft does not fit --set heartbeat=120ms' stderr
  exits 0 "$ORDAIN" validate paxos --nodes 7
  [[ ! -s stderr ]]
}

# A mutant that selects another swarm names it.
case_mutant_selects_a_swarm() {
  exits 0 "$ORDAIN" validate raft --mutant rx.lease_no_stickiness --print
  grep -q "the first one that does is $(value 'r["name"]')$" stderr
}

# If links or regions would override --delay, it is refused, and the remedy gives it to every message.
case_overridden_delay() {
  applies() {
    exits 0,1,4 "$ORDAIN" run "$@" --seed 1 --trace t.ndjson --format json
    holds '{e["delay_ns"] for e in trace("t.ndjson") if e.get("kind") == "send"} - {0} == {7000000}'
  }
  exits 2 "$ORDAIN" run paxos/restarted_proposer --delay 7ms
  grep -qF "'network.links=[]'" stderr
  applies paxos/restarted_proposer --delay 7ms --set 'network.links=[]'
  exits 2 "$ORDAIN" run raft/three_regions --delay 7ms
  grep -qF 'network.links=[{"delay": VALUE}]' stderr
  applies raft/three_regions --set 'network.links=[{"delay": "7ms"}]'
}

# A value that another option, the swarm or a server would replace is refused, with its remedy.
case_replaced_setting() {
  echo '{"protocol": "raft", "nodes": 3, "servers": {"n2": {"heartbeat": "9ms"}},
    "swarm": {"loss": ["1%", "2%"]}}' >own.json
  exits 2 "$ORDAIN" validate own.json --set nodes=4 --nodes 5
  exits 2 "$ORDAIN" validate own.json --set heartbeat=20ms
  grep -q '/servers/n2/heartbeat' stderr
  exits 0 "$ORDAIN" validate own.json --set heartbeat=20ms --set /servers/n2/heartbeat=20ms
  exits 0 "$ORDAIN" validate own.json --set /config/heartbeat=20ms
  exits 2 "$ORDAIN" run own.json --set /network/loss=5%
  grep -q -- '--set network.loss=5%' stderr
  exits 0 "$ORDAIN" validate own.json --print --set network.loss=5%
  holds '"loss" not in r["swarm"] and r["network"]["loss"] == "5%"'
  exits 2 "$ORDAIN" fuzz ping/happy --runs 1 --set seed=9
  grep -q -- '--seed 9' stderr
}

# A setting that nothing would use is refused, and one that takes effect gets no warning.
case_idle_setting() {
  exits 2 "$ORDAIN" validate mapreduce/crash --set clients=7
  grep -q 'takes no clients' stderr
  exits 2 "$ORDAIN" validate hashing/methods --nodes 20
  grep -q 'does not change the ring' stderr
  exits 2 "$ORDAIN" run ping/happy --nodes 3 --sweep nodes=2,4 --jobs 1
  grep -q -- '--nodes 3: --sweep nodes=2 would replace' stderr
  exits 0 "$ORDAIN" run ping/happy --nodes 4 --loss 5% --delay 3ms --duration 2s
  [[ ! -s stderr ]]
}

# Under contention, 3PC still takes one round trip more than 2PC.
case_own_hops() {
  exits 0 "$ORDAIN" run 2pc/coordinator_crash --compare two_phase_commit,three_phase_commit \
    --delay 10ms --set 'faults=[]' --jobs 1 --format json
  holds '[c["message_delays"]["p50"] for c in r["contenders"]] == [6, 8]'
}

# If a swarm's faults rule a variant out, the error names faults that fit.
case_faults_of_one_variant() {
  compare=("$ORDAIN" run raft --compare 'raft,multi_paxos' --duration 2s --jobs 1)
  exits 2 "${compare[@]}"
  grep -q -- '--faults crash, or none' stderr
  exits 0 "${compare[@]}" --faults crash
}

# A failed comparison's command repeats the variant's run, with its settings.
case_failed_comparison() { # slow cpu=30
  compare=("$ORDAIN" run 2pc --jobs 1 --compare 'two_phase_commit,3pc:{"timeout":"190ms"}')
  exits 1 "${compare[@]}" --seeds 12..14 --format json
  property=$(value 'r["reasons"][0]["property"]')
  again=$(value 'r["reproduce"]')
  eval "exits 1 \"\$ORDAIN\" ${again#ordain } --format json"
  holds "r['violations'][0]['property'] == '$property'"
  seed=$(value 'r["seed"]') digest=$(value 'r["digest"]')
  exits 1 "${compare[@]}" --seed "$seed" --format json
  holds "r['contenders'][1]['first_digest'] == '$digest'"
  exits 1 "${compare[@]}" --seed "$seed"
  grep -q "3pc, seed $seed: $property violated" stdout
  grep -qF -- "$again" stdout
  grep -q '3pc does not claim to tolerate' stderr
}
