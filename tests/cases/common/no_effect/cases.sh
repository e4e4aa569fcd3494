# shellcheck shell=bash
. "$CASES/prelude.sh"

# A counter that only adds 0 is undecided.
case_additions_of_zero() {
  . ./setup.sh
  exits 4 "$ORDAIN" test -w g-counter --node-count 1 --time-limit 4 --rate 15 --format json \
    --bin /usr/bin/python3 -- -S "$PWD/zero.py"
  rule every_function
  exits 4 "$ORDAIN" check store
}

# A cluster is undecided if no read can see an update or a stated initial state.
case_unread_updates() { # slow
  . ./setup.sh
  calls 0 'write x 1 read x 1'
  calls 4 'read x null'
  rule updates
  calls 4 'read x null write x 1'
  rule updates
  calls 4 'write x 1 read y null'
  rule updates
  exits 4 "$ORDAIN" check store
  sed -i 's/"check": {}/"check": {"initial": 7}/' cluster.json
  calls 0 'read x 7'
}

# An empty transaction observes nothing.
case_empty_transactions() {
  printf '{:type :%s :process 0 :f :txn :value []}\n' invoke ok >h.edn
  exits 4 "$ORDAIN" check h.edn
}

# A cluster needs no operation if no property asks for one.
case_idle_cluster() {
  . ./setup.sh
  calls 0 none --set '/properties=["no_crash"]'
  holds 'not r["reasons"]'
}

# A single run without any success is undecided, like a series, unless it is meant to block or is
# one seed of a swarm.
case_blocked_protocol() {
  echo '{"protocol": "raft", "nodes": 3, "clients": 1, "duration": "1s", "network": {"loss": 1}, "liveness": false}' >s.json
  exits 4 "$ORDAIN" run s.json --seed 1 --format json
  holds "r['reasons'][0]['rule'] == 'progress'"
  exits 0 "$ORDAIN" run s.json --seed 1 --set /expect/blocked=true
  exits 0 "$ORDAIN" run s.json --seed 1 --faults pause,auto
}

# Writes s.json with these further keys.
scenario() { echo '{"protocol": "raft", "nodes": 3, "clients": 1, "duration": "1s", '"$1}" >s.json; }
says() { tr -s ' \n' ' ' <stdout | grep -qF -- "$1" || fail "the output lacks: $1"; }

# A file with a fault that cannot act opens, but does not pass. An option that causes that is refused.
case_fault_that_cannot_act() {
  scenario '"faults": [{"at": "2s", "crash": "n1", "for": "10ms"}]'
  exits 2 "$ORDAIN" validate s.json
  for command in run 'run --runs 2' 'fuzz --runs 2'; do
    read -ra words <<<"$command"
    exits 4 "$ORDAIN" "${words[@]}" s.json
    says 'faults end at 1s'
  done
  exits 0 "$ORDAIN" run s.json --duration 3s
  scenario '"faults": [{"at": "500ms", "partition": {"isolate": "n1"}, "for": "100ms"}]'
  exits 0 "$ORDAIN" run s.json --seed 1
  exits 2 "$ORDAIN" run s.json --duration 400ms
  exits 2 "$ORDAIN" run s.json --nodes 1
}

# A written fault or override must act in some run. A heal need not, and neither need a single seed
# of a swarm, or a saved run.
case_written_fault_never_acts() {
  scenario '"faults": [{"when": {"fact": "elected", "nth": 50}, "crash": "reporter"}]'
  exits 4 "$ORDAIN" run s.json --save-repro saved.json
  says '/faults/0 (crash) had no effect in this run'
  exits 0 "$ORDAIN" replay saved.json
  exits 4 "$ORDAIN" run s.json --sweep nodes=3,5 --jobs 1
  exits 4 "$ORDAIN" fuzz s.json --runs 4 --jobs 1
  exits 0 "$ORDAIN" fuzz s.json --runs 4 --jobs 1 --set /expect/idle_faults=true
  exits 0 "$ORDAIN" fuzz hashing/swarm_overload --runs 2 --jobs 1
  for shard in 0 1; do exits 0 "$ORDAIN" fuzz s.json --runs 4 --shard $shard/2 --report shards/; done
  exits 4 "$ORDAIN" merge shards
  exits 0 "$ORDAIN" run s.json --seed 1 --faults auto
  grep -q 'this crash had no effect' stderr
  scenario '"faults": [{"at": "500ms", "heal": "all"}]'
  exits 0 "$ORDAIN" run s.json --seed 1
  grep -q 'this heal had no effect' stderr
  scenario '"faults": [{"at": "10ms", "link": {"loss": 1}, "for": "1ms"}]'
  exits 4 "$ORDAIN" fuzz s.json --runs 4 --jobs 1
  exits 0 "$ORDAIN" fuzz s.json --runs 4 --jobs 1 --set /faults/0/for=400ms
  scenario '"overrides": {"n1>n2#1 drop": 1}'
  exits 0 "$ORDAIN" run s.json --seed 1
  scenario '"overrides": {"n1>n2#9999 drop": 1}'
  exits 4 "$ORDAIN" run s.json --seed 1
}

# An operator's step follows the rule of written faults.
case_idle_admin_step() {
  scenario '"config": {"admin": [{"ask": "transfer", "servers": "n2", "after": "2s"}]}'
  exits 2 "$ORDAIN" validate s.json
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --jobs 1
  says 'this step comes too late'
  scenario '"config": {"membership": {"rule": "single"},
    "admin": [{"ask": "remove", "servers": "n3", "after": "400ms"}]}'
  exits 0 "$ORDAIN" run s.json --seed 1
  exits 2 "$ORDAIN" run s.json --duration 300ms
  exits 4 "$ORDAIN" run s.json --seed 1 --set /config/admin/0/after=0s --set /config/admin/0/attempts=1 \
    --set 'election_timeout=["500ms", "600ms"]'
  says 'no leader had been elected'
  sed -i s/remove/add/ s.json
  exits 4 "$ORDAIN" run s.json --seed 1
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --jobs 1
  says '/config/admin/0 (add step) had no effect in 2 runs: the cluster was already in that state'
  exits 0 "$ORDAIN" run s.json --seed 1 --set /expect/idle_faults=true
  exits 0 "$ORDAIN" run s.json --seed 1 --faults auto
}

# No schedule in a protocol's configuration may have a step after the end.
case_late_step_of_schedule() {
  while read -r protocol key step; do
    for pair in 500ms:0 2s:2; do
      echo '{"protocol": "'"$protocol"'", "nodes": 4, "duration": "1s",
        "config": {"'"$key"'": ['"${step/TIME/${pair%:*}}"']}}' >s.json
      exits "${pair#*:}" "$ORDAIN" validate s.json
    done
  done <<'END'
raft requests {"at": "TIME", "to": "n1", "value": 1}
multi_paxos reconfigure {"at": "TIME", "members": ["n1", "n2"]}
ring_store changes {"after": "TIME", "leave": "n2"}
placement changes {"after": "TIME", "leave": "n2"}
sharded_store changes {"after": "TIME"}
END
}

# What an option writes must act, although a saved run's own faults need not.
case_option_of_saved_run() {
  scenario '"faults": [{"at": "500ms", "crash": "n1", "for": "10ms"}, {"at": "700ms", "restart": "n2"}]'
  exits 4 "$ORDAIN" run s.json --seed 1 --save-repro saved.json
  exits 0 "$ORDAIN" fuzz saved.json --runs 2 --jobs 1 --set /faults/0/at=600ms
  exits 2 "$ORDAIN" fuzz saved.json --runs 2 --jobs 1 --set /faults/0/at=50s
  exits 2 "$ORDAIN" fuzz saved.json --runs 2 --jobs 1 --duration 400ms
  idle='{"at": "800ms", "restart": "n3"}'
  exits 4 "$ORDAIN" fuzz saved.json --runs 2 --jobs 1 --set "/faults/-=$idle"
  says '(restart) had no effect'
  exits 4 "$ORDAIN" replay saved.json --expect-pass --set "/faults/-=$idle"
  exits 4 "$ORDAIN" fuzz saved.json --runs 2 --jobs 1 --faults pause,crash --set max_down=0
  exits 4 "$ORDAIN" run s.json --seed 1 --set "/continuation/events/-=$idle"
  says /continuation/events/0
  exits 0 "$ORDAIN" run s.json --seed 1 --set "/continuation/events/-=${idle/restart/crash}"
}

# A swarm makes no link better than --delay and --loss, except for the runs of an earlier engine.
case_swarm_respects_network() {
  scenario '"swarm": {"faults": [{"every": "1s", "for": "1s", "link": {"loss": "1%", "delay": ["2ms", "90ms"]}}],
    "config": {"/network/links": {"any": [[{"to": "n1", "delay": "3ms", "loss": "50%"}]]}}}'
  exits 0 "$ORDAIN" validate s.json --print --delay 20ms..30ms --loss 5%
  [[ $(grep -oE '[0-9]+(ms|%)' stdout | sort | xargs) == '20ms 20ms 20ms 30ms 5% 5% 50% 90ms' ]] ||
    fail "$(<stdout)"
  read -r digest <"$SCENARIOS/../tests/released/0.14/quirks/swarms_improve_links.txt"
  exits 0 "$ORDAIN" run raft/swarm --seed 3 --delay 12ms --duration 2s --set fault_semantics=0.14 \
    --format json
  holds "r['digest'] == '$digest'"
}

# `live` refuses the BUGGIFY points that it cannot fire.
case_buggify_in_live_mode() {
  exits 2 "$ORDAIN" live ping/happy --set buggify=10%
  grep -q BUGGIFY stderr
}

# A named kind of fault must act in some run, also in a campaign that is split.
case_named_fault_never_acts() {
  scenario '"max_down": 0'
  for shard in 0 1; do
    exits 0 "$ORDAIN" fuzz s.json --faults crash --runs 4 --shard $shard/2 --report shards/
  done
  exits 4 "$ORDAIN" merge shards
  says 'the fault crash had no effect in 4 runs'
  exits 0 "$ORDAIN" fuzz s.json --runs 2 --jobs 1
  says 'try --faults auto'
}

# Only a server that is not the leader counts as a follower, so this `never` would check nothing.
case_follower_never_leads() {
  echo '{"protocol": "raft", "nodes": 3, "events": [{"put": {"x": 1}},
    {"never": {"state": {"role": "leader"}, "node": "follower"}, "for": "100ms"}]}' >s.json
  exits 4 "$ORDAIN" run s.json --seed 1
  says 'contradicts its role'
  exits 0 "$ORDAIN" run s.json --seed 1 --set /events/1/never/state/role=candidate
}

# A comparison has no table if a fault has spared one variant.
case_spared_variant() {
  compare=("$ORDAIN" run 2pc/coordinator_crash --compare '2pc,3pc' --jobs 1)
  exits 4 "${compare[@]}"
  says 'in 3pc, /faults/0 (crash) had no effect'
  ! grep -q latency stdout || fail 'there is a table'
  exits 4 "${compare[@]}" --format json
  holds 'not r["contenders"]'
}

# A live recording takes no option that would change or describe a simulated run.
case_ignored_checks() {
  recording=$SCENARIOS/../tests/released/0.14/recording
  exits 2 "$ORDAIN" replay "$recording" --set /nodes=5
  grep -q 'live recording' stderr
  exits 2 "$ORDAIN" replay "$recording" --timeline
  exits 2 "$ORDAIN" replay "$recording" --format json
}

# A rule that only some runs have must act in one of them.
case_sampled_rule_never_acts() {
  echo '{"protocol": "raft", "nodes": 3, "clients": 1, "duration": "1s", "faults": [
    {"when": {"fact": "elected"}, "pause": "n1", "for": "10ms", "share_of_runs": "50%"}]}' >s.json
  exits 0 "$ORDAIN" fuzz s.json --runs 20 --jobs 1
  sed -i s/elected/halted/ s.json
  exits 4 "$ORDAIN" fuzz s.json --runs 20 --jobs 1
  exits 0 "$ORDAIN" run s.json --seed 1
}

# A comparison is undecided if a fault spares one side, even if the scenario allows idle faults.
case_spared_variant_with_idle_faults() {
  exits 4 "$ORDAIN" run 2pc/coordinator_crash --compare 2pc,3pc --runs 2 --jobs 1 \
    --set /expect/idle_faults=true
}

# A search for an expected violation continues past another one.
case_search_passes_other_violations() { # slow
  exits 0 "$ORDAIN" fuzz mutants/raft/stale_vote_resp --runs 20 --jobs 1 --until-failure --no-shrink
}

# A Maelstrom scenario's invariant needs its fact in some run of a campaign.
case_invariant_of_node_without_input() {
  echo '{"protocol": "maelstrom", "nodes": 1, "duration": "1s",
    "clients": {"workload": "echo", "count": 1, "operations": 5},
    "config": {"facts": {"led": {"term": "integer"}},
               "invariants": {"one": {"fact": "led", "one": "node", "per": "term"}}}}' >s.json
  node=(--bin /usr/bin/python3 --arg "$SCENARIOS/../tools/examples/maelstrom/python/echo.py")
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --jobs 1 "${node[@]}"
  exits 0 "$ORDAIN" fuzz s.json --runs 2 --jobs 1 --set '/properties=["-one"]' "${node[@]}"
}
