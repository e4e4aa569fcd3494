# shellcheck shell=bash
# Replaces Raft's swarms with short ones. Only raft_joint and raft_lease expose rf.no_uptodate.
mkdir -p scenarios/raft
swarm() { echo "{\"protocol\": \"raft\", \"clients\": {\"count\": 1, \"workload\": \"kv\", \"operations\": 3}, $2}" >"scenarios/raft/$1.json"; }
crashes='"nodes": 3, "faults": [{"every": ["100ms", "300ms"], "crash": "any", "for": "200ms"}]'
swarm swarm '"nodes": 2, "duration": "400ms"'
for name in availability joint lease membership reads sessions snapshots stability idle variants \
  workloads; do
  cp scenarios/raft/swarm.json "scenarios/raft/swarm_$name.json" # equal swarms run only once
done
swarm swarm_all '"nodes": 2, "duration": "410ms"'
swarm swarm_undeclared '"nodes": 2, "duration": "420ms"'
add_crashes() {
  swarm swarm_joint "$crashes"', "duration": "900ms"'
  swarm swarm_lease "$crashes"', "duration": "910ms"'
}

fuzz() { exits "$1" "$ORDAIN" fuzz raft --no-shrink --format json "${@:2}"; }
runs() { value "' '.join(f'{s[\"name\"]}={s[\"runs\"]}' for s in r['scenarios'])"; }
ran() { [[ $(runs) =~ ^$1$ ]] || fail "ran $(runs), not $1"; }
