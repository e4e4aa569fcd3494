# shellcheck shell=bash
. "$CASES/prelude.sh"

# new writes a valid scenario for each system, and never replaces a file.
case_new_scenario() {
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark; do
    exits 0 "$ORDAIN" new my/$system.json --protocol $system
  done
  exits 0 "$ORDAIN" validate my/*.json
  exits 0 "$ORDAIN" run my/paxos.json --seed 7
  exits 2 "$ORDAIN" new my/raft.json --protocol paxos
  grep -q raft my/raft.json
  exits 2 "$ORDAIN" new x.json --protocol rafd
  test ! -e x.json
  exits 0 "$ORDAIN" new x.json
  test -e x.json/CMakeLists.txt
  grep -q -e --protocol stderr
}

# The error for an empty cell names a filter, with which mean gives the means.
case_mean_with_empty_cell() {
  sed -i 's/average/mean/; s/a,30/a,/' scores.json
  remedy=$("$ORDAIN" run scores.json 2>&1 | grep -o "filter([^)]*)" || true)
  sed -i "s/text(t)/&.$remedy/" scores.json
  exits 0 "$ORDAIN" run scores.json --format json
  holds 'r["results"][0]["size"] == 2 and "15" in str(r["results"][0]["elements"])'
}

# Common names of settings and a bare verdict have their usual meaning.
case_common_words() {
  echo '{"protocol": "hashing", "nodes": 5, "config": {"vnodes": 7, "replicas": 4}, "expect": "violation"}' >a.json
  exits 1 "$ORDAIN" run a.json --seed 1 --set /duration=10ms --save-repro r.json
  grep -q '"tokens": 7' r.json
  grep -q '"n": 4' r.json
  sed -i 's/"vnodes"/"tokens": 3, &/' a.json
  exits 2 "$ORDAIN" validate a.json
}

# A setting that the swarm samples causes no warning in a run that ignores it.
case_sampled_setting() {
  echo '{"protocol": "mapreduce", "nodes": 3, "config": {"reducers": 2}, "swarm": {"config": {"/config/argument": {"any": ["a", "b"]}}}}' >a.json
  exits 0 "$ORDAIN" run a.json --seed 1 --timeline
  grep -q '^sampled  *argument' stdout
  [[ ! -s stderr ]]
}
